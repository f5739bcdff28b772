/** An administrator's changes to single records, at {@code /record}. */
package io.registrar.admin.internal.repair;

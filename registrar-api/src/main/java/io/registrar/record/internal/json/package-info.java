/** Internal: how values become JSON and come back whole. It may change in any release. */
package io.registrar.record.internal.json;

/** Files that are private, locked and safe after a loss of power. */
package io.registrar.internal.base.disk;

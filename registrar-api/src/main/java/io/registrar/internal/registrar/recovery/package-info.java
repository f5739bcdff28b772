/** Reads and verifies a registry, and takes it over. */
package io.registrar.internal.registrar.recovery;

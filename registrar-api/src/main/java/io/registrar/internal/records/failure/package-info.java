/** The failures of reading a stored value. They quote no value. */
package io.registrar.internal.records.failure;

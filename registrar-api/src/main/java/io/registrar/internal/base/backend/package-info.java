/** What our own storages share, beyond the promised {@code spi.support}. */
package io.registrar.internal.base.backend;

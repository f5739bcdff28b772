/**
 * {@code registrar migrate}: moves a registry to another storage.
 *
 * <p>Internal: any release may change it.
 */
@NullMarked
package io.registrar.cli.migrate;

import org.jspecify.annotations.NullMarked;

/**
 * {@code registrar credential} writes the masters' credentials file.
 *
 * <p>Internal: any release may change it.
 */
@NullMarked
package io.registrar.cli.credential;

import org.jspecify.annotations.NullMarked;

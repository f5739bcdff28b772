/**
 * Read-only verbs for a registry's records: {@code registrar get}, {@code list}, {@code history},
 * {@code watch} and {@code verify}.
 *
 * <p>Internal: any release may change it.
 */
@NullMarked
package io.registrar.cli.inspect;

import org.jspecify.annotations.NullMarked;

/**
 * The log's implementation, which is independent of registries. The registry backend and the
 * command use only {@link LogFactory} and the interfaces in {@code port}.
 *
 * <p>Internal: any release may change it.
 */
@NullMarked
package io.registrar.log.internal;

import org.jspecify.annotations.NullMarked;

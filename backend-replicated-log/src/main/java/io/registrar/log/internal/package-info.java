/**
 * The log's implementation. Of a registry it knows only the name, which the handshake compares so
 * that a new member does not join the log of another registry. The registry backend and the command
 * use only {@link LogFactory} and the interfaces in {@code port}.
 *
 * <p>Internal: any release may change it.
 */
@NullMarked
package io.registrar.log.internal;

import org.jspecify.annotations.NullMarked;

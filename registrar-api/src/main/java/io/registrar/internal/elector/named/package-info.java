/**
 * Calls of named operations, which take effect once on whichever master leads. Begin at {@link
 * Calls}; {@link Attempts} and {@link CallServer} are the two halves of the protocol.
 */
package io.registrar.internal.elector.named;

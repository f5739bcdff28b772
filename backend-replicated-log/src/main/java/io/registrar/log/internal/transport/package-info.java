/**
 * TCP and TLS between members, and for clients. Start at {@link SocketPeerNetwork}. An accepted
 * connection passes {@code PeerServer}, {@code ConnectionLimiter} and {@code ConnectionHandshake};
 * {@code Dialer} makes outgoing ones. {@code PeerStream} is one connection with its queue, {@code
 * PeerLink} all streams with one member, {@code PeerConnections} all links. Single connections are
 * in {@code socket}, and requests of clients in {@code client}. See {@code
 * backend-replicated-log/docs/network.md}.
 *
 * <p>Internal: any release may change it.
 */
@NullMarked
package io.registrar.log.internal.transport;

import org.jspecify.annotations.NullMarked;

/**
 * How replicas and clients reach one another. Start at {@link
 * io.registrar.log.internal.transport.SocketPeerNetwork}, the {@link
 * io.registrar.log.internal.transport.PeerNetwork} of a replica, or at {@link
 * io.registrar.log.internal.transport.SocketLogClient} for whoever asks from outside; {@link
 * io.registrar.log.internal.port.ClientHandler} answers the latter. {@code
 * docs/replicated-log-network.md} says what goes over the wire, who is trusted and what is bounded.
 *
 * <p>A connection, from the outside in:
 *
 * <ul>
 *   <li>accepted: {@link io.registrar.log.internal.transport.PeerServer}, {@link
 *       io.registrar.log.internal.transport.ConnectionLimiter}, {@link
 *       io.registrar.log.internal.transport.ConnectionHandshake}, then {@link
 *       io.registrar.log.internal.transport.PeerHandshake} or {@link
 *       io.registrar.log.internal.transport.ClientHandshake};
 *   <li>dialed: {@link io.registrar.log.internal.transport.Dialer}, {@link
 *       io.registrar.log.internal.transport.Connector};
 *   <li>both: {@link io.registrar.log.internal.transport.Connection}, which is packets over bytes;
 *       {@link io.registrar.log.internal.transport.PeerStream} with its queue, {@link
 *       io.registrar.log.internal.transport.PeerReader}, which reads it; {@link
 *       io.registrar.log.internal.transport.PeerLink} for all streams with one member, {@link
 *       io.registrar.log.internal.transport.PeerConnections} for all members.
 * </ul>
 *
 * <p>Internal, but for what the signatures of {@link io.registrar.log.ReplicatedLog} name.
 */
@NullMarked
package io.registrar.log.net;

import org.jspecify.annotations.NullMarked;

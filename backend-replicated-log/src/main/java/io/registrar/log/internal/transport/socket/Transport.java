package io.registrar.log.internal.transport.socket;

import io.registrar.log.net.Security;
import io.registrar.log.paxos.MemberId;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;

/** How connections are made and accepted: in the clear, or with mutual TLS. Thread-safe. */
public interface Transport {
  /** Refuses an address to listen at that this security does not allow. */
  void checkListen(InetSocketAddress address) throws IOException;

  /** Refuses a resolved address to dial that this security does not allow. */
  void checkDial(InetSocketAddress address) throws IOException;

  /**
   * Secures a connection that was dialed; waits for the other end.
   *
   * @param to the expected member; empty to accept any member
   * @return the socket to use
   * @throws IOException authentication failed, or the connection is lost or closed
   */
  Socket dialed(Socket connected, Optional<MemberId> to) throws IOException;

  /**
   * Secures a connection that was accepted; waits for the other end.
   *
   * @return the socket to use
   * @throws IOException authentication failed, or the connection is lost or closed
   */
  Socket accepted(Socket connected) throws IOException;

  /** The member ids in the certificate of an accepted connection; empty without TLS. */
  Optional<Set<MemberId>> certified(Socket accepted) throws IOException;

  /**
   * Logs a failure that an operator must mend: the peer rejects this member's certificate, or only
   * one of the two uses TLS.
   *
   * @param whom the peer, as far as it is known
   */
  void failed(Object whom, IOException failure);

  /** The expiry of the local certificate; empty without TLS. */
  default Optional<Instant> validUntil() {
    return Optional.empty();
  }

  /** Closes the connections whose peers the authorities no longer certify. Call regularly. */
  default void recheck() {}

  /** Stops watching files. */
  default void close() {}

  /**
   * The transport that a {@link Security} asks for.
   *
   * @param self the member id that the certificate must name; empty for a client
   * @throws IOException the certificate, key or authority cannot be used; says why
   */
  static Transport of(Security security, Optional<MemberId> self, UnaryOperator<String> spelling)
      throws IOException {
    if (security instanceof Security.MutualTls files) {
      return new TlsTransport(files, self, spelling);
    }
    return new PlainTransport(
        security instanceof Security.Insecure
            ? PlainTransport.Reach.ANYWHERE
            : PlainTransport.Reach.LOOPBACK,
        spelling);
  }
}

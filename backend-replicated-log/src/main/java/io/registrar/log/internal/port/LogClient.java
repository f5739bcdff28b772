package io.registrar.log.internal.port;

import io.registrar.log.paxos.Bytes;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Optional;

/** Sends requests to members from outside the ensemble. Thread-safe. */
public interface LogClient extends AutoCloseable {
  /** The parts of a response, as they arrive. Read by one thread at a time; closed by any. */
  interface Response extends AutoCloseable {
    /**
     * The next part; empty at the end.
     *
     * @throws java.net.SocketTimeoutException nothing came within this time; asking again is
     *     allowed
     * @throws RequestRefusedException the member refuses; says why
     * @throws IOException the member was not reached, or the connection was lost
     */
    Optional<Bytes> next(Duration within) throws IOException;

    @Override
    void close();
  }

  /**
   * Starts a request. Looking up the host's name may block. Close the response.
   *
   * @throws IOException there is no such host, it may not be dialed, or this client is closed
   */
  Response ask(InetSocketAddress member, ClientRequest request) throws IOException;

  /** Ends every response. Idempotent. */
  @Override
  void close();
}

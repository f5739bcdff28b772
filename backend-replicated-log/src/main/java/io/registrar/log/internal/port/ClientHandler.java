package io.registrar.log.internal.port;

import io.registrar.log.paxos.Bytes;
import java.io.IOException;
import java.time.Duration;

/** Handles client requests. Must be thread-safe: requests run concurrently, one thread each. */
@FunctionalInterface
public interface ClientHandler {
  /** The idle time after which either end sends a keepalive. */
  Duration PULSE = Duration.ofSeconds(5);

  /** The time without a keepalive after which either end disconnects. */
  Duration SILENCE = Duration.ofSeconds(20);

  /** Receives the parts of a response. Used only by the thread that handles the request. */
  interface Answer {
    /**
     * Sends one part; blocks while the client is slow, so that an answer of any length needs the
     * memory of a few parts.
     *
     * @param part at most as long as a frame of the transport
     * @throws IOException the client has disconnected, or has read nothing for 30 s
     * @throws InterruptedException the client has disconnected, or the network is closed
     */
    void send(Bytes part) throws IOException, InterruptedException;
  }

  /**
   * Answers a request. The answer is complete when this returns. May block; the thread is
   * interrupted when the client disconnects.
   *
   * @throws RequestRefusedException the request cannot be served; the client receives the message
   * @throws IOException as {@link Answer#send} throws
   * @throws InterruptedException as {@link Answer#send} throws
   */
  void handle(ClientRequest request, Answer answer) throws IOException, InterruptedException;
}

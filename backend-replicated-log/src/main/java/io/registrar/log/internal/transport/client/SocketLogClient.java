package io.registrar.log.internal.transport.client;

import io.registrar.internal.base.thread.Daemons;
import io.registrar.log.internal.port.ClientHandler;
import io.registrar.log.internal.port.ClientRequest;
import io.registrar.log.internal.port.LogClient;
import io.registrar.log.internal.transport.socket.Connection;
import io.registrar.log.internal.transport.socket.ConnectionThreads;
import io.registrar.log.internal.transport.socket.Connector;
import io.registrar.log.internal.transport.socket.NetworkOptions;
import io.registrar.log.internal.transport.socket.NetworkTiming;
import io.registrar.log.internal.transport.socket.Transport;
import io.registrar.log.net.Security;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;

/**
 * Sends requests to members from outside the ensemble. Thread-safe.
 *
 * <pre>{@code
 * try (SocketLogClient client = SocketLogClient.open(new Security.LoopbackOnly());
 *     SocketResponse answer = client.ask(member, new ClientRequest.Status())) {
 *   Optional<Bytes> part = answer.next(Duration.ofSeconds(10));
 * }
 * }</pre>
 */
public final class SocketLogClient implements LogClient {
  private final ConnectionThreads threads = new ConnectionThreads("log-client");
  private final ScheduledExecutorService timer =
      Daemons.scheduler(Daemons.numbered("log-client-timer"));
  private final Set<SocketResponse> answers = ConcurrentHashMap.newKeySet();
  private final Transport transport;
  private final Connector connector;

  private SocketLogClient(Transport transport) {
    this.transport = transport;
    timer.scheduleWithFixedDelay(transport::recheck, 1, 1, TimeUnit.SECONDS);
    connector = new Connector(transport, NetworkTiming.DEFAULT);
    long pulse = ClientHandler.PULSE.toMillis();
    timer.scheduleWithFixedDelay(
        () -> answers.forEach(SocketResponse::beat), pulse, pulse, TimeUnit.MILLISECONDS);
  }

  /**
   * Creates a client without connecting.
   *
   * @param security with TLS: any certificate signed by the members' CA
   * @throws IOException the certificate, key or authority cannot be used; says why
   */
  public static SocketLogClient open(Security security) throws IOException {
    return new SocketLogClient(Transport.of(security, Optional.empty(), NetworkOptions.FLAGS));
  }

  @Override
  public SocketResponse ask(InetSocketAddress member, ClientRequest request) throws IOException {
    int attempt = ThreadLocalRandom.current().nextInt(Integer.MAX_VALUE);
    InetSocketAddress address = connector.resolve(member, attempt);
    SocketResponse answer = new SocketResponse(member, Connection.unconnected(), answers::remove);
    answers.add(answer);
    if (!threads.start(() -> answer.receive(connector, address, request, timer))) {
      answer.close();
      throw new IOException("this client is closed, or no thread can be started");
    }
    return answer;
  }

  /** Closes all open responses. Idempotent. */
  @Override
  public void close() {
    transport.close();
    threads.close();
    timer.shutdownNow();
    answers.forEach(SocketResponse::close);
  }
}

package io.registrar.server.fleet;

import io.registrar.internal.tools.login.MasterAccess;
import io.registrar.internal.tools.login.MasterUrls;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.Executor;

/** The agents' HTTP client for the leading master. Thread-safe. */
final class AgentClient implements AutoCloseable {
  private static final System.Logger LOG = System.getLogger(AgentClient.class.getName());
  private static final byte[] NOTHING = {};
  private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(5);

  // Longer than a master waits for a commit, so that it is the master that gives up first.
  private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(60);

  private final MasterAccess access;
  private final LeaderSearch leader;
  private final Population population;
  private final Executor executor;
  private final HttpClient http;
  private final Deque<HttpConnection> idle = new ConcurrentLinkedDeque<>();
  private final Set<HttpConnection> busy = ConcurrentHashMap.newKeySet();

  /**
   * @param masters the masters' addresses
   * @param access the credentials and TLS settings
   * @param executor runs the blocking requests; needs one thread per request in flight
   */
  AgentClient(List<URI> masters, MasterAccess access, Population population, Executor executor) {
    this.access = access;
    this.population = population;
    this.executor = executor;
    this.http =
        HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .connectTimeout(CONNECT_TIMEOUT)
            .sslContext(access.tls())
            .build();
    this.leader = new LeaderSearch(masters, http);
  }

  /** Asks the master to bring an agent to this status; the future never fails. */
  CompletableFuture<Answer> ask(int agent, AgentStatus target) {
    return CompletableFuture.supplyAsync(() -> exchange(agent, target), executor);
  }

  private Answer exchange(int agent, AgentStatus target) {
    URI master = leader.last();
    HttpConnection connection = idle.poll();
    if (connection == null) {
      try {
        connection = HttpConnection.to(master, access.tls(), CONNECT_TIMEOUT, REQUEST_TIMEOUT);
      } catch (IOException e) {
        return new Answer.NeverSent();
      }
    }
    busy.add(connection);
    try {
      // A thread that has just found a new leader may have missed closing this connection.
      if (!leader.last().equals(master)) {
        return new Answer.NeverSent();
      }
      Answer answer = ask(connection, master, agent, target);
      if (answer instanceof Answer.Status status && status.code() == 307) {
        leader.redirectedBy(master);
      }
      return answer;
    } catch (IOException e) {
      // The idle connections lead to the same master, which is probably down.
      close();
      return new Answer.Missing(e.toString());
    } finally {
      busy.remove(connection);
      if (connection.isReusable() && leader.last().equals(master)) {
        idle.push(connection);
      } else {
        close(connection);
      }
    }
  }

  private Answer ask(HttpConnection connection, URI master, int agent, AgentStatus target)
      throws IOException {
    String id = population.id(agent);
    String path = "/agents/" + id;
    Optional<String> login = access.authorization(master, id);
    return switch (target.presence()) {
      case REGISTERED -> connection.exchange("PUT", path, login, body(agent, target));
      case UNREACHABLE -> connection.exchange("POST", path + "/unreachable", login, NOTHING);
      case ABSENT -> connection.exchange("DELETE", path, login, NOTHING);
    };
  }

  /** Closes the connections that are not in use. */
  @Override
  public void close() {
    for (HttpConnection next = idle.poll(); next != null; next = idle.poll()) {
      close(next);
    }
  }

  private static void close(HttpConnection connection) {
    try {
      connection.close();
    } catch (IOException e) {
      LOG.log(System.Logger.Level.DEBUG, "a connection cannot be closed", e);
    }
  }

  private byte[] body(int agent, AgentStatus target) {
    return population
        .description(agent, target.generation())
        .toString()
        .getBytes(StandardCharsets.UTF_8);
  }

  /**
   * Finds the leader and directs later requests to it. If the leader has changed, aborts requests
   * to the old one, which may be paused and never respond.
   *
   * @return the epoch in which it leads
   * @throws IOException if none leads, or it cannot be reached
   */
  long epoch() throws IOException, InterruptedException {
    URI before = leader.last();
    LeaderSearch.Found found = leader.find();
    if (!found.address().equals(before)) {
      close();
      busy.forEach(AgentClient::close);
    }
    return found.epoch();
  }

  /** The leader's whole registry, as JSON. */
  byte[] registry() throws IOException, InterruptedException {
    URI master = leader.find().address();
    URI url = MasterUrls.at(master, "/registry");
    HttpRequest.Builder request = MasterUrls.request(url).timeout(REQUEST_TIMEOUT);
    access.authorization(master).ifPresent(header -> request.header("Authorization", header));
    HttpResponse<byte[]> response = http.send(request.build(), BodyHandlers.ofByteArray());
    if (response.statusCode() != 200) {
      throw new IOException(
          url
              + " answers with "
              + response.statusCode()
              + " "
              + new String(response.body(), StandardCharsets.UTF_8));
    }
    return response.body();
  }

  /** The result of a request. */
  sealed interface Answer {
    /** The master answered. */
    record Status(int code, String body) implements Answer {}

    /** No connection was made: the request had no effect. */
    record NeverSent() implements Answer {}

    /** The request went out and no answer came: it may have taken effect. */
    record Missing(String why) implements Answer {}
  }
}

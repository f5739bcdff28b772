package io.registrar.example.jobs;

import static org.awaitility.Awaitility.await;

import io.registrar.fixture.net.Requests;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/**
 * Clients that see only the balancer: each submits a job, repeating it if need be, and reads it.
 */
final class JobClients implements AutoCloseable {
  private static final int CLIENTS = 8;

  /** The id of each acknowledged job, by its command. */
  final Map<String, String> acknowledged = new ConcurrentHashMap<>();

  final Queue<String> errors = new ConcurrentLinkedQueue<>();
  final Queue<String> missed = new ConcurrentLinkedQueue<>();
  private final Queue<Wait> waits = new ConcurrentLinkedQueue<>();
  private final URI balancer;
  private final ExecutorService threads = Executors.newFixedThreadPool(CLIENTS);
  private final List<Future<?>> running = new ArrayList<>();
  private volatile boolean stopping;

  JobClients(URI balancer) {
    this.balancer = balancer;
    for (int i = 0; i < CLIENTS; i++) {
      running.add(threads.submit(this::work));
    }
  }

  static HttpResponse<String> submit(URI service, String key, String command)
      throws IOException, InterruptedException {
    String json = "{\"command\":\"" + command + "\"}";
    return Requests.send(
        "POST",
        service.resolve("/jobs"),
        json,
        "Content-Type",
        "application/json",
        "Idempotency-Key",
        key);
  }

  static String idIn(String job) {
    return job.replaceFirst(".*\"id\":\"([^\"]+)\".*", "$1");
  }

  private Void work() throws InterruptedException {
    while (!stopping) {
      String command = UUID.randomUUID().toString();
      String id = idIn(answered(() -> submit(balancer, command, command)).body());
      acknowledged.put(command, id);
      HttpResponse<String> read =
          answered(() -> Requests.send("GET", balancer.resolve("/jobs/" + id), ""));
      if (read.statusCode() != 200) {
        missed.add(command + ": " + read.statusCode());
      }
    }
    return null;
  }

  /** One attempt at a request, by {@link System#nanoTime}. */
  private record Wait(long sent, long over) {}

  /** The longest that an attempt has waited after that moment, of those sent before {@code end}. */
  Duration longestWaitAfter(long moment, long end) {
    return waits.stream()
        .filter(wait -> wait.sent() - end < 0)
        .map(wait -> Duration.ofNanos(Math.min(wait.over() - moment, wait.over() - wait.sent())))
        .max(Comparator.naturalOrder())
        .orElseThrow();
  }

  private interface Call {
    HttpResponse<String> send() throws IOException, InterruptedException;
  }

  private HttpResponse<String> answered(Call call) throws InterruptedException {
    for (int tries = 0; tries < 1_000; tries++) {
      long sent = System.nanoTime();
      try {
        HttpResponse<String> answer = call.send();
        if (answer.statusCode() < 500) {
          return answer;
        }
        errors.add(answer + " " + answer.body().strip());
      } catch (IOException e) {
        errors.add(e.toString());
      } finally {
        waits.add(new Wait(sent, System.nanoTime()));
      }
      Thread.sleep(100); // backs off
    }
    throw new AssertionError("a request was never answered");
  }

  /** Waits until the service has acknowledged some more. */
  void awaitProgress() {
    int enough = acknowledged.size() + 50;
    await().atMost(JobCluster.PATIENCE).until(() -> acknowledged.size() >= enough);
  }

  /** Lets each client finish its job. */
  void finish() throws Exception {
    stopping = true;
    for (Future<?> client : running) {
      client.get(JobCluster.PATIENCE.toSeconds(), TimeUnit.SECONDS);
    }
  }

  @Override
  public void close() {
    threads.shutdownNow();
  }
}

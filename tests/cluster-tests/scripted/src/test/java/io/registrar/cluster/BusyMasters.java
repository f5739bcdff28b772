package io.registrar.cluster;

import io.registrar.fixture.process.Cluster;
import io.registrar.fixture.process.Command;
import io.registrar.fixture.process.Ports;
import io.registrar.server.fleet.ChildMaster;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/** Two masters, and a writer that keeps admitting agents at both, whatever they answer. */
final class BusyMasters implements AutoCloseable {
  static final Duration SOON = Duration.ofMinutes(3);

  /** What a master finds in its work directory at a start. */
  enum Disk {
    KEPT,
    EMPTY
  }

  private final Path home;
  private final Ports ports = new Ports();
  private final List<URI> urls = List.of(ports.url(1), ports.url(2));
  private final Cluster<ChildMaster> masters = new Cluster<>(SOON);
  private final HttpClient http = HttpClient.newHttpClient();
  private final ScheduledExecutorService writer = Executors.newSingleThreadScheduledExecutor();
  private final Set<String> acknowledged = ConcurrentHashMap.newKeySet();
  private final AtomicInteger attempts = new AtomicInteger();

  BusyMasters(Path home) {
    this.home = home;
  }

  ChildMaster start(int id, Disk disk, String storage) throws IOException {
    Path work =
        disk == Disk.KEPT ? home.resolve("work" + id) : Files.createTempDirectory(home, "work");
    List<String> flags = new ArrayList<>(List.of(storage.split(" ", -1)));
    flags.addAll(
        List.of(
            "--work_dir=" + work,
            "--port=" + ports.of(id),
            "--allow_repairs=true",
            "--after_lost_lead=standby"));
    Command command = ChildMaster.command(flags, ChildMaster.SMALL_HEAP).patience(SOON);
    return masters.start(id, () -> new ChildMaster(command));
  }

  void stop(int id) {
    masters.member(id).shutDown();
  }

  String url(int id) {
    return ports.url(id).toString();
  }

  void startWriter() {
    var unused =
        writer.scheduleWithFixedDelay(
            () -> admit("a" + attempts.incrementAndGet()), 0, 200, TimeUnit.MILLISECONDS);
    awaitWrites();
  }

  /** Returns whether a master has acknowledged the agent. */
  boolean admit(String id) {
    for (URI url : urls) {
      HttpRequest put =
          HttpRequest.newBuilder(url.resolve("/agents/" + id))
              .timeout(Duration.ofSeconds(30))
              .PUT(HttpRequest.BodyPublishers.ofString("{\"hostname\":\"h\",\"port\":5051}"))
              .build();
      if (http.sendAsync(put, HttpResponse.BodyHandlers.discarding())
          .handle((answer, failure) -> failure == null && answer.statusCode() / 100 == 2)
          .join()) {
        acknowledged.add(id);
        return true;
      }
    }
    return false;
  }

  void awaitWrites() {
    int before = acknowledged.size();
    masters.await("more writes are acknowledged", () -> acknowledged.size() > before + 3);
  }

  void awaitAttempts() {
    int before = attempts.get();
    masters.await("more writes were tried", () -> attempts.get() > before + 3);
  }

  /** The acknowledged agents that a storage lacks. */
  List<String> lostIn(String storage) throws IOException {
    List<String> expected = List.copyOf(acknowledged);
    String found = new OperatorShell(home).run("registrar list agent --output=json " + storage);
    return expected.stream().filter(id -> !found.contains('"' + id + '"')).toList();
  }

  @Override
  public void close() {
    writer.shutdownNow();
    masters.close();
  }
}

package io.registrar.log.registry;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.Refusal;
import io.registrar.Registrar;
import io.registrar.RegistrarException;
import io.registrar.fixture.net.FreePorts;
import io.registrar.leader.LeaderElector;
import io.registrar.record.RecordType;
import io.registrar.tck.fault.Deadline;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;

/** Masters on one log in this JVM, and the writes that they have acknowledged. Thread-safe. */
final class RottingMasters implements AutoCloseable {
  private static final Duration WAIT = Duration.ofSeconds(120);
  private static final RecordType<Row> ROW = RecordType.json("row", Row.class, Row::id);
  private static final String LARGE = "x".repeat(900_000);

  private record Row(String id, String text) {}

  private final Path root;
  private final int size;
  private final String members;
  private final Map<Integer, LeaderElector> running = new ConcurrentSkipListMap<>();
  private final Map<String, String> acknowledged = new ConcurrentHashMap<>();
  private final AtomicInteger serial = new AtomicInteger();

  RottingMasters(Path root, int size) {
    this.root = root;
    this.size = size;
    this.members =
        ids().mapToObj(id -> id + "@127.0.0.1:" + FreePorts.next()).collect(joining(","));
  }

  private IntStream ids() {
    return IntStream.rangeClosed(1, size);
  }

  void startAll() {
    ids().forEach(this::start);
    awaitOrder();
  }

  /** Does nothing if it runs. */
  void start(int id) {
    Map<String, String> settings =
        Map.of("log_replica_id", "" + id, "log_members", members, "log_election_timeout", "3secs");
    running.computeIfAbsent(
        id,
        any ->
            LeaderElector.on("replicated_log", root.resolve("m" + id), settings)
                .types(ROW)
                .start());
  }

  void stop(int id) {
    running.remove(id).close();
  }

  Path segments(int id) {
    return root.resolve("m" + id).resolve("replicated_log/registry.log/current");
  }

  long gauge(int id, String name) {
    return running.get(id).storageGauges().getOrDefault(name, -1L);
  }

  int leader() {
    AtomicInteger found = new AtomicInteger();
    await(
        "one leads",
        () -> {
          running.forEach((id, master) -> master.registrar().ifPresent(any -> found.set(id)));
          return found.get() > 0;
        });
    return found.get();
  }

  /** Only one thread may write an id. */
  void put(String id) {
    put(id, "");
  }

  private void put(String id, String filler) {
    Row row = new Row(id, Rot.MARK + serial.incrementAndGet() + filler);
    await("a write succeeds", () -> registrar().filter(it -> tryPut(it, row)).isPresent());
    acknowledged.put(id, row.text());
  }

  /** Ten of these make a checkpoint due. */
  void putLarge() {
    put("large", LARGE);
  }

  private Optional<Registrar> registrar() {
    return running.values().stream().flatMap(it -> it.registrar().stream()).findAny();
  }

  private static boolean tryPut(Registrar registrar, Row row) {
    try {
      return registrar
          .applyAndWait(
              edit -> {
                edit.put(ROW, row);
                return true;
              })
          .result();
    } catch (RegistrarException leadHasMoved) {
      return false;
    } catch (InterruptedException | Refusal e) {
      throw new AssertionError(e);
    }
  }

  void await(String what, BooleanSupplier condition) {
    try {
      Deadline.after(WAIT).await(what, condition);
    } catch (AssertionError e) {
      throw new AssertionError(
          what + "? " + running.values().stream().map(LeaderElector::health).toList(), e);
    }
  }

  boolean areInOrder() {
    return ids()
        .allMatch(id -> gauge(id, "log_recovered") == 1 && running.get(id).health().isInOrder());
  }

  private void awaitOrder() {
    await("all vote and are in order", () -> registrar().isPresent() && areInOrder());
    ids().forEach(id -> assertThat(gauge(id, "log_recoveries")).as("set aside at " + id).isZero());
  }

  /** No member has given up its log, and all start from their disks with every record. */
  void requireWhole() {
    awaitOrder();
    close();
    startAll();
    ids().forEach(id -> assertThat(gauge(id, "log_damages")).as("damage at " + id).isZero());
    Map<String, String> found = new ConcurrentHashMap<>();
    await(
        "the records are read",
        () -> {
          registrar()
              .ifPresent(it -> it.registry().all(ROW).forEach(r -> found.put(r.id(), r.text())));
          return !found.isEmpty();
        });
    assertThat(found.keySet()).isEqualTo(acknowledged.keySet());
    assertThat(found.keySet()).allMatch(id -> found.get(id).equals(acknowledged.get(id)));
  }

  @Override
  public void close() {
    running.keySet().forEach(this::stop);
  }
}

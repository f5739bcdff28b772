package io.registrar.benchmark.scenario;

import io.registrar.Operation;
import io.registrar.Refusal;
import io.registrar.Registrar;
import io.registrar.RegistryEdit;
import io.registrar.RequestKey;
import io.registrar.benchmark.harness.SampleAgents;
import io.registrar.leader.LeaderElector;
import io.registrar.record.Agent;
import io.registrar.record.Keys;
import io.registrar.record.RecordIndex;
import io.registrar.record.RecordType;
import io.registrar.watch.Watch;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/** The library's part of {@link WideScenario}. It leaves a log of one member with all shapes. */
final class WideLibrary {
  private static final Duration WITHIN = Duration.ofMinutes(1);
  private static final int PER_COMMIT = 100;
  private static final RecordType<Lock> LOCKS =
      RecordType.json("lease", Lock.class, Lock::id)
          .expiring(lock -> Optional.of(lock.renewed()), Duration.ofSeconds(1));
  private static final RecordType<Task> TASKS = RecordType.json("task", Task.class, Task::id);
  private static final RecordIndex<Task> QUEUE =
      RecordIndex.of(TASKS, task -> Set.of(Keys.of(-task.priority())));

  private final WideScenario times;
  private final int size;
  private long next;

  record Lock(String id, long token, Instant renewed) {}

  record Task(String id, int priority) {}

  WideLibrary(WideScenario times, int size) {
    this.times = times;
    this.size = size;
  }

  void run(Path directory) throws Exception {
    List<RecordType<?>> types = Shape.ALL.stream().<RecordType<?>>map(Shape::type).toList();
    try (LeaderElector elector =
        LeaderElector.on("replicated_log", Files.createDirectories(directory), Map.of())
            .types(types.toArray(RecordType<?>[]::new))
            .types(LOCKS, TASKS)
            .start()) {
      Registrar registrar = elector.awaitLead(WITHIN);
      SampleAgents agents = new SampleAgents(size);
      fill(registrar, Agent.TYPE, size, n -> Agent.registered(agents.id(n), agents.info(n)));
      for (Shape<?> shape : Shape.ALL) {
        measure(elector, registrar, shape);
      }
      fill(registrar, TASKS, size, n -> new Task(Keys.of(0, n), n % 10));
      registrar.applyAndWait(WideLibrary::takeAndRequeue).result(); // builds the index
      times.repeat("queue", () -> registrar.applyAndWait(WideLibrary::takeAndRequeue).result());
      times.repeat("current", () -> elector.current(WITHIN));
      times.repeat("lock", () -> registrar.applyAndWait(lock("one")).result());
      registrar.applyAndWait(lock("last")).result();
      times.once("expiry", () -> awaitNoLocks(elector));
    }
  }

  private <V> void measure(LeaderElector elector, Registrar registrar, Shape<V> shape)
      throws Exception {
    RecordType<V> type = shape.type();
    String of = "-" + type.kind();
    int count = Math.min(size, shape.most());
    fill(registrar, type, count, n -> shape.value().apply(Shape.idOf(n), 0L));
    RecordIndex<V> index =
        RecordIndex.of(type, value -> Set.of(shape.id().apply(value).substring(0, 8)));
    times.repeat("get" + of, () -> registrar.registry().get(type, anyId(count)).orElseThrow());
    times.repeat(
        "prefix" + of,
        () -> registrar.registry().withPrefix(type, anyId(count).substring(0, 8)).toList());
    times.repeat(
        "scan" + of,
        () -> registrar.registry().all(type).map(shape.id()).mapToInt(String::length).sum());
    times.repeat("put" + of, () -> registrar.applyAndWait(put(shape, count)).result());
    times.once("build" + of, () -> registrar.registry().lookUp(index, "none"));
    times.repeat(
        "index" + of,
        () -> {
          String id = registrar.applyAndWait(put(shape, count)).result();
          return registrar.registry().lookUp(index, id.substring(0, 8)).get(0);
        });
    times.repeat(
        "key" + of,
        () ->
            registrar
                .applyAndWait(
                    RequestKey.of("user", "key-" + next, "").once(String.class, put(shape, count)))
                .result());
    BlockingQueue<Long> seen = new LinkedBlockingQueue<>();
    try (Watch watch = elector.watch(type, update -> seen.add(update.version()))) {
      times.repeat(
          "watch" + of,
          () -> {
            long before = registrar.registry().version();
            registrar.applyAndWait(put(shape, count)).result();
            while (seen.take() <= before) {
              continue; // an update of earlier writes
            }
            return before;
          });
    }
  }

  private String anyId(int count) {
    return Shape.idOf(next++ * 7919 % count);
  }

  private <V> Operation<String> put(Shape<V> shape, int count) {
    String id = anyId(count);
    V value = shape.value().apply(id, next);
    return edit -> {
      edit.put(shape.type(), value);
      return id;
    };
  }

  /** The head goes to the end of its priority, so that the queue keeps its length. */
  private static String takeAndRequeue(RegistryEdit edit) throws Refusal {
    Task head = edit.range(QUEUE, "", "").findFirst().orElseThrow();
    edit.remove(TASKS, head.id());
    edit.put(TASKS, new Task(Keys.of(edit.fencingToken()), head.priority()));
    return head.id();
  }

  private static Operation<Long> lock(String id) {
    return edit -> {
      long token = edit.fencingToken();
      edit.put(LOCKS, new Lock(id, token, edit.now()));
      return token;
    };
  }

  private static boolean awaitNoLocks(LeaderElector elector) throws InterruptedException {
    BlockingQueue<Integer> left = new LinkedBlockingQueue<>();
    try (Watch watch = elector.watch(LOCKS, update -> left.add(update.registry().count(LOCKS)))) {
      while (left.take() > 0) {
        continue; // the scenario's own timeout bounds this
      }
      return true;
    }
  }

  private static <V> void fill(
      Registrar registrar, RecordType<V> type, int count, IntFunction<V> value) throws Exception {
    for (int first = 0; first < count; first += PER_COMMIT) {
      List<V> values =
          IntStream.range(first, Math.min(count, first + PER_COMMIT)).mapToObj(value).toList();
      registrar
          .applyAndWait(
              edit -> {
                for (V one : values) {
                  edit.put(type, one);
                }
                return true;
              })
          .result();
    }
  }
}

package io.registrar.simulation.scenario;

import static io.registrar.simulation.Run.MINUTE;
import static io.registrar.simulation.Run.SECOND;

import io.registrar.record.Registry;
import io.registrar.simulation.Promise;
import io.registrar.simulation.Run;
import io.registrar.simulation.scenario.Schema.Item;
import io.registrar.simulation.world.Backend;
import io.registrar.simulation.world.Database;
import io.registrar.simulation.world.Host;
import io.registrar.simulation.world.RealLog;
import io.registrar.simulation.world.World;
import io.registrar.spi.Batch;
import io.registrar.spi.StoredRecord;
import java.util.Comparator;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.pcollections.HashTreePMap;
import org.pcollections.PMap;

/** What the records must be, worked out from each commit's effects as the storage takes it. */
final class Model {
  /**
   * A reading of the second clock is carried forward by a monotonic clock, for up to six minutes.
   */
  private static final long DRIFT_OF_A_READING = 6 * MINUTE / 1_000_000 * Host.MOST_DRIFT;

  record Timer(long due, long setAt) {}

  /**
   * The registry at one version. The maps are by name.
   *
   * @param jobs their priorities
   * @param leases the true time of each one's last renewal
   * @param results by the id of each request that has taken effect
   */
  record State(
      PMap<String, Long> counters,
      PMap<String, Long> jobs,
      PMap<String, Timer> timers,
      PMap<String, Long> leases,
      PMap<String, Long> results) {
    long counter(String name) {
      return counters.getOrDefault(name, 0L);
    }
  }

  final Set<String> deniedCalls = new HashSet<>();
  final Set<String> livingWorkers = new HashSet<>();
  final Backend backend;

  /** The first version after the last restore. */
  long restoredAs;

  State state =
      new State(
          HashTreePMap.empty(),
          HashTreePMap.empty(),
          HashTreePMap.empty(),
          HashTreePMap.empty(),
          HashTreePMap.empty());

  private final Run run;
  private final Excuses excuses;
  private final TreeMap<Long, State> states = new TreeMap<>(Map.of(0L, state));
  private final TreeMap<Long, Long> acknowledgedAt = new TreeMap<>(Map.of(Long.MIN_VALUE, 0L));
  private long token;

  Model(World world, Excuses excuses) {
    this.run = world.run;
    this.excuses = excuses;
    this.backend =
        run.options.has("log")
            ? new RealLog(run, this::committed)
            : new Database(world, this::committed);
  }

  State at(long version) {
    backend.catchUpWith(version);
    return states.floorEntry(version).getValue();
  }

  /** The latest version of which any client was told by this time. */
  long acknowledged(long time) {
    return acknowledgedAt.floorEntry(time).getValue();
  }

  void acknowledge(long version) {
    backend.catchUpWith(version);
    acknowledgedAt.put(run.now(), Math.max(version, acknowledged(run.now())));
  }

  /** Whether the jobs have differed from those of {@code seen} ever since {@code since}. */
  boolean jobsChanged(long seen, long since) {
    return since > seen
        && states.tailMap(states.floorKey(since)).values().stream()
            .noneMatch(it -> it.jobs.equals(at(seen).jobs));
  }

  void restored(long backup, long version) {
    restoredAs = version;
    state = at(backup);
    states.put(version, state);
    acknowledge(version);
  }

  void requireRecords(Registry registry, Schema schema) {
    State expected = at(registry.version());
    Map<String, Long> counters = numbers(registry.all(schema.counters));
    Map<String, Long> jobs = numbers(registry.range(schema.queue, "", ""));
    run.check(
        counters.equals(expected.counters)
            && jobs.equals(expected.jobs)
            && numbers(registry.all(schema.timers)).keySet().equals(expected.timers.keySet())
            && numbers(registry.all(schema.leases)).keySet().equals(expected.leases.keySet()),
        Promise.A_READ_HAS_THE_RECORDS_OF_ITS_VERSION,
        registry.version(),
        expected.counters,
        counters,
        expected.jobs,
        jobs);
  }

  private static Map<String, Long> numbers(Stream<Item> items) {
    return items.collect(Collectors.toMap(Item::name, Item::number));
  }

  private void committed(long version, Batch batch) {
    if (run.options.has("trace")) {
      run.trace(
          "commit "
              + version
              + " puts "
              + batch.puts().stream().map(StoredRecord::key).toList()
              + " deletes "
              + batch.deletes());
    }
    batch.puts().stream()
        .filter(it -> it.key().kind().equals(Effect.TYPE.kind()))
        .map(it -> Effect.TYPE.codec().decode(it.value()))
        .sorted(Comparator.comparingLong(Effect::token))
        .forEach(this::apply);
    states.put(version, state);
  }

  private void apply(Effect effect) {
    Request request = effect.request();
    String name = request.name();
    run.note("effect " + request.verb(), request.id() + " " + name + " " + effect.result());
    run.check(effect.token() > token, Promise.TOKENS_RISE, token, effect);
    run.check(!state.results.containsKey(request.id()), Promise.NOTHING_TAKES_EFFECT_TWICE, effect);
    run.check(!deniedCalls.contains(request.id()), Promise.A_DENIED_CALL_HAS_NO_EFFECT, effect);
    token = effect.token();
    PMap<String, Long> counters = state.counters;
    PMap<String, Long> jobs = state.jobs;
    PMap<String, Timer> timers = state.timers;
    PMap<String, Long> leases = state.leases;
    switch (request.verb()) {
      case COUNT -> counters = counters.plus(name, counted(effect));
      case PUSH -> jobs = jobs.plus(name, request.number());
      case POP -> jobs = jobs.minus(popped(effect));
      case SET_TIMER -> timers = timers.plus(name, new Timer(request.number(), run.now()));
      case FIRE -> timers = timers.minus(fired(effect));
      case GRANT, RENEW -> leases = leases.plus(name, effect.ranAt());
      case EXPIRE -> leases = leases.minus(expired(effect));
      case READ, BLOCK -> {}
    }
    state =
        new State(
            counters, jobs, timers, leases, state.results.plus(request.id(), effect.result()));
  }

  private long counted(Effect effect) {
    long next = state.counter(effect.request().name()) + 1;
    run.check(effect.result() == next, Promise.COUNTS_ARE_EXACT, next, effect);
    return next;
  }

  private String popped(Effect effect) {
    String head =
        state.jobs.entrySet().stream()
            .min(Map.Entry.<String, Long>comparingByValue().thenComparing(Map.Entry::getKey))
            .map(Map.Entry::getKey)
            .orElse("");
    run.check(head.equals("" + effect.result()), Promise.THE_QUEUE_KEEPS_ITS_ORDER, head, effect);
    return head;
  }

  private String fired(Effect effect) {
    String name = effect.request().name();
    long due = effect.request().number();
    run.check(state.timers.containsKey(name), Promise.ONLY_WHAT_WAS_STORED_FALLS_DUE, effect);
    run.check(
        effect.ranAt() >= due - (excuses.clocksWereWrong ? DRIFT_OF_A_READING : 0)
            || excuses.timersMayBeEarly,
        Promise.NO_TIMER_IS_EARLY,
        effect);
    state.timers.forEach(
        (other, it) ->
            run.check(
                it.due >= due || it.setAt > it.due - SECOND || excuses.clocksWereWrong,
                Promise.TIMERS_FIRE_IN_ORDER,
                other,
                it,
                effect));
    return name;
  }

  private String expired(Effect effect) {
    String name = effect.request().name();
    long age = effect.ranAt() - state.leases.getOrDefault(name, 0L);
    long least = Schema.RETENTION.toNanos() / 1_000_000 * (1_000_000 - Host.MOST_DRIFT);
    run.check(state.leases.containsKey(name), Promise.ONLY_WHAT_WAS_STORED_FALLS_DUE, effect);
    run.check(age >= least, Promise.NO_LEASE_EXPIRES_EARLY, age, effect);
    run.check(!livingWorkers.contains(name), Promise.NO_LIVING_WORKER_LOSES_ITS_LEASE, age, effect);
    return name;
  }
}

package io.registrar.shedlock;

import static java.time.Duration.ZERO;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.Registrar;
import io.registrar.shedlock.LockInstance.Fate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import net.javacrumbs.shedlock.core.SimpleLock;

/** Random steps on a {@link LockPair}, checked against the rules of {@link LockRulesTest}. */
final class LockSchedule {
  private static final List<String> NAMES = List.of("a", "b");

  private final LockPair pair;
  private final Random random;
  private final List<Run> runs = new ArrayList<>();
  private final Map<String, Promise> promises = new HashMap<>();
  private final boolean stepsClocks;
  int grants;

  private record Run(LockInstance on, String name, SimpleLock lock, long atLeastUntil) {}

  /**
   * @param until no grant may come earlier
   * @param longest no record of it holds a greater length
   * @param freeBy when each instance that has seen it must grant it again, if it leads
   */
  private record Promise(Object holder, long until, long longest, Map<LockInstance, Long> freeBy) {}

  LockSchedule(LockPair pair, long seed) {
    this.pair = pair;
    this.random = new Random(seed);
    stepsClocks = seed % 2 == 0;
  }

  void step() throws Exception {
    LockInstance any = pair.instances.get(random.nextInt(2));
    switch (random.nextInt(20)) {
      case 0, 1, 2, 3, 4 -> lock(random.nextBoolean() ? any : pair.leader());
      case 5, 6 -> someRun().ifPresent(this::unlock);
      case 7, 8 -> someRun().ifPresent(this::extend);
      case 9, 10, 11, 12 -> pair.pass(length() / 2);
      case 13, 14, 15 -> look(any);
      case 16, 17 ->
          any.wall.advance(ofMinutes(stepsClocks ? random.nextInt(-1_000_000, 1_000_000) : 0));
      case 18 -> pair.failOver();
      default -> pair.restart(random.nextInt(3) == 0 ? pair.instances : List.of(any));
    }
  }

  /** Coarse, so that steps often fall on the very end of a lock, or a millisecond before it. */
  private long length() {
    return 2_000L * random.nextInt(1, 5) - 2L * random.nextInt(2);
  }

  private void lock(LockInstance on) {
    String name = NAMES.get(random.nextInt(NAMES.size()));
    long atMost = length();
    long atLeast = random.nextInt(3) * atMost / 2;
    Promise last = promises.get(name);
    boolean leads = on.leads();
    boolean due = last == null || pair.now() >= last.freeBy().getOrDefault(on, Long.MAX_VALUE);
    if (leads && due && random.nextInt(8) == 0) {
      lockWithoutAnswer(on, name, atMost);
      return;
    }
    Optional<SimpleLock> lock = on.lock(name, ofMillis(atMost), ofMillis(atLeast));
    if (lock.isPresent()) {
      assertThat(leads).as("only the leader grants").isTrue();
      assertThat(pair.now()).as("never early").isGreaterThanOrEqualTo(until(name));
      begin(new Run(on, name, lock.get(), pair.now() + atLeast), atMost);
      grants++;
    } else {
      assertThat(leads && due).as("never late").isFalse();
    }
  }

  private void lockWithoutAnswer(LockInstance on, String name, long atMost) {
    Registrar term = on.elector.registrar().orElseThrow();
    on.nextCommit.set(random.nextBoolean() ? Fate.STORED_WITHOUT_ANSWER : Fate.LOST_WITHOUT_ANSWER);
    assertThat(on.lock(name, ofMillis(atMost), ZERO)).as("an unknown outcome").isEmpty();
    pair.awaitSuccessorOf(term);
    // The registry now has either this record or the earlier one.
    Promise last = promises.get(name);
    long longest = Math.max(atMost, last == null ? 0 : last.longest());
    promises.put(name, new Promise("nobody", 0, longest, new HashMap<>(Map.of(on, pair.now()))));
  }

  private void begin(Run run, long atMost) {
    long until = pair.now() + atMost;
    promises.put(
        run.name(), new Promise(run, until, atMost, new HashMap<>(Map.of(run.on(), until))));
    runs.add(run);
  }

  private void unlock(Run run) {
    run.lock().unlock();
    Promise last = promises.get(run.name());
    if (last.holder().equals(run)) {
      last.freeBy().put(run.on(), run.atLeastUntil());
      long longest =
          run.on().leads() ? Math.max(0, run.atLeastUntil() - pair.now()) : last.longest();
      promises.put(
          run.name(),
          new Promise("nobody", stepsClocks ? 0 : run.atLeastUntil(), longest, last.freeBy()));
    }
  }

  private void extend(Run run) {
    long atMost = length();
    long atLeast = random.nextInt(3) * atMost / 2;
    boolean holds = promises.get(run.name()).holder().equals(run) && pair.now() < until(run.name());
    Optional<SimpleLock> lock = run.lock().extend(ofMillis(atMost), ofMillis(atLeast));
    assertThat(lock.isPresent()).as("extended").isEqualTo(holds && run.on().leads());
    lock.ifPresent(it -> begin(new Run(run.on(), run.name(), it, pair.now() + atLeast), atMost));
  }

  void look(LockInstance on) throws Exception {
    on.look();
    promises.values().forEach(it -> it.freeBy().merge(on, pair.now() + it.longest(), Math::min));
  }

  private long until(String name) {
    return promises.containsKey(name) ? promises.get(name).until() : 0;
  }

  /** Mostly the newest, which may still hold its lock. */
  private Optional<Run> someRun() {
    if (runs.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        runs.remove(random.nextBoolean() ? runs.size() - 1 : random.nextInt(runs.size())));
  }
}

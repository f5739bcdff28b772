package io.registrar.campaign.ioerrors;

import io.registrar.Registrar;
import io.registrar.fixture.net.FreePorts;
import io.registrar.leader.AfterLostLead;
import io.registrar.leader.LeaderElector;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** One or three electors. The first has the faulty disk. */
final class Masters implements AutoCloseable {
  /** How long those that are not meant to lead hold back, if nobody leads. */
  private static final int HOLD_BACK_SECONDS = 12;

  /** The masters only publish these. */
  private static final List<String> ADDRESSES =
      Stream.generate(() -> "http://127.0.0.1:" + FreePorts.next()).limit(3).toList();

  private final Disk disk;
  private final SetUp setUp;
  private final StringJoiner members = new StringJoiner(",");
  private final Map<Integer, LeaderElector> running = new TreeMap<>();
  private final Ledger ledger = new Ledger();
  private AfterLostLead after;

  Masters(Disk disk, SetUp setUp, AfterLostLead after) {
    this.disk = disk;
    this.setUp = setUp;
    this.after = after;
    if (setUp != SetUp.ALONE && !setUp.isLevelDb()) {
      for (int id = 1; id <= setUp.masters(); id++) {
        members.add(id + "@127.0.0.1:" + FreePorts.next());
      }
    }
  }

  /** Starts those that do not run. A master campaigns only once it has its address. */
  void start() {
    CompletableFuture<Void> now = CompletableFuture.completedFuture(null);
    CompletableFuture<Void> led =
        new CompletableFuture<Void>().completeOnTimeout(null, HOLD_BACK_SECONDS, TimeUnit.SECONDS);
    for (int id = 1; id <= setUp.masters(); id++) {
      boolean meantToLead = (id == 1) != (setUp == SetUp.FOLLOWER);
      running.computeIfAbsent(id, it -> start(it, meantToLead ? now : led, led));
    }
  }

  /** Starts them so that the first outlives a term that a busy machine ends. */
  void startToStandBy() {
    after = AfterLostLead.STANDBY;
    start();
  }

  private LeaderElector start(int id, CompletableFuture<Void> turn, CompletableFuture<Void> led) {
    return LeaderElector.on(
            setUp.isLevelDb() ? "leveldb" : "replicated_log",
            id == 1 ? disk.directory() : disk.home().resolve("sound" + id),
            options(id))
        .types(Ledger.ITEM)
        .afterLostLead(id == 1 ? after : AfterLostLead.STANDBY)
        .address(turn.thenApply(come -> ADDRESSES.get(id - 1)))
        .options(more -> more.storeTimeout(Duration.ofSeconds(20)))
        .listener(registrar -> led.complete(null))
        .start();
  }

  private Map<String, String> options(int id) {
    return switch (setUp) {
      case ALONE -> Map.of();
      case NATIVE, JAVA -> Map.of("leveldb_engine", setUp.name().toLowerCase(Locale.ROOT));
      case LISTENING, LEADER, FOLLOWER ->
          Map.of(
              "log_replica_id",
              Integer.toString(id),
              "log_members",
              members.toString(),
              // Longer than usual, so that a busy machine ends no term.
              "log_election_timeout",
              "3secs",
              // At the usual pace, dozens of idle replicas take much of the processors' time.
              "log_heartbeat_interval",
              "300ms");
    };
  }

  /** The master with the faulty disk, which must not have been closed. */
  LeaderElector first() {
    return running.get(1);
  }

  Optional<Registrar> leader() {
    return running.values().stream().flatMap(it -> it.registrar().stream()).findFirst();
  }

  /** Why each master has ended, or else its health. */
  List<String> standings() {
    return running.values().stream()
        .map(it -> it.ended().isDone() ? it.ended().join().explanation() : it.health().toString())
        .toList();
  }

  Ledger ledger() {
    return ledger;
  }

  /** Whether a small write is acknowledged. */
  boolean write() {
    return write(0);
  }

  boolean write(int largeBytes) {
    return leader().map(it -> ledger.write(it, largeBytes)).orElse(false);
  }

  void closeFirst() {
    running.remove(1).close();
  }

  @Override
  public void close() {
    for (int id : List.copyOf(running.keySet())) {
      running.remove(id).close();
    }
  }
}

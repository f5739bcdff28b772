package io.registrar.internal.registrar.expiry;

import io.registrar.internal.registrar.edit.DraftOperation;
import io.registrar.internal.registrar.expiry.SimulatedClients.Stamped;
import io.registrar.record.RecordType;
import io.registrar.spi.RecordKey;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Random;
import java.util.Set;

/** Workers that renew a lease with a grace. Each never stops trying, until it dies. */
final class SimulatedWorkers {
  static final String KIND = "worker";

  final RecordType<Stamped> type;
  private final Random random;
  private final Timeline time;
  private final Set<RecordKey> living;
  private final Map<RecordKey, Long> retentions;
  private final long retention;
  private final Queue<Runnable> requests = new ArrayDeque<>();
  private int freeThreads;
  private int workers;

  SimulatedWorkers(
      Random random,
      Timeline time,
      Set<RecordKey> living,
      Map<RecordKey, Long> retentions,
      long retentionSeconds,
      long graceSeconds) {
    this.random = random;
    this.time = time;
    this.living = living;
    this.retentions = retentions;
    retention = 1_000 * retentionSeconds;
    type =
        SimulatedClients.expiring(KIND, retentionSeconds)
            .withGrace(Duration.ofSeconds(graceSeconds));
  }

  /** The longest stall that is a hiccup. It is also the pause between two renewals. */
  long line() {
    return Math.min(retention, type.grace().toMillis()) / 4;
  }

  void start(SimulatedWriter writer) {
    for (int i = 0; i < workers; i++) {
      resume(writer, "w" + i);
    }
    while (living.size() < 4) {
      hire(writer);
    }
    time.repeat(
        () -> random.nextLong(15_000),
        () -> {
          if (living.remove(type.key("w" + random.nextInt(workers))) && random.nextInt(4) > 0) {
            hire(writer);
          }
        });
  }

  /** For a term in which no write fails. These workers never die. */
  void startOnSharedThreads(SimulatedWriter writer) {
    freeThreads = random.nextInt(1, 9);
    for (int i = random.nextInt(5, 21); i > 0; i--) {
      List<String> leases = new ArrayList<>();
      for (int n = random.nextInt(1, 5); n > 0; n--) {
        String id = "shared" + i + "-" + n;
        living.add(type.key(id));
        retentions.put(type.key(id), retention);
        leases.add(id);
      }
      time.after(random.nextLong(line()), () -> renewInTurn(writer, leases, 0));
    }
  }

  private void renewInTurn(SimulatedWriter writer, List<String> leases, int index) {
    int next = (index + 1) % leases.size();
    Runnable answered =
        () -> {
          freeThreads++;
          serveNext();
          time.after(next == 0 ? line() : 0, () -> renewInTurn(writer, leases, next));
        };
    requests.add(() -> writer.submitIfRoom(stamp(leases.get(index))).thenRun(answered));
    serveNext();
  }

  private void serveNext() {
    if (freeThreads > 0 && !requests.isEmpty()) {
      freeThreads--;
      requests.remove().run();
    }
  }

  void addDead(SimulatedWriter writer, int count) {
    for (int i = 0; i < count; i++) {
      retentions.put(type.key("dead" + i), retention);
      writer.submit(stamp("dead" + i));
    }
  }

  /** Now and then, a worker takes a lease and dies at once. */
  void keepDying(SimulatedWriter writer) {
    time.repeat(
        () -> random.nextLong(15_000),
        () -> {
          String id = "died" + time.now();
          retentions.put(type.key(id), retention);
          writer.submit(stamp(id));
        });
  }

  DraftOperation<Boolean> ofALivingWorker(String id) {
    living.add(type.key(id));
    retentions.put(type.key(id), retention);
    return stamp(id);
  }

  private DraftOperation<Boolean> stamp(String id) {
    return edit -> {
      edit.put(type, new Stamped(id, edit.now()));
      return true;
    };
  }

  private void hire(SimulatedWriter writer) {
    String id = "w" + workers++;
    living.add(type.key(id));
    retentions.put(type.key(id), retention);
    resume(writer, id);
  }

  private void resume(SimulatedWriter writer, String id) {
    time.after(random.nextLong(line()), () -> renew(writer, id));
  }

  /** A request that a pause of the leader has delayed is given up, and repeated later. */
  private void renew(SimulatedWriter writer, String id) {
    if (!living.contains(type.key(id))) {
      return;
    }
    if (time.isLate()) {
      resume(writer, id);
      return;
    }
    writer
        .submitIfRoom(stamp(id))
        .whenComplete(
            (outcome, failure) ->
                time.after(
                    failure == null ? line() : random.nextLong(20, 100), () -> renew(writer, id)));
  }
}

package io.registrar.shedlock;

import io.registrar.Refusal;
import io.registrar.Registrar;
import io.registrar.RegistrarException;
import io.registrar.leader.LeaderElector;
import io.registrar.leader.RegistryCopy;
import io.registrar.record.Registry;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One check of all locks. A standby only begins to count new ones down, so that a failover does not
 * prolong them. The leader also removes those that are over, and stores what is left of the others,
 * so that no series of restarts holds one for ever.
 */
final class LockUpkeep implements Runnable {
  private static final Logger LOG = LoggerFactory.getLogger(RegistrarLockProvider.class);
  private static final long MOST_UNSAVED_MILLIS = 60_000;

  /** Within every storage's limit for an operation, even with the longest ids. */
  private static final int AT_ONCE = 100;

  private static final long REMINDER_NANOS = TimeUnit.MINUTES.toNanos(10);

  private final Map<String, Long> warnedAt = new HashMap<>();
  private final LeaderElector elector;
  private final LockCountdown countdown;
  private final LockDesk desk;

  LockUpkeep(LeaderElector elector, LockCountdown countdown, LockDesk desk) {
    this.desk = desk;
    this.elector = elector;
    this.countdown = countdown;
  }

  @Override
  public void run() {
    long began = countdown.now();
    Optional<Registrar> registrar = elector.registrar();
    desk.firstElection.check();
    desk.runs.endBy(began);
    desk.runs.holdIn(registrar);
    Optional<Registry> registry =
        registrar.map(Registrar::registry).or(() -> elector.lastCopy().map(RegistryCopy::registry));
    if (registry.isPresent()) {
      List<String> due = count(registry.get());
      countdown.forgetUnusedAt(began);
      registrar.ifPresent(leading -> settle(leading, due));
      desk.missed.makeUp(registry.get(), registrar);
    }
  }

  /** Returns the ids of the locks whose records should change. */
  private List<String> count(Registry registry) {
    // A young process may be one of many that die young, so it saves early.
    long worthSaving =
        Math.min(MOST_UNSAVED_MILLIS, TimeUnit.NANOSECONDS.toMillis(countdown.now()) / 2 + 1);
    List<String> due = new ArrayList<>();
    // One by one, so that a record that cannot be read holds up no other.
    for (var stored : registry.records().stored(StoredLock.TYPE.kind()).toList()) {
      String id = stored.key().id();
      try {
        StoredLock lock = registry.get(StoredLock.TYPE, id).orElseThrow();
        if (lock.began() != null) {
          continue; // a mark
        }
        long left = countdown.millisLeft(lock);
        if (left == 0 || lock.millisLeft() - left >= worthSaving) {
          due.add(id);
        }
      } catch (IllegalArgumentException e) {
        warnOfUnreadable(id, e);
      }
    }
    return due;
  }

  private void warnOfUnreadable(String id, Exception why) {
    long now = countdown.now();
    warnedAt.values().removeIf(at -> now - at >= REMINDER_NANOS);
    if (warnedAt.putIfAbsent(id, now) == null) {
      LOG.warn("the lock '{}' is held until its record is repaired: {}", id, why.toString());
    }
  }

  private void settle(Registrar registrar, List<String> ids) {
    LockOperations operations = new LockOperations(countdown);
    try {
      for (int from = 0; from < ids.size(); from += AT_ONCE) {
        List<String> some = ids.subList(from, Math.min(ids.size(), from + AT_ONCE));
        registrar.applyAndWait(operations.settle(some)).result();
      }
    } catch (RegistrarException | Refusal e) {
      LOG.debug("cannot store what is left of the locks; the next check tries again", e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}

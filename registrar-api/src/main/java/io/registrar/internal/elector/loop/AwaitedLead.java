package io.registrar.internal.elector.loop;

import io.registrar.Registrar;
import io.registrar.internal.elector.standing.Standing;
import io.registrar.internal.elector.standing.Standing.Phase;
import io.registrar.internal.elector.standing.Trouble;
import io.registrar.internal.elector.storage.OpenStorage;
import io.registrar.internal.registrar.header.StoredRegistry;
import io.registrar.leader.LeaderElector;
import io.registrar.leader.LeaderHealth;
import io.registrar.spi.DurationText;
import io.registrar.spi.StorageException;
import io.registrar.spi.UnavailableException;
import io.registrar.spi.support.Deadline;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeoutException;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One call of {@link LeaderElector#awaitLead}. */
final class AwaitedLead {
  private static final Logger LOG = LoggerFactory.getLogger(AwaitedLead.class);
  private static final Duration HEAD_WITHIN = Duration.ofSeconds(5);

  private AwaitedLead() {}

  static Registrar within(Duration timeout, ElectorLoop loop)
      throws UnavailableException, InterruptedException {
    ElectorState state = loop.state;
    if (state.neverLeads) {
      throw new UnavailableException("this master never leads; send writes to the leader");
    }
    Deadline deadline = Deadline.after(timeout);
    // If the elector will end on an unreadable record, wait for that end, which has the cause.
    boolean givesUp =
        state.standing().rules().awaitsRepair() || state.standing().unreadable().isPresent();
    long repairedBy = -1;
    do {
      long since = repairedBy;
      Predicate<Standing> unreadable =
          it -> givesUp && it.unreadable().filter(found -> found.version() >= since).isPresent();
      Standing now =
          state.standingCell.await(
              unreadable.or(it -> it.phase() == Phase.LEADING || it.phase() == Phase.ENDED),
              deadline);
      Optional<Registrar> leads = loop.registrar();
      if (leads.isPresent()) {
        return leads.get();
      } else if (now.phase() == Phase.ENDED || (unreadable.test(now) && since >= 0)) {
        Trouble why = now.trouble().orElseThrow();
        throw new UnavailableException(
            "this master cannot lead: " + why.words(),
            now.phase() == Phase.ENDED ? why.cause() : null);
      } else if (unreadable.test(now)) {
        repairedBy = storedVersion(state.storage.open(), deadline);
      }
    } while (!deadline.hasPassed());
    LeaderHealth now = state.monitor.health();
    String why = now.isInOrder() ? "it stands by, as when another leads" : now.explanation();
    throw new UnavailableException(
        "this master does not lead after " + DurationText.format(timeout) + ": " + why,
        new TimeoutException());
  }

  /**
   * Returns the storage's latest version, or 0 if it is unknown. A record that was unreadable at an
   * earlier version may have been repaired since.
   */
  private static long storedVersion(Optional<OpenStorage> open, Deadline deadline) {
    try {
      Duration limit = deadline.atMost(HEAD_WITHIN).left().plusMillis(1);
      return open.isEmpty() ? 0 : StoredRegistry.head(open.get().storage(), limit).version();
    } catch (StorageException e) {
      LOG.debug("cannot tell whether the record has been repaired", e);
      return 0;
    }
  }
}

package io.registrar.admin.internal.watch;

import io.registrar.Registrar;
import io.registrar.RegistrarException;
import io.registrar.admin.internal.watch.WatchFeed.Latest;
import io.registrar.leader.LeaderElector;
import io.registrar.leader.internal.ElectorView;
import java.time.Duration;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A client's position from which its stream cannot resume.
 *
 * @param askedAt when the client came, by {@link System#nanoTime}
 */
record LostPosition(String registry, long version, long askedAt) {
  private static final Logger LOG = LoggerFactory.getLogger(LostPosition.class);
  private static final Duration CONFIRM_TIMEOUT = Duration.ofSeconds(2);

  /** Whether commits that the client has seen are gone, and not merely unknown to this master. */
  boolean wasUndone(LeaderElector elector, Latest now) throws InterruptedException {
    if (ElectorView.of(elector)
        .copy()
        .last()
        .filter(it -> it.lineage().undoes(registry, version))
        .isPresent()) {
      return true;
    }
    long here = now.registry().version();
    return registry.equals(now.id())
        && (version == here || (version > here && isBeyondStorage(elector)));
  }

  /** Only a copy that was current after the client came proves this. */
  private boolean isBeyondStorage(LeaderElector elector) throws InterruptedException {
    Optional<Registrar> leads = elector.registrar();
    if (leads.isPresent()) {
      return stillLeads(leads.get()) && leads.get().registry().version() < version;
    }
    Duration waited = Duration.ofNanos(System.nanoTime() - askedAt);
    return elector
        .lastCopy()
        .filter(copy -> copy.age().compareTo(waited) < 0 && copy.registry().version() < version)
        .isPresent();
  }

  private static boolean stillLeads(Registrar registrar) throws InterruptedException {
    try {
      registrar.confirmLeadership(CONFIRM_TIMEOUT);
      return true;
    } catch (RegistrarException e) {
      LOG.debug("another master may lead, and be ahead of this one", e);
      return false;
    }
  }
}

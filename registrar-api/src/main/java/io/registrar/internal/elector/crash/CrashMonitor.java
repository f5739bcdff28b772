package io.registrar.internal.elector.crash;

import io.registrar.internal.base.message.DeduplicatedWarning;
import io.registrar.internal.elector.crash.Suspicion.Finding;
import io.registrar.internal.elector.crash.Suspicion.Plain;
import io.registrar.internal.elector.crash.Suspicion.Reached;
import io.registrar.internal.elector.crash.Suspicion.Step;
import io.registrar.spi.Election;
import io.registrar.spi.StorageException;
import io.registrar.spi.support.Deadline;
import io.registrar.spi.support.Uninterruptibly;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A standby's thread: it takes the steps that its {@link Suspicion} asks for, until stopped. */
final class CrashMonitor implements Runnable {
  private static final Logger LOG = LoggerFactory.getLogger(CrashMonitor.class);
  private static final Duration POLL = Duration.ofMillis(100);
  private static final Duration SEEK_AGAIN = Duration.ofSeconds(1);
  private static final Duration WARN_AFTER = Duration.ofSeconds(5);

  /** A dying process may close its connections before its port, which then accepts and resets. */
  private static final Duration FIRST_REDIAL = Duration.ofMillis(2);

  /** Firewalls drop idle connections, some after four minutes, which would hide a crash. */
  private static final Duration REPLACE_AFTER = Duration.ofMinutes(3);

  private final Supplier<Optional<PortRecord>> published;
  private final Supplier<Optional<Election>> election;
  private final CountDownLatch stopped = new CountDownLatch(1);

  // Confined to the thread.
  private final PortConnection connection = new PortConnection();
  private final DeduplicatedWarning warning = new DeduplicatedWarning(LOG);
  private Suspicion suspicion = Suspicion.NONE;

  /** The leader's record as last read; empty if there is none, or it is this master's. */
  private Optional<PortRecord> target = Optional.empty();

  /** When to dial next: to seek the leader, or to replace the connection that is held. */
  private Deadline nextDial = Deadline.after(Duration.ZERO);

  /** Until this moment, a failure to reach the leader is not logged. */
  private Deadline quiet = Deadline.after(WARN_AFTER);

  /**
   * @param published the record of the leader, if that is another master; does not block
   * @param election that of the storage which is open now
   */
  CrashMonitor(Supplier<Optional<PortRecord>> published, Supplier<Optional<Election>> election) {
    this.published = published;
    this.election = election;
  }

  /** Does not wait for the thread. */
  void stop() {
    stopped.countDown();
  }

  @Override
  public void run() {
    try (connection) {
      while (stopped.getCount() > 0) {
        try {
          note(step());
        } catch (RuntimeException | Error e) {
          suspicion = Suspicion.NONE; // first: with a full heap, the next steps may fail too
          connection.close();
          warning.warn("crash detection has failed, and begins again", e);
          pause(SEEK_AGAIN);
        }
      }
    }
  }

  private Finding step() {
    return switch (suspicion.step()) {
      case SEEK -> followsAnother() ? Plain.DONE : seek();
      case HOLD -> followsAnother() ? Plain.DONE : hold();
      case REDIAL -> redial();
      case DEPOSE -> depose(suspicion.leader().orElseThrow());
    };
  }

  private void note(Finding finding) {
    Suspicion before = suspicion;
    suspicion = before.after(finding, System.nanoTime());
    if (finding instanceof Reached reached && !before.leader().equals(suspicion.leader())) {
      LOG.info("watching the leader at {} for a crash", HostAndPort.of(reached.address()));
      warning.reset();
    }
    if (before.step() != Step.SEEK && suspicion.step() == Step.SEEK) {
      nextDial = Deadline.after(Duration.ZERO);
      quiet = Deadline.after(WARN_AFTER);
    }
    if (finding == Plain.RENEWED && suspicion.step() == Step.SEEK) {
      LOG.warn(
          "the leader lives, although {} refuses connections; make the firewall or proxy between"
              + " the masters pass them, or turn crash detection off",
          HostAndPort.of(before.leader().orElseThrow().address()));
    }
  }

  private boolean followsAnother() {
    Optional<PortRecord> now = published.get();
    if (now.equals(target)) {
      return false;
    }
    target = now;
    connection.close();
    nextDial = Deadline.after(Duration.ZERO);
    quiet = Deadline.after(WARN_AFTER);
    return true;
  }

  private Finding seek() {
    if (target.isEmpty() || !nextDial.hasPassed()) {
      pause(POLL);
      return Plain.INCONCLUSIVE;
    }
    if (!isElectedHere(target.get().master())) {
      nextDial = Deadline.after(SEEK_AGAIN);
      quiet = Deadline.after(WARN_AFTER);
      return Plain.INCONCLUSIVE;
    }
    Finding found = Plain.INCONCLUSIVE;
    String failure;
    try {
      found =
          connection.dial(
              HostAndPort.parse(target.get().address()).lookUp(), target.get().master());
      failure = connection.lastFailure();
    } catch (UnknownHostException | IllegalArgumentException e) {
      failure = e.toString();
    }
    nextDial = Deadline.after(found instanceof Reached ? REPLACE_AFTER : SEEK_AGAIN);
    if (!(found instanceof Reached) && quiet.hasPassed()) {
      warning.warn(
          "crash detection cannot reach the leader, so a failover would wait for the lease; check"
              + " that this master can connect to "
              + target.get().address(),
          failure);
    }
    return found;
  }

  /**
   * Asks the election, because a moved or restored registry names the leader of its source until a
   * master has led it here.
   */
  private boolean isElectedHere(String master) {
    Optional<Election> open = election.get();
    try {
      return open.isPresent()
          && open.get()
              .leader(Suspicion.ATTEMPT_TIMEOUT)
              .filter(it -> it.id().equals(master))
              .isPresent();
    } catch (StorageException e) { // the campaign already logs a warning
      LOG.debug("cannot determine whose port to watch", e);
      return false;
    }
  }

  private Finding hold() {
    if (nextDial.hasPassed()) {
      nextDial = Deadline.after(REPLACE_AFTER);
      return dialSameAddress();
    }
    return connection.awaitEnd(POLL) ? Plain.LOST : Plain.INCONCLUSIVE;
  }

  /** Backs off exponentially: each pause lasts as long as the connection has been lost. */
  private Finding redial() {
    Duration since = Duration.ofNanos(System.nanoTime() - suspicion.lostAt());
    pause(since.compareTo(POLL) < 0 ? since.plus(FIRST_REDIAL) : POLL);
    return dialSameAddress();
  }

  private Finding dialSameAddress() {
    return connection.dial(
        suspicion.leader().orElseThrow().address(), target.orElseThrow().master());
  }

  private Finding depose(Reached leader) {
    Optional<Election> open = election.get();
    HostAndPort address = HostAndPort.of(leader.address());
    try {
      if (open.isPresent()) {
        if (!open.get().depose(leader.identity(), Renewals.NOTICE, Suspicion.ATTEMPT_TIMEOUT)) {
          return Plain.RENEWED;
        }
        LOG.info("the leader's port at {} has closed, and its leadership is over", address);
      }
    } catch (StorageException e) {
      LOG.warn(
          "the leader's port at {} has closed, but its lease is left to expire: {}",
          address,
          e.getMessage());
    }
    return Plain.DONE;
  }

  private void pause(Duration length) {
    Uninterruptibly.await(Deadline.after(length), stopped::await);
  }
}

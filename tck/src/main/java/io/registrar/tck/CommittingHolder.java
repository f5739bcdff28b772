package io.registrar.tck;

import io.registrar.spi.CommitUnknownException;
import io.registrar.spi.FencedException;
import io.registrar.spi.StorageException;
import io.registrar.spi.StorageSession;
import io.registrar.spi.UnavailableException;
import io.registrar.tck.fault.Deadline;
import java.time.Duration;
import java.util.concurrent.Callable;

/** A session holder that commits continuously until it is fenced. */
final class CommittingHolder implements Callable<Void> {
  private static final int STEADY = 3;
  private static final Duration BEGIN = Duration.ofSeconds(20);

  private final SteadySession session;
  private final Markers markers;
  private final int before;
  private volatile int acknowledged;
  private volatile boolean overtaken;
  private volatile boolean inDoubt;

  /** Creates a holder whose first batch follows batch {@code before}. */
  CommittingHolder(SteadySession session, Markers markers, int before) {
    this.session = session;
    this.markers = markers;
    this.before = before;
    this.acknowledged = before;
  }

  /** The last batch that was acknowledged. */
  int acknowledged() {
    return acknowledged;
  }

  /** Waits until some batches have been acknowledged. */
  void awaitCommits() {
    Deadline.after(BEGIN).await(STEADY + " commits", () -> acknowledged >= before + STEADY);
  }

  /** From now on, no commit that begins may succeed: a later acquire has returned. */
  void overtake() {
    overtaken = true;
  }

  /** Whether the batch after the last acknowledged one may have taken effect. */
  boolean inDoubt() {
    return inDoubt;
  }

  @Override
  public Void call() throws StorageException {
    for (int i = 0; i < STEADY; i++) {
      commitNext(session);
    }
    // A takeover may happen from here on; reacquiring would fence the new session.
    StorageSession bare = session.bare();
    try {
      while (true) {
        commitBeside(bare);
      }
    } catch (FencedException fenced) {
      return null;
    } catch (CommitUnknownException e) {
      inDoubt = true;
      return null;
    }
  }

  private void commitBeside(StorageSession bare) throws StorageException {
    boolean late = overtaken;
    try {
      commitNext(bare);
    } catch (UnavailableException withoutEffect) {
      return;
    }
    if (late) {
      throw new AssertionError("batch " + acknowledged + " was begun and acknowledged too late");
    }
  }

  private void commitNext(StorageSession by) throws StorageException {
    int n = acknowledged + 1;
    RegistryUnderTest.commit(by, markers.batch(n));
    acknowledged = n;
  }
}

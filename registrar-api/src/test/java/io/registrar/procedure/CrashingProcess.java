package io.registrar.procedure;

import io.registrar.ClaimingStorage;
import io.registrar.procedure.Step.Fault;
import io.registrar.spi.Batch;
import io.registrar.spi.Capability;
import io.registrar.spi.CommitUnknownException;
import io.registrar.spi.Floor;
import io.registrar.spi.Snapshot;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageException;
import io.registrar.spi.StorageSession;
import io.registrar.spi.UnavailableException;
import io.registrar.testing.ForwardingSession;
import java.time.Duration;
import java.util.List;

/** A master or a command, whose storage calls are counted until its step's fault strikes. */
final class CrashingProcess {
  private final Ledger ledger;
  private final List<LateCommit> delayed;
  private Fault fault = Fault.NONE;
  private int left;
  private Runnable overtake = () -> {};
  private volatile boolean dead;

  /** A commit that is still on its way. */
  interface LateCommit {
    void land() throws StorageException;
  }

  CrashingProcess(Ledger ledger, List<LateCommit> delayed) {
    this.ledger = ledger;
    this.delayed = delayed;
  }

  CrashingProcess taking(Step step, Runnable other) {
    fault = step.fault();
    left = step.at();
    overtake = other;
    return this;
  }

  boolean isDead() {
    return dead;
  }

  private boolean strikes(Fault kind) {
    return fault == kind && left-- == 0;
  }

  private void beforeCall() throws UnavailableException {
    dead |= strikes(Fault.KILLED);
    if (dead) {
      throw new UnavailableException("killed");
    } else if (strikes(Fault.OVERTAKEN)) {
      overtake.run();
    }
  }

  Storage open(Place place) {
    return new ClaimingStorage(place.engine(), Capability.DURABLE, Capability.SHARED) {

      @Override
      public Snapshot read(Duration timeout) throws StorageException {
        beforeCall();
        return super.read(timeout);
      }

      @Override
      public StorageSession acquire(String owner, Floor floor, Duration timeout)
          throws StorageException {
        beforeCall();
        return session(place, super.acquire(owner, floor, timeout));
      }
    };
  }

  private StorageSession session(Place place, StorageSession real) {
    return new ForwardingSession(real) {
      @Override
      public long commit(Batch batch, Duration timeout) throws StorageException {
        beforeCall();
        if (strikes(Fault.DELAYED_COMMIT)) {
          delayed.add(() -> ledger.committed(place, real.commit(batch, timeout)));
        } else {
          long version = ledger.committed(place, real.commit(batch, timeout));
          if (!strikes(Fault.KILLED_AFTER_COMMIT)) {
            return version;
          }
        }
        dead = true;
        throw new CommitUnknownException("killed");
      }

      @Override
      public void confirm(Duration timeout) throws StorageException {
        beforeCall();
        real.confirm(timeout);
      }

      @Override
      public void close() {
        if (!dead) {
          real.close();
        }
      }
    };
  }
}

package io.registrar.leader;

import io.registrar.memory.SharedMemory;
import io.registrar.spi.Candidate;
import io.registrar.spi.Election;
import io.registrar.spi.Leadership;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageException;
import io.registrar.testing.ForwardingStorage;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;

/** A storage whose lease can report expiry when polled, without waking threads that wait on it. */
public final class LapsingLeases implements StorageSource {
  public final AtomicInteger campaigns = new AtomicInteger();
  volatile boolean lapsed;
  private final SharedMemory memory;

  public LapsingLeases(SharedMemory memory) {
    this.memory = memory;
  }

  @Override
  public Storage open() throws StorageException {
    Storage storage = memory.open();
    Election election = storage.election();
    return new ForwardingStorage(storage) {
      @Override
      public Election election() {
        return new Election() {
          @Override
          public Optional<Leadership> campaign(Candidate candidate, Duration timeout)
              throws StorageException {
            campaigns.incrementAndGet();
            return election.campaign(candidate, timeout).map(LapsingLeases.this::lapsing);
          }

          @Override
          public Optional<Candidate> leader(Duration timeout) throws StorageException {
            return election.leader(timeout);
          }
        };
      }
    };
  }

  private Leadership lapsing(Leadership won) {
    return new Leadership() {
      @Override
      public boolean awaitEnd(Duration timeout) throws InterruptedException {
        return (timeout.isZero() && lapsed) || won.awaitEnd(timeout);
      }

      @Override
      public void resign() {
        won.resign();
      }
    };
  }
}

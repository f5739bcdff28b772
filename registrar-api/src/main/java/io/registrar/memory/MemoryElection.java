package io.registrar.memory;

import io.registrar.spi.Candidate;
import io.registrar.spi.Leadership;
import io.registrar.spi.UnavailableException;
import java.time.Duration;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** An election in memory, whose lease lasts until it is released or revoked. Thread-safe. */
final class MemoryElection {
  private @Nullable Lease held;
  private final Set<String> deposed = new HashSet<>();

  /**
   * Waits for the lease and takes it; empty on timeout.
   *
   * @param over whether to stop waiting; code that makes it true must call {@link #wake}
   */
  synchronized Optional<Leadership> campaign(
      Candidate candidate, Duration timeout, BooleanSupplier over) throws UnavailableException {
    long end = System.nanoTime() + timeout.toNanos();
    try {
      while (held != null || deposed.contains(candidate.id())) {
        long millis = TimeUnit.NANOSECONDS.toMillis(end - System.nanoTime());
        if (millis <= 0 || over.getAsBoolean()) {
          return Optional.empty();
        }
        wait(millis);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new UnavailableException("interrupted while waiting for the lease", e);
    }
    held = new Lease(candidate);
    return Optional.of(held);
  }

  synchronized Optional<Candidate> leader() {
    return Optional.ofNullable(held).map(lease -> lease.candidate);
  }

  synchronized void depose() {
    Lease last = held;
    if (last != null) {
      deposed.add(last.candidate.id());
      end(last);
    }
  }

  synchronized void expire() {
    Lease last = held;
    if (last != null) {
      end(last);
    }
  }

  synchronized void wake() {
    notifyAll();
  }

  private synchronized void end(Lease lease) {
    lease.end.countDown();
    if (held == lease) {
      held = null;
    }
    notifyAll();
  }

  private final class Lease implements Leadership {
    private final Candidate candidate;
    private final CountDownLatch end = new CountDownLatch(1);

    Lease(Candidate candidate) {
      this.candidate = candidate;
    }

    @Override
    public boolean awaitEnd(Duration timeout) throws InterruptedException {
      return end.await(timeout.toNanos(), TimeUnit.NANOSECONDS);
    }

    @Override
    public void resign() {
      synchronized (MemoryElection.this) {
        deposed.remove(candidate.id());
        end(this);
      }
    }
  }
}

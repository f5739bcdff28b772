package io.registrar.tck;

import io.registrar.spi.Storage;
import io.registrar.spi.StorageException;
import io.registrar.spi.StorageProvider;
import io.registrar.spi.StorageSettings;
import io.registrar.spi.UnavailableException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Cuts calls of {@code open} short, by an interrupt or a timeout, and requires that the next call
 * succeeds (rule 6.4). Timing decides only which step of the call is hit: a correct storage passes
 * at every moment, also if it ignores the interrupt.
 */
final class AbandonedOpens {
  /** The multiples of this number, modulo one, cover a range evenly however few are taken. */
  private static final double GOLDEN_RATIO = 0.618034;

  /** How long the latest undisturbed open took. */
  private long openNanos;

  /** Abandons one open and opens again. Round 0 is interrupted before the call begins. */
  void round(int number, StorageTarget target) {
    Duration moment = Duration.ofNanos((long) (openNanos * (number * GOLDEN_RATIO % 1)));
    boolean timesOut = number % 4 == 1;
    String abandoned =
        "an open "
            + (timesOut ? "with a timeout of " : "that was interrupted after ")
            + moment.toNanos() / 1000
            + " microseconds";
    try {
      (timesOut ? open(target, moment.plusNanos(1)) : openInterrupted(target, moment))
          .ifPresent(Storage::close);
    } catch (StorageException | RuntimeException e) {
      throw new AssertionError(abandoned + " must succeed or be unavailable, but threw " + e, e);
    }
    long began = System.nanoTime();
    try (Storage next = target.openSteadily()) {
      openNanos = System.nanoTime() - began;
      Survivor.of(next).mustWorkAfter("an open was abandoned");
    } catch (StorageException | RuntimeException | AssertionError e) {
      throw new AssertionError("after " + abandoned + ", the next one failed: " + e, e);
    }
  }

  private static Optional<Storage> openInterrupted(StorageTarget target, Duration moment)
      throws StorageException {
    CompletableFuture<Void> sent =
        CompletableFuture.runAsync(
            Thread.currentThread()::interrupt,
            moment.isZero()
                ? Runnable::run
                : CompletableFuture.delayedExecutor(
                    moment.toNanos(), TimeUnit.NANOSECONDS, Runnable::run));
    try {
      return open(target, RegistryUnderTest.timeout());
    } finally {
      // The interrupt may come after the call has returned, and must not hit the next one.
      sent.join();
      Thread.interrupted();
    }
  }

  static Optional<Storage> open(StorageTarget target, Duration timeout) throws StorageException {
    StorageProvider provider = target.newProvider();
    StorageSettings settings =
        StorageSettings.read(provider, target.registry(), target.workDirectory(), target.options());
    try {
      return Optional.of(provider.open(settings, timeout));
    } catch (UnavailableException allowed) {
      return Optional.empty();
    }
  }
}

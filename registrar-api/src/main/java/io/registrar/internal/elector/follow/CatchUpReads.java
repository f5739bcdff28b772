package io.registrar.internal.elector.follow;

import io.registrar.RegistryState;
import io.registrar.internal.base.thread.Daemons;
import io.registrar.internal.registrar.header.RegistryHeader;
import io.registrar.internal.registrar.header.StoredRegistry;
import io.registrar.internal.registrar.watch.LatestRegistry;
import io.registrar.record.Registry;
import io.registrar.spi.HeadLookup;
import io.registrar.spi.IncompatibleException;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageException;
import io.registrar.spi.UnavailableException;
import io.registrar.spi.support.Deadline;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.function.BooleanSupplier;

/**
 * Reads that include every commit acknowledged before they began, on a master that does not lead.
 * Each asks the storage for its head, and waits until the copy has reached it. Thread-safe.
 */
final class CatchUpReads {
  /** Longer than a feed takes, and than a master takes from its term to following. */
  private static final Duration CATCHES_UP_WITHIN = Duration.ofSeconds(2);

  /** One question on a silent link must not hold up all readers for as long as its asker waits. */
  private static final Duration HEAD_WITHIN = Duration.ofSeconds(5);

  private final Storage storage;
  private final LatestRegistry latest;
  private final BooleanSupplier catchesUp;
  private final Callable<Registry> verifiedRead;
  private final CoalescedCall<Seen> head = new CoalescedCall<>(this::askForHead);
  private final CoalescedCall<Registry> reading = new CoalescedCall<>(this::readInBackground);
  private volatile CompletableFuture<?> lastRead = CompletableFuture.completedFuture(null);

  /**
   * @param continuesCopy false if the registry has left, or has gone another way than the copy
   */
  private record Seen(long version, boolean continuesCopy) {}

  /**
   * @param catchesUp whether the copy catches up by itself
   * @param verifiedRead checks the registry as recovery does, and may read it whole
   */
  CatchUpReads(
      Storage storage,
      LatestRegistry latest,
      BooleanSupplier catchesUp,
      Callable<Registry> verifiedRead) {
    this.storage = storage;
    this.latest = latest;
    this.catchesUp = catchesUp;
    this.verifiedRead = verifiedRead;
  }

  Registry read(Deadline deadline) throws StorageException, InterruptedException {
    Seen seen = head.answer(deadline);
    if (seen.continuesCopy()) {
      Duration catchUp = catchesUp.getAsBoolean() ? CATCHES_UP_WITHIN : Duration.ZERO;
      Duration wait = Duration.ofNanos(Math.min(catchUp.toNanos(), deadline.leftNanos() / 2));
      Optional<Registry> copy = latest.awaitVersion(seen.version(), wait);
      if (copy.isPresent()) {
        return copy.get();
      }
    }
    return reading.answer(deadline);
  }

  private Seen askForHead(Deadline deadline) throws StorageException {
    LatestRegistry.State known = latest.mark().known();
    Deadline limit = storage.headLookup().isPresent() ? deadline.atMost(HEAD_WITHIN) : deadline;
    HeadLookup.Head now =
        StoredRegistry.head(storage, Duration.ofNanos(Math.max(1_000_000, limit.leftNanos())));
    return new Seen(
        now.version(), known != null && !now.header().isEmpty() && continues(now, known));
  }

  private static boolean continues(HeadLookup.Head head, LatestRegistry.State known)
      throws IncompatibleException {
    RegistryHeader header = RegistryHeader.of(head.header());
    Registry copy = known.stored();
    return header.state() == RegistryState.ACTIVE
        && header.registry().equals(known.lineage().registry())
        && (head.version() > copy.version()
            || (head.version() == copy.version() && header.describes(copy.records())));
  }

  /** A whole read may outlast its callers, but two never run side by side. */
  private Registry readInBackground(Deadline deadline)
      throws UnavailableException, InterruptedException {
    CoalescedCall.await(lastRead, deadline);
    CompletableFuture<?> over = new CompletableFuture<>();
    FutureTask<Registry> read = new FutureTask<>(verifiedRead);
    Daemons.start(
        "registrar-refresh",
        () -> {
          read.run();
          over.complete(null);
        });
    lastRead = over;
    return CoalescedCall.await(read, deadline);
  }
}

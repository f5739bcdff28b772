package io.registrar.admin.internal.state;

import io.registrar.internal.elector.follow.CachedValue;
import io.registrar.internal.elector.view.ElectorView;
import io.registrar.record.Records;
import io.registrar.spi.Candidate;
import io.registrar.spi.Snapshot;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageException;
import io.registrar.spi.UnavailableException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The leader's {@link AdminAddress} as the storage has it, for a standby that an unreadable record
 * keeps from having a current copy. Thread-safe.
 */
final class StoredAddress {
  private static final Duration WAIT = Duration.ofSeconds(2);
  private static final Duration READ_WITHIN = Duration.ofSeconds(30);

  // A storage has no read of one record, so finding it may take a pass over all of them.
  private static final Duration MISSING_FOR = Duration.ofSeconds(5);
  private static final Duration FOUND_FOR = Duration.ofMinutes(1);

  private final ElectorView view;
  private final CachedValue<Found> reads = new CachedValue<>(this::read, MISSING_FOR);
  private volatile Found last = new Found(Records.EMPTY, System.nanoTime());

  private record Found(Records records, long at) {}

  private StoredAddress(ElectorView view) {
    this.view = view;
  }

  static StoredAddress of(ElectorView view) {
    return view.shared(StoredAddress.class, () -> new StoredAddress(view));
  }

  /** Waits only briefly, since status must not hang; a slow read serves a later call. */
  Optional<String> find(Candidate leader) {
    Found known = last;
    if (AdminAddress.of(leader, known.records()).isEmpty()
        || System.nanoTime() - known.at() > FOUND_FOR.toNanos()) {
      reads.refreshInBackground(WAIT);
    }
    return AdminAddress.of(leader, last.records());
  }

  private Found read() throws StorageException {
    Storage storage =
        view.lastStorage().orElseThrow(() -> new UnavailableException("the storage is not open"));
    try (Snapshot snapshot = storage.read(READ_WITHIN)) {
      var next = snapshot.next();
      while (next.isPresent() && !next.get().key().equals(AdminAddress.KEY)) {
        next = snapshot.next();
      }
      last = new Found(Records.load(next.stream().toList(), List.of()), System.nanoTime());
      return last;
    }
  }
}

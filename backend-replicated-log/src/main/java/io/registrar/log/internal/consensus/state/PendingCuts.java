package io.registrar.log.internal.consensus.state;

import io.registrar.log.internal.consensus.model.Entry;
import io.registrar.log.paxos.Footing;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The cuts that have taken effect, and below which this replica has not truncated yet. Only the
 * oldest and the newest are kept. A cut is offered once every entry through it is synced here.
 */
public final class PendingCuts {
  /**
   * @param learned the count of learned bytes when it was chosen
   */
  private record Cut(Footing footing, long mark, long learned) {}

  private final Journal journal;

  /** Null if no cut is pending. */
  private @Nullable Cut oldest;

  /** The newest cut after {@link #oldest}; null if there is none. */
  private @Nullable Cut newer;

  /**
   * A running count of the entry bytes learned while a cut was pending. Only differences matter.
   */
  private long learned;

  PendingCuts(Journal journal) {
    this.journal = journal;
  }

  void learned(Entry entry) {
    if (oldest != null) {
      learned += entry.content().encodedSize();
    }
  }

  void add(Footing footing) {
    Cut cut = new Cut(footing, journal.mark(), learned);
    if (oldest == null) {
      oldest = cut;
    } else {
      newer = cut;
    }
  }

  /** Forgets this cut, and an older one. */
  void applied(Footing footing) {
    oldest = newer == null || newer.footing.equals(footing) ? null : newer;
    newer = null;
  }

  void clear() {
    oldest = null;
    newer = null;
  }

  public Optional<Footing> oldest() {
    return synced(oldest);
  }

  public Optional<Footing> newer() {
    return synced(newer);
  }

  /** Whether a further cut and at least so many bytes have followed the oldest. */
  public boolean isOldestOverdue(long bytes) {
    return oldest != null && newer != null && learned - oldest.learned >= bytes;
  }

  private Optional<Footing> synced(@Nullable Cut cut) {
    return cut != null && journal.synced(cut.mark) ? Optional.of(cut.footing) : Optional.empty();
  }
}

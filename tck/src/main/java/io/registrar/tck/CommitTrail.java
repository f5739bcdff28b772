package io.registrar.tck;

import io.registrar.spi.Batch;
import io.registrar.spi.Header;
import io.registrar.spi.RecordKey;
import io.registrar.spi.StoredRecord;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.WeakHashMap;
import org.jspecify.annotations.Nullable;

/**
 * This process's recent commits to a registry and their reported outcomes. Lets a failure name a
 * late, duplicated or unfenced commit as its cause. Such a commit can fail any rule, whose message
 * would otherwise mislead. Thread-safe.
 */
final class CommitTrail {
  /** The debugging hint for a late or duplicated commit, whichever rule failed. */
  static final String LOOK_AT =
      "what becomes of a commit after its answer, or its failure: queues, repetitions, threads that"
          + " write later";

  private static final String UNFENCED = "that commit passed the fence (rule 3.2)";
  private static final String ONE_TOO_MANY =
      "a commit came late, or twice, unless something else uses up versions";

  private static final int KEPT = 40;
  private static final int LARGEST_BYTES = 64 << 10;

  /** A trail lasts while a test holds its target, however many other tests run meanwhile. */
  private static final Map<StorageTarget, CommitTrail> TRAILS = new WeakHashMap<>();

  private final Deque<Told> commits = new ArrayDeque<>();
  private @Nullable String behind;
  private @Nullable String between;
  private @Nullable String unfenced;
  private long epoch;
  private boolean mayJump;
  private boolean othersCommit;

  /**
   * A commit.
   *
   * @param puts empty, like the deletes, if the batch is too large to keep
   * @param version 0 unless it was acknowledged
   * @param end how it ended, for messages
   */
  private record Told(
      Header header, List<StoredRecord> puts, List<RecordKey> deletes, long version, String end) {
    static Told of(Batch batch, long version, String end) {
      return batch.countedBytes() > LARGEST_BYTES
          ? new Told(batch.header(), List.of(), List.of(), version, end)
          : new Told(batch.header(), batch.puts(), batch.deletes(), version, end);
    }

    boolean hasOtherwise(StoredRecord record) {
      return puts.stream().anyMatch(p -> p.key().equals(record.key()) && !p.equals(record));
    }
  }

  /** The trail shared by all instances of a registry in this process. */
  static CommitTrail of(StorageTarget target) {
    synchronized (TRAILS) {
      return TRAILS.computeIfAbsent(target, first -> new CommitTrail());
    }
  }

  /** Records that another process may also commit, with outcomes unknown here. */
  synchronized void othersCommit() {
    othersCommit = true;
  }

  /** Records that a floor may make the next version skip ahead. */
  synchronized void mayJump() {
    mayJump = true;
  }

  /** Where in a backend to look for what {@link #cause} answered. */
  static String lookAt(String cause) {
    return cause.contains(UNFENCED) ? "the epoch's check, even if no record changes" : LOOK_AT;
  }

  /** Records an epoch that an acquire returned, and answers the greatest so far. */
  synchronized long greatestEpoch(long seen) {
    epoch = Math.max(epoch, seen);
    return epoch;
  }

  synchronized void acknowledged(Batch batch, long version, boolean beganFenced) {
    if (beganFenced) {
      unfenced = batch + " began after a later acquire, and was acknowledged: " + UNFENCED;
    }
    long before = latest();
    if (version == before + 2 && before > 0 && !mayJump && !othersCommit && between == null) {
      between =
          "after version "
              + before
              + " the next commit became version "
              + version
              + ", and nobody had committed in between: "
              + ONE_TOO_MANY;
    }
    mayJump = false;
    keep(Told.of(batch, version, "became version " + version));
  }

  synchronized void failed(Batch batch, Exception failure) {
    mayJump = true;
    keep(Told.of(batch, 0, "had failed as " + failure.getClass().getSimpleName()));
  }

  private void keep(Told told) {
    commits.addLast(told);
    if (commits.size() > KEPT) {
      commits.removeFirst();
    }
  }

  /** The last version that was acknowledged, 0 if none is known. */
  synchronized long latest() {
    return commits.stream().mapToLong(Told::version).max().orElse(0);
  }

  /** Records the version that a read returned, and the one acknowledged before it began. */
  synchronized void shown(long version, long acknowledged) {
    if (version < acknowledged && behind == null) {
      behind =
          "a read showed version "
              + version
              + " after version "
              + acknowledged
              + " had been acknowledged: that commit came late or was lost, or the read is old";
    }
  }

  /**
   * Why a rule may have failed, as far as commits are the cause.
   *
   * @param now what the registry holds after the failure
   */
  synchronized Optional<String> cause(RegistryContents now) {
    List<Told> known = new ArrayList<>(commits);
    Collections.reverse(known); // of commits with the same contents, the newest is the likeliest
    Optional<String> cause =
        known.stream()
            .filter(told -> told.version == now.version())
            .findFirst()
            .flatMap(last -> overwritten(now, last, known));
    return Optional.ofNullable(unfenced)
        .or(() -> cause)
        .or(() -> unknownVersion(now))
        .or(() -> Optional.ofNullable(between))
        .or(() -> Optional.ofNullable(behind));
  }

  private Optional<String> unknownVersion(RegistryContents now) {
    return now.version() > latest() && latest() > 0 && !mayJump && !othersCommit
        ? Optional.of(
            "version "
                + now.version()
                + " is there, and the last one that was acknowledged is "
                + latest()
                + ": "
                + ONE_TOO_MANY)
        : Optional.empty();
  }

  /** Detects whether another commit overwrote what the last one wrote. */
  private static Optional<String> overwritten(RegistryContents now, Told last, List<Told> known) {
    for (Told other : known) {
      if (!now.header().equals(last.header) && now.header().equals(other.header)) {
        return Optional.of(came("the header is", other, last));
      }
      for (StoredRecord put : other.puts) {
        boolean there = put.equals(now.records().get(put.key()));
        if (there && last.hasOtherwise(put)) {
          return Optional.of(came(RegistryContents.shown(put) + " is", other, last));
        } else if (there && last.deletes.contains(put.key())) {
          return Optional.of(
              came(RegistryContents.shown(put) + " is", other, last) + ", unless deletes are lost");
        }
      }
    }
    return Optional.empty();
  }

  private static String came(String what, Told other, Told last) {
    return what
        + " that of a commit which "
        + other.end
        + ", though version "
        + last.version
        + " is there, which has it otherwise: "
        + (other.end.endsWith("FencedException") ? UNFENCED : "that commit came late, or twice");
  }
}

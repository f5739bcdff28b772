package io.registrar.jdbc.internal;

import io.registrar.spi.Batch;
import io.registrar.spi.RecordKey;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;

/**
 * The layout of {@code registrar_journal}: the keys of each commit, in a slot that a later commit
 * overwrites. Larger entries have shorter rings, which bounds the bytes without any bookkeeping.
 *
 * <p>An entry has the marks (hashes) of the headers before and after its commit, and is reached
 * only by walking back from the head. So an entry left by another history is not found.
 *
 * <p>The rings hold 21,056 rows and at most 224 MiB of keys per registry. Standbys reread
 * everything after a commit with over 1 MiB of keys, a restore, or a backlog over 48 MiB. On
 * PostgreSQL, a leader that cannot write the journal warns, commits without it, and retries within
 * a minute.
 */
public final class JournalRing {
  /** For entries of up to 2 KiB, 16 KiB, 128 KiB and 1 MiB. */
  private static final int[] SLOTS = {16_384, 4_096, 512, 64};

  private JournalRing() {}

  /** The keys that a commit's entry names. */
  public static List<RecordKey> keys(Batch batch) {
    List<RecordKey> keys = new ArrayList<>(batch.deletes());
    batch.puts().forEach(put -> keys.add(put.key()));
    return keys;
  }

  /** Empty if the entry is too large to be kept. */
  public static OptionalInt slot(long version, List<RecordKey> keys) {
    long bytes = keys.stream().mapToLong(key -> key.kind().length() + key.idBytes() + 8).sum();
    for (int ring = 0; ring < SLOTS.length; ring++) {
      if (bytes <= 2048 << 3 * ring) {
        return OptionalInt.of(ring * SLOTS[0] + (int) (version % SLOTS[ring]));
      }
    }
    return OptionalInt.empty();
  }
}

package io.registrar.tck.history;

import io.registrar.record.Digest;
import io.registrar.spi.Batch;
import io.registrar.spi.RecordKey;
import io.registrar.spi.Snapshot;
import io.registrar.spi.StorageException;
import io.registrar.spi.StoredRecord;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * What a registry holds at a version, as digests, and the batches that its markers name with the
 * version that each followed.
 */
record State(
    long version,
    long headOp,
    Map<RecordKey, Digest> records,
    Digest digest,
    TreeMap<Integer, Long> markers) {

  private static final KnownDigests DIGESTS = new KnownDigests();

  static State empty() {
    return new State(0, 0, new HashMap<>(), Digest.EMPTY, new TreeMap<>());
  }

  /** Reads a snapshot to its end, and closes it. */
  static State of(Snapshot snapshot) throws StorageException {
    return of(snapshot, snapshot::next);
  }

  /** The same, with another way to ask for each record. */
  static State of(Snapshot snapshot, ObservedRegistry.Attempt<Optional<StoredRecord>> reader)
      throws StorageException {
    try (snapshot) {
      Map<RecordKey, Digest> records = new HashMap<>();
      Digest sum = Digest.EMPTY;
      TreeMap<Integer, Long> markers = new TreeMap<>();
      for (Optional<StoredRecord> next = reader.make(); next.isPresent(); next = reader.make()) {
        StoredRecord record = next.get();
        Digest digest = DIGESTS.of(record.key(), record.value());
        if (records.put(record.key(), digest) != null) {
          throw new Finding("4.3", "a snapshot has " + record.key() + " twice");
        }
        sum = sum.plus(digest);
        if (record.key().kind().equals(NumberedBatch.MARKER)) {
          markers.put(Integer.valueOf(record.key().id()), NumberedBatch.number(record.value()));
        }
      }
      long head = NumberedBatch.number(snapshot.header().bytes());
      return new State(snapshot.version(), head, records, sum, markers);
    }
  }

  Call.Seen seen() {
    return new Call.Seen(version, digest, headOp, Optional.of(new HashMap<>(records)));
  }

  /** The state after a batch; it takes ownership of this state's map. */
  State after(Batch batch, long newVersion) {
    Digest sum = digest;
    for (RecordKey key : batch.deletes()) {
      sum = minus(sum, records.remove(key));
    }
    for (StoredRecord put : batch.puts()) {
      Digest added = Digest.of(put.key(), put.value());
      sum = minus(sum, records.put(put.key(), added)).plus(added);
    }
    long head = NumberedBatch.number(batch.header().bytes());
    return new State(newVersion, head, records, sum, markers);
  }

  State copy() {
    return new State(version, headOp, new HashMap<>(records), digest, new TreeMap<>(markers));
  }

  private static Digest minus(Digest sum, @org.jspecify.annotations.Nullable Digest taken) {
    return taken == null ? sum : sum.minus(taken);
  }
}

package io.registrar.zookeeper.internal.read;

import io.registrar.spi.Batch;
import io.registrar.spi.RecordKey;
import io.registrar.spi.StoredRecord;
import io.registrar.zookeeper.internal.node.NodeName;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/**
 * The keys behind hashed node names. The journal has only names, so the key of a deleted node must
 * be remembered from an earlier read. A feed changes only its own copy.
 */
public final class HashedKeys {
  /** A batch needs a key, but commits may leave no record changed. No record has this one. */
  private static final RecordKey ABSENT = new RecordKey("none", UUID.randomUUID().toString());

  private final Map<String, RecordKey> keys = new HashMap<>();
  private long version;
  private boolean complete;

  public HashedKeys() {}

  /** The keys of a read of all records. */
  public HashedKeys(ConsistentRead.Image all) {
    version = all.at().version();
    all.nodes().forEach((name, found) -> found.ifPresent(record -> remember(name, record)));
  }

  /** For a feed after a version. The copy is complete only if that is the version that was read. */
  HashedKeys copyFor(long after) {
    HashedKeys copy = new HashedKeys();
    copy.keys.putAll(keys);
    copy.complete = after == version || after == 0;
    return copy;
  }

  /** The changed nodes as a batch; empty if the key of a deleted one is unknown. */
  Optional<Batch> batch(ConsistentRead.Image changed) {
    Batch.Builder batch = Batch.of(changed.at().head().header());
    Set<String> seen = new HashSet<>();
    changed.nodes().forEach((name, found) -> found.ifPresent(record -> remember(name, record)));
    for (StoredRecord record : changed.records()) {
      batch.put(record.key(), record.value());
      seen.add(NodeName.baseOf(record.key()));
    }
    boolean empty = seen.isEmpty();
    for (NodeName name : changed.nodes().keySet()) {
      // A record that moved to another size class has two names, and was not deleted.
      if (seen.add(name.base())) {
        RecordKey key = name.isHashed() ? keys.remove(name.base()) : name.key();
        if (key != null) {
          batch.delete(key);
          empty = false;
        } else if (!complete) { // otherwise it came and went since the previous batch
          return Optional.empty();
        }
      }
    }
    return Optional.of((empty ? batch.delete(ABSENT) : batch).build());
  }

  private void remember(NodeName name, StoredRecord record) {
    if (name.isHashed()) {
      keys.put(name.base(), record.key());
    }
  }
}

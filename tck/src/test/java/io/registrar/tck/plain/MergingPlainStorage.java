package io.registrar.tck.plain;

import io.registrar.spi.Batch;
import io.registrar.spi.Capability;
import io.registrar.spi.ChangeEvent;
import io.registrar.spi.ChangeFeed;
import io.registrar.spi.MergedChanges;
import io.registrar.spi.NotSupportedException;
import io.registrar.spi.RecordKey;
import io.registrar.spi.StorageException;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** A plain storage that joins the keys of its latest commits with the current records. */
public class MergingPlainStorage extends FollowedPlainStorage implements MergedChanges {
  @Override
  public Set<Capability> capabilities() {
    return Set.of(Capability.DURABLE);
  }

  @Override
  public ChangeFeed changes(long afterVersion) throws StorageException {
    throw new NotSupportedException("this storage has only merged changes");
  }

  @Override
  public ChangeFeed mergedChanges(long afterVersion) throws StorageException {
    return super.changes(afterVersion);
  }

  @Override
  protected synchronized Optional<ChangeEvent> after(long told) {
    return super.after(told).map(it -> it instanceof ChangeEvent.Committed ? step(told) : it);
  }

  protected ChangeEvent.Committed step(long told) {
    Set<RecordKey> changed = new TreeSet<>();
    kept.stream().filter(it -> it.version() > told).forEach(it -> name(it.batch(), changed));
    Batch.Builder batch = Batch.of(header);
    for (RecordKey key : changed) {
      byte[] value = records.get(key);
      if (value == null) {
        batch.delete(key);
      } else {
        batch.put(key, value.clone());
      }
    }
    return new ChangeEvent.Committed(version, epoch, batch.build());
  }

  protected void name(Batch commit, Set<RecordKey> changed) {
    commit.puts().forEach(put -> changed.add(put.key()));
    changed.addAll(commit.deletes());
  }
}

package io.registrar.zookeeper.internal.write;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.registrar.internal.base.backend.DamageAdvice;
import io.registrar.internal.base.thread.Mutex;
import io.registrar.spi.Batch;
import io.registrar.spi.DamagedException;
import io.registrar.spi.RecordKey;
import io.registrar.spi.StorageException;
import io.registrar.spi.StoredRecord;
import io.registrar.spi.support.Deadline;
import io.registrar.zookeeper.internal.client.Access;
import io.registrar.zookeeper.internal.client.EnsembleClient;
import io.registrar.zookeeper.internal.client.NoAnswerException;
import io.registrar.zookeeper.internal.node.FenceAndHead;
import io.registrar.zookeeper.internal.node.HeadNode;
import io.registrar.zookeeper.internal.node.JournalEntry;
import io.registrar.zookeeper.internal.node.Layout;
import io.registrar.zookeeper.internal.node.NodeName;
import io.registrar.zookeeper.internal.node.RecordNode;
import io.registrar.zookeeper.internal.node.SizeClass;
import io.registrar.zookeeper.internal.read.NodeListing;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.data.ACL;

/**
 * Tracks which nodes exist. ZooKeeper has separate create, update and delete operations, and using
 * the wrong one fails the whole request.
 *
 * <p>A bucket is listed when it is first needed. Only this session changes the nodes, so a listing
 * stays true; after another takeover, the fence fails its commits anyway.
 */
public final class KnownNodes {
  private final Layout layout;
  private final List<ACL> access;
  private final Mutex lock = new Mutex();

  @GuardedBy("lock")
  private final Map<String, SizeClass> records = new HashMap<>();

  @GuardedBy("lock")
  private final Set<Integer> slots = new HashSet<>();

  @GuardedBy("lock")
  private final Set<String> listed = new HashSet<>();

  public KnownNodes(Layout layout, Access access) {
    this.layout = layout;
    this.access = access.list();
  }

  /** Lists the buckets that {@link #plan} must know for a batch. */
  void prepare(EnsembleClient ensemble, Batch batch, FenceAndHead at, Deadline deadline)
      throws StorageException, NoAnswerException {
    lock.lock();
    try {
      if (listed.size() == Layout.BUCKETS) {
        return;
      }
      List<String> buckets =
          Stream.concat(batch.puts().stream().map(StoredRecord::key), batch.deletes().stream())
              .map(key -> layout.bucketOf(NodeName.of(key, SizeClass.UP_TO_4K)))
              .distinct()
              .collect(Collectors.toCollection(ArrayList::new));
      buckets.removeAll(listed);
      if (!buckets.isEmpty()) {
        list(ensemble, buckets, at, deadline);
      }
    } finally {
      lock.unlock();
    }
  }

  public NodeListing list(
      EnsembleClient ensemble, List<String> buckets, FenceAndHead at, Deadline deadline)
      throws StorageException, NoAnswerException {
    lock.lock();
    try {
      NodeListing listing = NodeListing.of(ensemble, layout, buckets, at, deadline);
      Map<String, SizeClass> found = new HashMap<>();
      for (NodeName name : listing.records()) {
        SizeClass other = found.put(name.base(), name.capacity());
        if (other != null) {
          throw new DamagedException(
              DamageAdvice.salvageAfter(
                  "delete one of the nodes that are named below",
                  "two ZooKeeper nodes hold one record: "
                      + layout.record(name)
                      + " and "
                      + layout.record(new NodeName(name.base(), other))));
        }
      }
      records.putAll(found);
      slots.addAll(listing.slots());
      listed.addAll(buckets);
      return listing;
    } finally {
      lock.unlock();
    }
  }

  /** The request that commits a batch: the head update first, then the journal, then records. */
  PlannedCommit plan(Batch batch, FenceAndHead from, long version) {
    lock.lock();
    try {
      HeadNode next = new HeadNode(version, from.epoch(), batch.header());
      List<Op> moves = from.replaceHead(layout, next);
      List<Op> changes = new ArrayList<>();
      List<NodeName> touched = new ArrayList<>();
      Map<String, SizeClass> written = new HashMap<>();
      Set<String> deleted = new HashSet<>();
      for (StoredRecord put : batch.puts()) {
        NodeName name = put(put, changes, touched);
        written.put(name.base(), name.capacity());
      }
      for (RecordKey key : batch.deletes()) {
        String base = NodeName.baseOf(key);
        SizeClass capacity = records.get(base);
        if (capacity != null) {
          delete(new NodeName(base, capacity), changes, touched);
          deleted.add(base);
        }
      }
      int slot = JournalEntry.slot(version);
      List<Op> request = new ArrayList<>(moves);
      request.add(
          write(
              layout.journalSlot(slot),
              JournalEntry.of(version, from.version(), next.epoch(), touched).encode(),
              slots.contains(slot)));
      request.addAll(changes);
      return new PlannedCommit(
          request, moves.size() - 1, next, () -> apply(slot, written, deleted));
    } finally {
      lock.unlock();
    }
  }

  private void apply(int slot, Map<String, SizeClass> written, Set<String> deleted) {
    lock.lock();
    try {
      slots.add(slot);
      records.putAll(written);
      records.keySet().removeAll(deleted);
    } finally {
      lock.unlock();
    }
  }

  @GuardedBy("lock")
  private NodeName put(StoredRecord put, List<Op> changes, List<NodeName> touched) {
    byte[] data = RecordNode.encode(put);
    String base = NodeName.baseOf(put.key());
    SizeClass present = records.get(base);
    boolean stays = present != null && present.holds(data.length);
    if (present != null && !stays) {
      delete(new NodeName(base, present), changes, touched);
    }
    NodeName name =
        new NodeName(base, stays && present != null ? present : SizeClass.holding(data.length));
    changes.add(write(layout.record(name), data, stays));
    touched.add(name);
    return name;
  }

  private void delete(NodeName name, List<Op> changes, List<NodeName> touched) {
    changes.add(Op.delete(layout.record(name), -1));
    touched.add(name);
  }

  private Op write(String path, byte[] data, boolean exists) {
    return exists
        ? Op.setData(path, data, -1)
        : Op.create(path, data, access, CreateMode.PERSISTENT);
  }
}

package io.registrar.zookeeper.internal.read;

import io.registrar.spi.DamagedException;
import io.registrar.spi.StorageException;
import io.registrar.spi.support.Deadline;
import io.registrar.zookeeper.internal.client.EnsembleClient;
import io.registrar.zookeeper.internal.client.MultiResponse;
import io.registrar.zookeeper.internal.client.NoAnswerException;
import io.registrar.zookeeper.internal.client.ZooKeeperFailures;
import io.registrar.zookeeper.internal.node.FenceAndHead;
import io.registrar.zookeeper.internal.node.Layout;
import io.registrar.zookeeper.internal.node.NodeName;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.OpResult;

/**
 * The existing record nodes and journal slots.
 *
 * @param records the names of all records' nodes
 * @param slots the numbers of the journal's nodes
 * @param position the newest position that any part of the listing was read with
 */
public record NodeListing(List<NodeName> records, Set<Integer> slots, FenceAndHead position) {
  /** The target maximum response size; a single node's child list may exceed it. */
  private static final int ANSWER_BYTES = 4 << 20;

  /** The wire overhead per name. */
  private static final int NAME_BYTES = 4;

  /** Lists the journal and some buckets, exactly as of the given position if it reports that. */
  public static NodeListing of(
      EnsembleClient ensemble,
      Layout layout,
      List<String> buckets,
      FenceAndHead noOlderThan,
      Deadline deadline)
      throws StorageException, NoAnswerException {
    Reading reading = new Reading(ensemble, layout, noOlderThan, deadline);
    // Names are hashed over the buckets, so one bucket predicts the size of the others.
    int bytes = reading.list(List.of(layout.journal(), buckets.get(0)), 2);
    int perRequest = Math.max(1, ANSWER_BYTES / Math.max(1, 2 * bytes));
    reading.list(buckets.subList(1, buckets.size()), Math.min(perRequest, buckets.size()));
    return new NodeListing(reading.records, reading.slots, reading.newest);
  }

  private static final class Reading {
    private final List<NodeName> records = new ArrayList<>();
    private final Set<Integer> slots = new HashSet<>();
    private final EnsembleClient ensemble;
    private final Layout layout;
    private final Deadline deadline;
    private FenceAndHead newest;

    Reading(EnsembleClient ensemble, Layout layout, FenceAndHead noOlderThan, Deadline deadline) {
      this.ensemble = ensemble;
      this.layout = layout;
      this.newest = noOlderThan;
      this.deadline = deadline;
    }

    /** Lists parents, {@code perRequest} per request, and returns the last list's size in bytes. */
    int list(List<String> parents, int perRequest) throws StorageException, NoAnswerException {
      ReadPipeline pipeline =
          new ReadPipeline(ensemble, layout, newest, requests(parents, perRequest).iterator());
      Iterator<String> answered = parents.iterator();
      int bytes = 0;
      while (pipeline.hasNext()) {
        ReadPipeline.Read read = pipeline.next(deadline);
        // The response may come from another server that lags behind the previous one.
        newest = newest.orLater(read.position());
        for (int i = 0; i < read.answer().results().size() - HeadReader.READS; i++) {
          bytes = add(answered.next(), read.answer(), i);
        }
      }
      return bytes;
    }

    private int add(String parent, MultiResponse multiResponse, int index) throws StorageException {
      int bytes = 0;
      for (String child : children(ensemble, parent, multiResponse, index)) {
        bytes += child.length() + NAME_BYTES;
        if (parent.equals(layout.journal())) {
          slots.add(slot(parent, child));
        } else {
          records.add(record(layout, parent, child));
        }
      }
      return bytes;
    }
  }

  private static List<String> children(
      EnsembleClient ensemble, String parent, MultiResponse multiResponse, int index)
      throws StorageException {
    Optional<Code> error = multiResponse.error(index);
    if (error.isPresent()) {
      throw new ZooKeeperFailures(ensemble).refused("listing the records", parent, error.get());
    }
    return ((OpResult.GetChildrenResult) multiResponse.results().get(index)).getChildren();
  }

  private static List<List<Op>> requests(List<String> parents, int perRequest) {
    List<List<Op>> requests = new ArrayList<>();
    for (int from = 0; from < parents.size(); from += Math.min(perRequest, parents.size() - from)) {
      List<Op> request = new ArrayList<>();
      parents
          .subList(from, from + Math.min(perRequest, parents.size() - from))
          .forEach(parent -> request.add(Op.getChildren(parent)));
      requests.add(request);
    }
    return requests;
  }

  private static NodeName record(Layout layout, String bucket, String child)
      throws DamagedException {
    return NodeName.parse(child)
        .filter(name -> layout.record(name).equals(bucket + "/" + child))
        .orElseThrow(() -> foreign(bucket, child));
  }

  private static int slot(String journal, String child) throws DamagedException {
    for (int digits = 0; digits < child.length(); digits++) {
      if (child.length() > 4 || child.charAt(digits) < '0' || child.charAt(digits) > '9') {
        throw foreign(journal, child);
      }
    }
    return Integer.parseInt(child);
  }

  private static DamagedException foreign(String parent, String child) {
    return new DamagedException(
        "the ZooKeeper node "
            + parent
            + "/"
            + child
            + " was not created by a registrar: delete it, or choose another path");
  }
}

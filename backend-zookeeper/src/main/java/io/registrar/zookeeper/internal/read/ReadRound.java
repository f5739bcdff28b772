package io.registrar.zookeeper.internal.read;

import io.registrar.spi.StorageException;
import io.registrar.spi.StoredRecord;
import io.registrar.spi.support.Deadline;
import io.registrar.zookeeper.internal.client.EnsembleClient;
import io.registrar.zookeeper.internal.client.NoAnswerException;
import io.registrar.zookeeper.internal.node.FenceAndHead;
import io.registrar.zookeeper.internal.node.Layout;
import io.registrar.zookeeper.internal.node.NodeName;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Records read by consecutive requests. A server never runs a read concurrently with a write, so
 * each request sees one state: that of the position which it read last.
 *
 * @param found each name's record, or nothing where there is no such node; mutable
 * @param first the oldest position that any of them was read at
 * @param last the newest; the same as the first if no commit came between
 */
record ReadRound(
    Map<NodeName, Optional<StoredRecord>> found, FenceAndHead first, FenceAndHead last) {
  static ReadRound of(
      EnsembleClient ensemble,
      Layout layout,
      Collection<NodeName> names,
      FenceAndHead noOlderThan,
      Deadline deadline)
      throws StorageException, NoAnswerException {
    RecordFetch fetch = new RecordFetch(ensemble, layout, noOlderThan, List.copyOf(names));
    Map<NodeName, Optional<StoredRecord>> found = new HashMap<>();
    Optional<FenceAndHead> first = Optional.empty();
    FenceAndHead last = noOlderThan;
    while (fetch.hasNext()) {
      RecordFetch.Chunk chunk = fetch.next(deadline);
      // The response may come from another server that lags behind the previous one.
      first = Optional.of(first.orElse(chunk.position()).orEarlier(chunk.position()));
      last = last.orLater(chunk.position());
      chunk.found().forEach(one -> found.put(one.name(), one.record()));
    }
    return new ReadRound(found, first.orElse(last), last);
  }

  /** Whether all records were read at one position: no commit came between the requests. */
  boolean hasSinglePosition() {
    return first.zxid() == last.zxid();
  }
}

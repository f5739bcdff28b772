package io.registrar.zookeeper.internal.read;

import io.registrar.spi.StorageException;
import io.registrar.spi.support.Deadline;
import io.registrar.zookeeper.internal.client.EnsembleClient;
import io.registrar.zookeeper.internal.client.MultiResponse;
import io.registrar.zookeeper.internal.client.NoAnswerException;
import io.registrar.zookeeper.internal.node.FenceAndHead;
import io.registrar.zookeeper.internal.node.Layout;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.zookeeper.Op;

/**
 * Pipelines reads of many nodes. Each request ends by reading the fence and head, which dates the
 * response: it is no older than a given position, whichever server sent it, and exactly at that
 * position if they are unchanged. Used by one thread.
 */
final class ReadPipeline {
  /** How many requests are in flight. */
  private static final int MAX_IN_FLIGHT = 4;

  /** The results of one request, and the position read after them. */
  record Read(MultiResponse answer, FenceAndHead position) {}

  private record Sent(List<Op> request, CompletableFuture<MultiResponse> answer) {}

  private final EnsembleClient ensemble;
  private final HeadReader nodes;
  private final FenceAndHead noOlderThan;
  private final Iterator<List<Op>> requests;
  private final Deque<Sent> inFlight = new ArrayDeque<>();

  ReadPipeline(
      EnsembleClient ensemble,
      Layout layout,
      FenceAndHead noOlderThan,
      Iterator<List<Op>> requests) {
    this.ensemble = ensemble;
    this.nodes = new HeadReader(ensemble, layout);
    this.noOlderThan = noOlderThan;
    this.requests = requests;
  }

  boolean hasNext() {
    return !inFlight.isEmpty() || requests.hasNext();
  }

  /** The next answer, in the order of the requests. */
  Read next(Deadline deadline) throws StorageException, NoAnswerException {
    while (inFlight.size() < MAX_IN_FLIGHT && requests.hasNext()) {
      List<Op> request = new ArrayList<>(requests.next());
      request.addAll(nodes.reads());
      inFlight.add(new Sent(request, ensemble.send(request)));
    }
    Sent first = inFlight.element();
    Read read = awaitRead(first, deadline);
    inFlight.remove();
    return read;
  }

  private Read awaitRead(Sent sent, Deadline deadline) throws StorageException, NoAnswerException {
    MultiResponse answer;
    try {
      answer = EnsembleClient.await(sent.answer(), deadline);
    } catch (NoAnswerException e) {
      ensemble.backOff(deadline, e);
      answer = ensemble.callWithRetries(sent.request(), deadline);
    }
    while (true) {
      FenceAndHead position = nodes.in(answer, sent.request().size() - HeadReader.READS);
      if (position.zxid() >= noOlderThan.zxid()) {
        return new Read(answer, position);
      }
      // A new ZooKeeper session reached a lagging server; a quorum request makes it catch up.
      nodes.catchUp(deadline);
      answer = ensemble.callWithRetries(sent.request(), deadline);
    }
  }
}

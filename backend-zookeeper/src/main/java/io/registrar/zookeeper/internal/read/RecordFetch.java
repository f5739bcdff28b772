package io.registrar.zookeeper.internal.read;

import io.registrar.spi.StorageException;
import io.registrar.spi.StoredRecord;
import io.registrar.spi.support.Deadline;
import io.registrar.zookeeper.internal.client.EnsembleClient;
import io.registrar.zookeeper.internal.client.MultiResponse;
import io.registrar.zookeeper.internal.client.NoAnswerException;
import io.registrar.zookeeper.internal.client.ZooKeeperFailures;
import io.registrar.zookeeper.internal.node.FenceAndHead;
import io.registrar.zookeeper.internal.node.Layout;
import io.registrar.zookeeper.internal.node.NodeName;
import io.registrar.zookeeper.internal.node.RecordNode;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.Queue;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.OpResult;

/**
 * Reads records by the names of their nodes, many in one request, split according to the size
 * classes in the names. Driven by one thread.
 */
public final class RecordFetch {
  /** How many bytes of records a request asks for at most, unless one alone is larger. */
  private static final int ANSWER_BYTES = 4 << 20;

  /** How many records a request asks for at most; it reads the fence and the head too. */
  private static final int MAX_RECORDS = EnsembleClient.MAX_READS - HeadReader.READS;

  /** The wire overhead per record in a response. */
  private static final int STAT_BYTES = 90;

  /** One node: its record, or nothing if there is no such node. */
  public record Found(NodeName name, Optional<StoredRecord> record) {}

  /** Some nodes, and the position that was read after them by the same request. */
  public record Chunk(List<Found> found, FenceAndHead position) {}

  private final Layout layout;
  private final ZooKeeperFailures failures;
  private final ReadPipeline pipeline;
  private final Queue<List<NodeName>> asked = new ArrayDeque<>();

  public RecordFetch(
      EnsembleClient ensemble, Layout layout, FenceAndHead noOlderThan, List<NodeName> names) {
    this.layout = layout;
    this.failures = new ZooKeeperFailures(ensemble);
    this.pipeline = new ReadPipeline(ensemble, layout, noOlderThan, new Requests(names.iterator()));
  }

  /** Whether all of these fit in one request. */
  static boolean fitsOneRequest(Collection<NodeName> names) {
    return names.size() <= MAX_RECORDS
        && names.stream().mapToLong(RecordFetch::answerBytes).sum() <= ANSWER_BYTES;
  }

  public boolean hasNext() {
    return pipeline.hasNext();
  }

  public Chunk next(Deadline deadline) throws StorageException, NoAnswerException {
    ReadPipeline.Read read = pipeline.next(deadline);
    List<NodeName> names = asked.remove();
    List<Found> found = new ArrayList<>(names.size());
    for (int i = 0; i < names.size(); i++) {
      found.add(new Found(names.get(i), record(names.get(i), read.answer(), i)));
    }
    return new Chunk(found, read.position());
  }

  private Optional<StoredRecord> record(NodeName name, MultiResponse multiResponse, int index)
      throws StorageException {
    String path = layout.record(name);
    Optional<OpResult.GetDataResult> read = multiResponse.data(index);
    if (read.isPresent()) {
      return Optional.of(RecordNode.decode(path, name, read.get().getData()));
    }
    Code code = multiResponse.error(index).orElse(Code.SYSTEMERROR);
    if (code == Code.NONODE) {
      return Optional.empty();
    }
    throw failures.refused("reading a record", path, code);
  }

  private static int answerBytes(NodeName name) {
    return name.capacity().bytes() + STAT_BYTES;
  }

  private final class Requests implements Iterator<List<Op>> {
    private final Iterator<NodeName> names;
    private @org.jspecify.annotations.Nullable NodeName held;

    Requests(Iterator<NodeName> names) {
      this.names = names;
    }

    @Override
    public boolean hasNext() {
      return held != null || names.hasNext();
    }

    @Override
    public List<Op> next() {
      if (!hasNext()) {
        throw new NoSuchElementException("all records were asked for");
      }
      List<NodeName> chunk = new ArrayList<>();
      List<Op> request = new ArrayList<>();
      int bytes = 0;
      while (hasNext() && chunk.size() < MAX_RECORDS) {
        NodeName name = held == null ? names.next() : held;
        held = null;
        bytes += answerBytes(name);
        if (bytes > ANSWER_BYTES && !chunk.isEmpty()) {
          held = name;
          break;
        }
        chunk.add(name);
        request.add(Op.getData(layout.record(name)));
      }
      asked.add(chunk);
      return request;
    }
  }
}

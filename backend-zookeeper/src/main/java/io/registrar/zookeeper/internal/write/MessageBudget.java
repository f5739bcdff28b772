package io.registrar.zookeeper.internal.write;

import io.registrar.spi.BatchSize;
import io.registrar.spi.Header;
import io.registrar.spi.IncompatibleException;
import io.registrar.spi.Limits;
import io.registrar.spi.OptionSpelling;
import io.registrar.spi.RecordKey;
import io.registrar.zookeeper.internal.client.Access;
import io.registrar.zookeeper.internal.node.HeadNode;
import io.registrar.zookeeper.internal.node.JournalEntry;
import io.registrar.zookeeper.internal.node.Layout;
import io.registrar.zookeeper.internal.node.NodeChecksum;
import io.registrar.zookeeper.internal.node.RecordNode;
import io.registrar.zookeeper.internal.node.SizeClass;
import java.util.Optional;
import org.apache.jute.BinaryInputArchive;

/**
 * How large a batch may be so that the request that commits it is within the servers' {@code
 * jute.maxbuffer}. A server drops the connection on a larger one, which would look like a network
 * fault and be retried forever, so the budget assumes the worst case for every byte.
 *
 * @param maxRequestBytes the largest request that the servers accept
 * @param limits the resulting batch and value limits
 * @param usual the largest batch whose request every server accepts by default
 */
public record MessageBudget(int maxRequestBytes, Limits limits, BatchSize usual) {
  /** ZooKeeper's default for {@code jute.maxbuffer}, in bytes. */
  public static final int DEFAULT_BYTES = 0xfffff;

  /** The largest configurable buffer: larger values would not fit a size class. */
  public static final int MAX_BYTES = 64 << 20;

  /** The request bytes budgeted per key when deriving the key limit. */
  private static final int BYTES_PER_KEY = DEFAULT_BYTES / Limits.LEAST_BATCH_KEYS;

  /** The wire overhead of one operation: its kind, lengths of path and data, a version. */
  private static final int OPERATION_BYTES = 9 + 4 + 4 + 4;

  /** The bytes counted per key in addition to its kind, id and value (rule 2.4). */
  private static final int COUNTED_OVERHEAD = 64;

  /**
   * @param root the registry's root node: its length is part of every path
   * @throws IncompatibleException if the contract's minimum batch does not fit; the message says
   *     what does
   */
  public static MessageBudget of(
      int maxRequestBytes, String root, Access access, OptionSpelling spelling)
      throws IncompatibleException {
    int keys = Math.max(Limits.LEAST_BATCH_KEYS, maxRequestBytes / BYTES_PER_KEY);
    long batch = batchBytes(maxRequestBytes, keys, root, access);
    if (batch < Limits.LEAST_BATCH_BYTES) {
      throw new IncompatibleException(
          "requests of "
              + maxRequestBytes
              + " bytes ("
              + spelling.of("zk_max_buffer")
              + ") leave "
              + Math.max(0, batch)
              + " bytes for a batch of "
              + keys
              + " keys below "
              + root
              + ", and a registry needs "
              + Limits.LEAST_BATCH_BYTES
              + ": choose a shorter path"
              + least(root, access)
                  .map(
                      bytes ->
                          ", or set jute.maxbuffer on every server, and "
                              + spelling.of("zk_max_buffer")
                              + ", to "
                              + bytes
                              + " or more")
                  .orElse("; no buffer is large enough for this one"));
    }
    // Our own reader refuses a single value beyond its process-wide jute.maxbuffer.
    long value =
        Math.min(
            batch - RecordKey.MAX_KIND_LENGTH - RecordKey.MAX_ID_BYTES - COUNTED_OVERHEAD,
            BinaryInputArchive.maxBuffer
                - RecordKey.MAX_KIND_LENGTH
                - RecordKey.MAX_ID_BYTES
                - RecordNode.OVERHEAD_BYTES);
    Limits limits = new Limits((int) value, batch, keys);
    return new MessageBudget(
        maxRequestBytes,
        limits,
        maxRequestBytes > DEFAULT_BYTES ? usual(limits, root, access) : BatchSize.largest(limits));
  }

  /** Lowers the key count if a long root path would leave too little room for values. */
  private static BatchSize usual(Limits limits, String root, Access access) {
    int keys = DEFAULT_BYTES / BYTES_PER_KEY;
    while (keys > 1 && batchBytes(DEFAULT_BYTES, keys, root, access) < DEFAULT_BYTES / 3) {
      keys /= 2;
    }
    long bytes = Math.max(1, batchBytes(DEFAULT_BYTES, keys, root, access));
    return new BatchSize(Math.min(bytes, limits.maxBatchBytes()), keys);
  }

  /**
   * The smallest sufficient buffer; empty if the path is so long that key overhead outgrows any.
   */
  private static Optional<Integer> least(String root, Access access) {
    for (int bytes = DEFAULT_BYTES; bytes <= MAX_BYTES; bytes += 64 << 10) {
      int keys = Math.max(Limits.LEAST_BATCH_KEYS, bytes / BYTES_PER_KEY);
      if (batchBytes(bytes, keys, root, access) >= Limits.LEAST_BATCH_BYTES) {
        return Optional.of(bytes);
      }
    }
    return Optional.empty();
  }

  private static long batchBytes(int request, int keys, String root, Access access) {
    int path = root.length() + Layout.LONGEST_RECORD_PATH;
    int head =
        OPERATION_BYTES + path + NodeChecksum.LENGTH + HeadNode.MAX_LINE_BYTES + Header.MAX_BYTES;
    int check = OPERATION_BYTES + path;
    int journal = OPERATION_BYTES + path + access.wireBytes() + JournalEntry.RESERVED_BYTES;
    long fixed = check + 2L * head + journal + 64;
    long perKey =
        OPERATION_BYTES + path + access.wireBytes() + RecordNode.OVERHEAD_BYTES - COUNTED_OVERHEAD;
    // A record that outgrows its node brings a second operation, but is large itself.
    long renaming = OPERATION_BYTES + path;
    long least = SizeClass.UP_TO_4K.bytes();
    return (request - fixed - keys * perKey) * least / (least + renaming);
  }
}

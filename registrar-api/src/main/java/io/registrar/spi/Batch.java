package io.registrar.spi;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/**
 * [For backend authors] The changes of one atomic commit (rule 2.1): a header and at least one put
 * or delete. Each key appears once.
 *
 * <p>Immutable, except for the records' arrays, whose ownership follows rule 1.4.
 */
public final class Batch {
  private final Header header;
  private final List<StoredRecord> puts;
  private final List<RecordKey> deletes;
  private final long countedBytes;

  private Batch(Builder builder) {
    header = builder.header;
    puts = List.copyOf(builder.puts);
    deletes = List.copyOf(builder.deletes);
    countedBytes = builder.countedBytes;
  }

  /** The same batch with equal records in other arrays. */
  Batch(Batch original, List<StoredRecord> copies) {
    header = original.header;
    puts = copies;
    deletes = original.deletes;
    countedBytes = original.countedBytes;
  }

  /** Starts a batch that will store this header in the head. */
  public static Builder of(Header header) {
    return new Builder(header);
  }

  public Header header() {
    return header;
  }

  /** The records to write, in the order in which they were added. */
  public List<StoredRecord> puts() {
    return puts;
  }

  /** The keys to delete, in the order in which they were added; some may be absent (2.5). */
  public List<RecordKey> deletes() {
    return deletes;
  }

  /** How many keys it touches. */
  public int keys() {
    return puts.size() + deletes.size();
  }

  /**
   * The size that counts against the limits (rule 2.4): kind + id + value + 64 bytes per key. The
   * header is not counted.
   */
  public long countedBytes() {
    return countedBytes;
  }

  @Override
  public String toString() {
    return "batch of "
        + puts.size()
        + " puts, "
        + deletes.size()
        + " deletes, "
        + countedBytes
        + " bytes";
  }

  /** Collects the changes of one batch. Thread-safe. */
  public static final class Builder {
    private final Header header;
    private final List<StoredRecord> puts = new ArrayList<>();
    private final List<RecordKey> deletes = new ArrayList<>();
    private final Set<RecordKey> keys = new HashSet<>();
    private long countedBytes;

    private Builder(Header header) {
      this.header = Objects.requireNonNull(header, "header");
    }

    /**
     * @throws IllegalArgumentException if the batch has a change under this key already
     */
    public synchronized Builder put(RecordKey key, byte[] value) {
      StoredRecord put = new StoredRecord(key, value);
      claim(key);
      puts.add(put);
      countedBytes += put.countedBytes();
      return this;
    }

    /**
     * @throws IllegalArgumentException if the batch has a change under this key already
     */
    public synchronized Builder delete(RecordKey key) {
      claim(key);
      deletes.add(key);
      countedBytes += StoredRecord.countedBytes(key);
      return this;
    }

    /**
     * @throws IllegalArgumentException if there is neither a put nor a delete
     */
    public synchronized Batch build() {
      if (keys.isEmpty()) {
        throw new IllegalArgumentException(
            "a batch must have at least one put or delete; got none");
      }
      return new Batch(this);
    }

    private void claim(RecordKey key) {
      if (!keys.add(Objects.requireNonNull(key, "key"))) {
        throw new IllegalArgumentException("a batch must name each key once; got twice " + key);
      }
    }
  }
}

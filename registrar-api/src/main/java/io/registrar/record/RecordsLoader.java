package io.registrar.record;

import io.registrar.spi.RecordKey;
import io.registrar.spi.StoredRecord;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.ForkJoinTask;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * [Internal, kept for compatibility] Builds {@link Records} from a storage's stream. Hashing and
 * decoding are most of the time that a recovery takes, so other threads do them while the stream
 * continues.
 *
 * <p>Used by one thread.
 */
public final class RecordsLoader {
  private static final int CHUNK = 1_000;

  private final EntryDecoder decoder;
  private final List<ForkJoinTask<List<RecordEntry>>> decoding = new ArrayList<>();
  private final Set<RecordKey> dispensable;
  private final Queue<RecordKey> unreadable = new ConcurrentLinkedQueue<>();
  private final AtomicReference<@Nullable IllegalArgumentException> failure =
      new AtomicReference<>();
  private List<StoredRecord> chunk = new ArrayList<>(CHUNK);

  /**
   * @param types the types that this program knows; records of other kinds are kept as they are
   */
  public RecordsLoader(Collection<RecordType<?>> types) {
    this(types, Set.of());
  }

  /**
   * @param types the types that this program knows; records of other kinds are kept as they are
   * @param dispensable the keys of records that are allowed to be undecodable
   */
  public RecordsLoader(Collection<RecordType<?>> types, Set<RecordKey> dispensable) {
    this.decoder = new EntryDecoder(types);
    this.dispensable = dispensable;
  }

  /** Adds a record as it is stored; its array is kept. */
  public void add(StoredRecord stored) {
    chunk.add(stored);
    if (chunk.size() == CHUNK) {
      decodeChunk();
    }
  }

  /**
   * The set of all records that were added.
   *
   * @throws UnreadableRecordsException if records cannot be decoded that are not dispensable
   * @throws IllegalArgumentException if a key came twice; the message names it
   */
  public Records finish() {
    decodeChunk();
    List<RecordEntry> entries = new ArrayList<>();
    for (ForkJoinTask<List<RecordEntry>> part : decoding) {
      entries.addAll(part.join());
    }
    IllegalArgumentException first = failure.get();
    if (first != null) {
      throw new UnreadableRecordsException(unreadable, first);
    }
    return Records.of(entries);
  }

  /** The dispensable records that could not be decoded; valid after {@link #finish}. */
  public List<RecordKey> unread() {
    return unreadable.stream().sorted().toList();
  }

  private void decodeChunk() {
    List<StoredRecord> full = chunk;
    chunk = new ArrayList<>(CHUNK);
    decoding.add(ForkJoinPool.commonPool().submit(() -> full.stream().map(this::decode).toList()));
  }

  private RecordEntry decode(StoredRecord record) {
    try {
      return decoder.decode(record);
    } catch (IllegalArgumentException e) {
      if (!dispensable.contains(record.key())) {
        failure.compareAndSet(null, e); // join() would rethrow a copy with another message
      }
      unreadable.add(record.key());
      return RecordEntry.of(record);
    }
  }
}

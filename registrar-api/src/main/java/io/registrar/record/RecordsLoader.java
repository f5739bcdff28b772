package io.registrar.record;

import io.registrar.internal.base.thread.Daemons;
import io.registrar.internal.records.failure.UnreadableRecordsException;
import io.registrar.spi.RecordKey;
import io.registrar.spi.StoredRecord;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * [Internal] Builds {@link Records} from a storage's stream. Hashing and decoding are most of the
 * time that a recovery takes, so other threads do them while the stream continues.
 *
 * <p>Used by one thread.
 *
 * @hidden
 */
public final class RecordsLoader {
  private static final int CHUNK = 1_000;

  private final EntryDecoder decoder;
  private final List<CompletableFuture<List<RecordEntry>>> decoding = new ArrayList<>();
  private final ThreadPoolExecutor threads = newThreads();
  private final Set<RecordKey> dispensable;
  private final Queue<RecordKey> unreadable = new ConcurrentLinkedQueue<>();
  private final AtomicReference<@Nullable IllegalArgumentException> failure =
      new AtomicReference<>();
  private final Queue<RecordKey> stopped = new ConcurrentLinkedQueue<>();
  private final AtomicReference<@Nullable DecodingError> error = new AtomicReference<>();
  private List<StoredRecord> chunk = new ArrayList<>(CHUNK);

  /**
   * @param types the types that this program knows; records of other kinds are kept as they are
   */
  public RecordsLoader(Collection<RecordType<?>> types) {
    this(types, Set.of(), Runnable::run);
  }

  /**
   * @param dispensable the keys of records that are allowed to be undecodable
   * @param watched runs each call of an embedder's codec, at once and on the calling thread
   */
  public RecordsLoader(
      Collection<RecordType<?>> types, Set<RecordKey> dispensable, Executor watched) {
    this.decoder = new EntryDecoder(types, watched);
    this.dispensable = dispensable;
  }

  /** Adds a record as it is stored; its array is kept. */
  public void add(StoredRecord stored) {
    chunk.add(stored);
    if (chunk.size() == CHUNK) {
      List<StoredRecord> full = takeChunk();
      decoding.add(CompletableFuture.supplyAsync(() -> decode(full), threads));
    }
  }

  /**
   * The set of all records that were added.
   *
   * @throws UnreadableRecordsException if records cannot be decoded that are not dispensable
   * @throws IllegalArgumentException if a key came twice; the message names it
   */
  public Records finish() {
    for (Runnable part; (part = threads.getQueue().poll()) != null; ) {
      part.run(); // rather than wait for it
    }
    decoding.add(CompletableFuture.completedFuture(decode(takeChunk())));
    List<RecordEntry> entries = new ArrayList<>();
    decoding.forEach(part -> entries.addAll(resultOf(part)));
    DecodingError firstError = error.get();
    if (firstError != null) {
      throw new DecodingError(stopped, firstError.getCause());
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

  /**
   * Not the common pool, whose threads lack the caller's context class loader. They end by
   * themselves, since a read that fails never finishes.
   */
  private static ThreadPoolExecutor newThreads() {
    int count = Math.max(1, Runtime.getRuntime().availableProcessors() - 1);
    var threads =
        new ThreadPoolExecutor(
            count,
            count,
            1,
            TimeUnit.SECONDS,
            new LinkedBlockingQueue<>(),
            Daemons.named("registrar-decode"));
    threads.allowCoreThreadTimeOut(true);
    return threads;
  }

  private List<StoredRecord> takeChunk() {
    List<StoredRecord> full = chunk;
    chunk = new ArrayList<>(CHUNK);
    return full;
  }

  private List<RecordEntry> decode(List<StoredRecord> part) {
    return part.stream().map(this::decode).toList();
  }

  private static List<RecordEntry> resultOf(CompletableFuture<List<RecordEntry>> part) {
    try {
      return part.join();
    } catch (CompletionException e) {
      if (e.getCause() instanceof Error error) {
        throw error;
      }
      throw e.getCause() instanceof RuntimeException fault ? fault : e;
    }
  }

  private RecordEntry decode(StoredRecord record) {
    try {
      return decoder.decode(record);
    } catch (IllegalArgumentException e) {
      if (!dispensable.contains(record.key())) {
        failure.compareAndSet(null, e); // join() would rethrow a copy with another message
      }
      unreadable.add(record.key());
    } catch (DecodingError e) {
      if (dispensable.contains(record.key())) {
        unreadable.add(record.key());
      } else {
        error.compareAndSet(null, e);
        stopped.add(record.key());
      }
    }
    return RecordEntry.of(record);
  }
}

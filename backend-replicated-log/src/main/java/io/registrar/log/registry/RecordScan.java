package io.registrar.log.registry;

import io.registrar.internal.base.message.Causes;
import io.registrar.internal.base.thread.Mutex;
import io.registrar.log.internal.port.HeldEntries;
import io.registrar.log.paxos.Bytes;
import io.registrar.spi.ClosedException;
import io.registrar.spi.StorageException;
import io.registrar.spi.StoredRecord;
import io.registrar.spi.UnavailableException;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One pass over the records of a state, in no order. It reads the log as it goes, and holds its
 * entries until it is over, loaded or closed, or has failed. Thread-safe.
 */
final class RecordScan implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(RecordScan.class);

  private interface Step<T> {
    T take(CurrentPuts puts) throws IOException;
  }

  private final AppliedState state;
  private final HeldEntries entries;
  private final Runnable onRelease;
  private final Mutex steps = new Mutex();

  /** Null once it is over or closed, or has failed. */
  private final AtomicReference<@Nullable CurrentPuts> left;

  private volatile @Nullable Throwable failure;
  private volatile boolean closed;

  /**
   * @param entries held since before the state was taken
   * @param onRelease runs at least once, when they are let go
   */
  RecordScan(AppliedState state, HeldEntries entries, Runnable onRelease) {
    this.state = state;
    this.entries = entries;
    this.onRelease = onRelease;
    this.left = new AtomicReference<>(new CurrentPuts(state, entries));
  }

  AppliedState state() {
    return state;
  }

  /** Whether it is exhausted or closed. */
  boolean isOver() throws StorageException {
    return closed || step(this::endsHere, true);
  }

  Optional<StoredRecord> next() throws StorageException {
    return step(
        puts -> endsHere(puts) ? Optional.empty() : Optional.ofNullable(puts.next()),
        Optional.empty());
  }

  /** See {@link CurrentPuts#nextChunk}. At the end, a chunk has only the header. */
  Bytes nextChunk(long bytes) throws StorageException {
    Bytes empty = new PayloadCodec.ChunkWriter(state.header(), 0).finish();
    return step(puts -> puts.nextChunk(bytes), empty);
  }

  /** Moves the records that are left to the heap, and lets the entries go. */
  void load() {
    try {
      step(
          puts -> {
            puts.load();
            return true;
          },
          true);
    } catch (StorageException e) {
      LOG.debug("a scan cannot be loaded, which its reader learns at its next call", e);
    }
    release();
  }

  private boolean endsHere(CurrentPuts puts) throws IOException {
    boolean over = puts.isOver();
    if (over) {
      end();
    }
    return over;
  }

  private <T> T step(Step<T> step, T atTheEnd) throws StorageException {
    try (Mutex held = steps.hold()) {
      // Read before the checks, so that what close() leaves is not taken for the end.
      CurrentPuts puts = left.get();
      requireUsable();
      try {
        return puts == null ? atTheEnd : step.take(puts);
      } catch (IOException | IllegalArgumentException e) {
        fail(e);
        throw closed ? wasClosed() : failed(e);
      } catch (RuntimeException | Error e) {
        fail(e);
        throw e;
      }
    }
  }

  /** A failed step may have dropped records, so no other may follow. */
  private void fail(Throwable cause) {
    failure = cause;
    end();
  }

  private void requireUsable() throws StorageException {
    if (closed) {
      throw wasClosed();
    }
    Throwable cause = failure;
    if (cause != null) {
      throw failed(cause);
    }
  }

  private ClosedException wasClosed() {
    return new ClosedException("the snapshot of version " + state.version() + " was closed");
  }

  /** A damaged file counts as unavailable, or an elector would end with the only good copy. */
  private StorageException failed(Throwable cause) {
    return cause instanceof IllegalArgumentException malformed
        ? RegistryStateMachine.damaged(malformed)
        : new UnavailableException(
            "the records of version "
                + state.version()
                + " cannot be read from the log: "
                + Causes.message(cause),
            cause);
  }

  private void end() {
    left.set(null);
    release();
  }

  private void release() {
    entries.close();
    onRelease.run();
  }

  /** Does not wait for a call in flight. */
  @Override
  public void close() {
    closed = true;
    end();
  }
}

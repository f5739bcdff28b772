package io.registrar.jdbc.internal.session;

import io.registrar.jdbc.internal.HeadRow;
import io.registrar.spi.ClosedException;
import io.registrar.spi.FencedException;
import io.registrar.spi.Header;
import io.registrar.spi.Snapshot;
import io.registrar.spi.StorageException;
import io.registrar.spi.StoredRecord;
import java.util.Optional;

/** A session's snapshot, which reports whether it has been read. */
public interface SessionSnapshot extends Snapshot {
  /** Whether nothing is left to read. May be called by any thread. */
  boolean isOver();

  /**
   * The snapshot of a session that was fenced before its state could be read. It has the head at
   * the takeover, but no records.
   */
  final class Overtaken implements SessionSnapshot {
    private final HeadRow atFence;
    private final long nowEpoch;
    private volatile boolean closed;

    public Overtaken(HeadRow atFence, long nowEpoch) {
      this.atFence = atFence;
      this.nowEpoch = nowEpoch;
    }

    @Override
    public long version() {
      return atFence.version();
    }

    @Override
    public long epoch() {
      return atFence.epoch();
    }

    @Override
    public Header header() {
      return atFence.header();
    }

    @Override
    public Optional<StoredRecord> next() throws StorageException {
      if (closed) {
        throw new ClosedException("the snapshot of version " + version() + " was closed");
      }
      throw new FencedException(
          "epoch " + epoch() + " was fenced by epoch " + nowEpoch + " before it was read");
    }

    @Override
    public boolean isOver() {
      return true;
    }

    @Override
    public void close() {
      closed = true;
    }
  }
}

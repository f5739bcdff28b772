package io.registrar.internal.elector.follow;

import io.registrar.spi.ChangeFeed;
import io.registrar.spi.StorageException;
import org.jspecify.annotations.Nullable;

/**
 * Opens the feed that continues a read of all records as soon as that read's version is known. By
 * the time that the records are decoded and verified, a busy storage has forgotten the commits
 * after it. Serves one read, and one thread.
 */
final class ReadAhead implements AutoCloseable {
  /** Opens a storage's feed. */
  interface Feeds {
    ChangeFeed after(long version) throws StorageException;
  }

  private final Feeds feeds;
  private @Nullable ChangeFeed begun;

  ReadAhead(Feeds feeds) {
    this.feeds = feeds;
  }

  void begin(long version) throws StorageException {
    begun = EagerFeed.start(feeds.after(version));
  }

  /**
   * The feed that was begun, or else a new one.
   *
   * @param version the one that was read, if a read was begun
   */
  ChangeFeed feedAfter(long version) throws StorageException {
    return begun == null ? feeds.after(version) : begun;
  }

  @Override
  public void close() {
    if (begun != null) {
      begun.close();
    }
  }
}

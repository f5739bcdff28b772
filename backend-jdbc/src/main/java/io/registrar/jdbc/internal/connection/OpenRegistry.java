package io.registrar.jdbc.internal.connection;

import io.registrar.spi.ClosedException;
import io.registrar.spi.HeadLookup;
import io.registrar.spi.Limits;
import io.registrar.spi.StorageException;
import io.registrar.spi.support.Deadline;
import java.sql.SQLException;

/** What sessions, feeds and the election need of the storage that has made them. */
public interface OpenRegistry {
  Database database();

  HighWaterMark highWater();

  Limits limits();

  /** Throws if the storage is closed, or a failure was recorded. */
  void requireOpen() throws StorageException;

  /** The exception for a call that has failed. */
  StorageException failed(String tried, Deadline within, SQLException e);

  /** Remembers a failure after which nothing of this storage may be trusted. */
  void recordFailure(StorageException e);

  /** Tracks a resource, so that it is closed with the storage. */
  <R extends Resource> R track(R resource) throws ClosedException;

  /** Stops tracking a resource that has been closed. */
  void untrack(Resource resource);

  /** A resource that is closed with its storage. */
  interface Resource {
    void close();

    /** Is told the head that another call has read. Must not block. */
    default void onHead(HeadLookup.Head head) {}
  }
}

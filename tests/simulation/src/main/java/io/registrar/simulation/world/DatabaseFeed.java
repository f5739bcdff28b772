package io.registrar.simulation.world;

import io.registrar.simulation.world.Connection.Interrupts;
import io.registrar.simulation.world.Connection.Late;
import io.registrar.spi.ChangeEvent;
import io.registrar.spi.ChangeFeed;
import io.registrar.spi.ClosedException;
import io.registrar.spi.StorageException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.CompletableFuture;

/** Is woken by each commit, and then fetches all that it lacks. */
final class DatabaseFeed implements ChangeFeed {
  private final DatabaseServer server;
  private final Connection connection;
  private final Deque<ChangeEvent> fetched = new ArrayDeque<>();
  private CompletableFuture<Boolean> waiting = new CompletableFuture<>();
  private long position;
  private boolean closed;

  DatabaseFeed(DatabaseServer server, Connection connection, long position) {
    this.server = server;
    this.connection = connection;
    this.position = position;
  }

  @Override
  public ChangeEvent next(Duration timeout) throws StorageException {
    if (fetched.isEmpty() && !mustAsk() && !closed && !connection.isClosed()) {
      waiting = server.changed.copy();
      connection.await(waiting, timeout, Late.IS_DROPPED, Interrupts.END_THE_WAIT);
    }
    connection.requireOpen();
    if (closed) {
      throw new ClosedException("the feed was closed");
    } else if (fetched.isEmpty() && mustAsk()) {
      fetched.addAll(connection.call(timeout.plusSeconds(2), () -> server.changesAfter(position)));
    }
    ChangeEvent next = fetched.isEmpty() ? new ChangeEvent.Quiet() : fetched.remove();
    position = next instanceof ChangeEvent.Committed it ? it.version() : position;
    return next;
  }

  private boolean mustAsk() {
    return position != server.version
        || connection.isCut()
        || Thread.currentThread().isInterrupted();
  }

  @Override
  public void close() {
    closed = true;
    waiting.cancel(false);
  }
}

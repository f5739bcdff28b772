package io.registrar.log.registry;

import io.registrar.internal.base.backend.AbstractSnapshot;
import io.registrar.log.internal.port.LogClient;
import io.registrar.log.paxos.Bytes;
import io.registrar.spi.ClosedException;
import io.registrar.spi.StorageException;
import io.registrar.spi.StoredRecord;
import io.registrar.spi.UnavailableException;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.Queue;

/** A snapshot that is streamed from a remote member as it is read. */
final class RemoteSnapshot extends AbstractSnapshot {
  private final LogClient.Response response;
  private final Duration timeout;
  private final Queue<StoredRecord> buffered = new ArrayDeque<>();
  private volatile boolean closed;

  private RemoteSnapshot(LogClient.Response response, Duration timeout, ResponseCodec.Head head) {
    super(head.version(), head.epoch(), head.header());
    this.response = response;
    this.timeout = timeout;
  }

  /** Waits for the first part. The response is closed with the snapshot, or if this fails. */
  static RemoteSnapshot of(LogClient.Response response, Duration timeout)
      throws UnavailableException {
    try {
      Bytes first =
          response.next(timeout).orElseThrow(() -> new IOException("the response is empty"));
      return new RemoteSnapshot(response, timeout, ResponseCodec.readHead(first));
    } catch (IOException e) {
      response.close();
      throw RegistryClient.unavailable(e);
    }
  }

  @Override
  public Optional<StoredRecord> next() throws StorageException {
    try {
      while (!closed && buffered.isEmpty()) {
        Optional<Bytes> part = response.next(timeout);
        if (part.isEmpty()) {
          return Optional.empty();
        }
        buffered.addAll(ResponseCodec.readRecords(part.get()));
      }
    } catch (IOException e) {
      if (!closed) {
        throw RegistryClient.unavailable(e);
      }
    }
    if (closed) {
      throw new ClosedException("the snapshot of version " + version() + " was closed");
    }
    return Optional.ofNullable(buffered.poll());
  }

  @Override
  public void close() {
    closed = true;
    response.close();
  }
}

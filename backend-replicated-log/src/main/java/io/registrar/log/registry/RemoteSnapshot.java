package io.registrar.log.registry;

import io.registrar.log.internal.port.LogClient;
import io.registrar.log.paxos.Bytes;
import io.registrar.spi.ClosedException;
import io.registrar.spi.Header;
import io.registrar.spi.Snapshot;
import io.registrar.spi.StorageException;
import io.registrar.spi.StoredRecord;
import io.registrar.spi.UnavailableException;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.Queue;

/** A snapshot that is streamed from a remote member as it is read. */
final class RemoteSnapshot implements Snapshot {
  private final LogClient.Response response;
  private final Duration timeout;
  private final ResponseCodec.Head head;
  private final Queue<StoredRecord> buffered = new ArrayDeque<>();
  private volatile boolean closed;

  private RemoteSnapshot(LogClient.Response response, Duration timeout, ResponseCodec.Head head) {
    this.response = response;
    this.timeout = timeout;
    this.head = head;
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
  public long version() {
    return head.version();
  }

  @Override
  public long epoch() {
    return head.epoch();
  }

  @Override
  public Header header() {
    return head.header();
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

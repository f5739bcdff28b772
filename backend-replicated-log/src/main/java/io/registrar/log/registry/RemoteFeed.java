package io.registrar.log.registry;

import io.registrar.log.internal.port.LogClient;
import io.registrar.log.paxos.Bytes;
import io.registrar.spi.ChangeEvent;
import io.registrar.spi.ChangeFeed;
import io.registrar.spi.ClosedException;
import io.registrar.spi.StorageException;
import io.registrar.spi.UnavailableException;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A change feed from a remote member. After a lost connection it resumes at the last version. */
final class RemoteFeed implements ChangeFeed {
  /** Requests the changes after a version. */
  interface Requester {
    LogClient.Response after(long version) throws UnavailableException;
  }

  private final Requester requester;
  private long version;
  private Optional<ChangeEvent> last = Optional.empty();
  private volatile boolean closed;
  private volatile LogClient.@Nullable Response response;

  RemoteFeed(Requester requester, long afterVersion) {
    this.requester = requester;
    this.version = afterVersion;
  }

  @Override
  public ChangeEvent next(Duration timeout) throws StorageException {
    requireOpen();
    if (last.isPresent()) {
      return last.get();
    }
    LogClient.Response current = response;
    if (current == null) {
      current = requester.after(version);
      response = current;
      if (closed) {
        // A concurrent close may have missed this response.
        current.close();
      }
    }
    try {
      ChangeEvent event = read(current.next(timeout));
      if (event instanceof ChangeEvent.Committed commit) {
        version = commit.version();
      } else {
        last = Optional.of(event);
      }
      return event;
    } catch (SocketTimeoutException quiet) {
      return new ChangeEvent.Quiet();
    } catch (IOException e) {
      current.close();
      response = null;
      requireOpen();
      throw RegistryClient.unavailable(e);
    }
  }

  private static ChangeEvent read(Optional<Bytes> part) throws IOException {
    return ResponseCodec.readChange(
        part.orElseThrow(() -> new IOException("the member has ended the change feed")));
  }

  private void requireOpen() throws ClosedException {
    if (closed) {
      throw new ClosedException("the feed was closed");
    }
  }

  @Override
  public void close() {
    closed = true;
    LogClient.Response current = response;
    if (current != null) {
      current.close();
    }
  }
}

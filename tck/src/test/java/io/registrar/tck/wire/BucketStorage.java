package io.registrar.tck.wire;

import io.registrar.spi.Capability;
import io.registrar.spi.ChangeFeed;
import io.registrar.spi.Floor;
import io.registrar.spi.Snapshot;
import io.registrar.spi.StorageException;
import io.registrar.spi.StorageSession;
import io.registrar.spi.StoredRecord;
import io.registrar.spi.UnavailableException;
import io.registrar.spi.support.CopiedSnapshot;
import io.registrar.spi.support.Deadline;
import io.registrar.testing.ForwardingStorage;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/**
 * A {@link WireStorage} with the habits of an object store: {@code open} creates the registry, and
 * {@code read} fetches all pages at once, which a clean-up may delete. It makes one mistake.
 */
final class BucketStorage extends ForwardingStorage {
  /** The key of the oldest version whose pages are still there. */
  static final String OLDEST = "oldest";

  private static final int PAGE = 500;

  private final WireClient client;
  private final WireMistake mistake;
  private final Set<String> sent = ConcurrentHashMap.newKeySet();
  private final CompletableFuture<Boolean> closed = new CompletableFuture<>();

  BucketStorage(WireClient client, WireMistake mistake) {
    super(new WireStorage(client));
    this.client = client;
    this.mistake = mistake;
  }

  @Override
  public Set<Capability> capabilities() {
    return Set.of(Capability.DURABLE, Capability.SHARED, Capability.CHANGES);
  }

  @Override
  public StorageSession acquire(String owner, Floor floor, Duration timeout)
      throws StorageException {
    StorageSession session = super.acquire(owner, floor, timeout);
    return switch (mistake) {
      case CLOSE_UNDOES, CLOSE_REPLAYS -> new TidyingSession(session, client, mistake);
      case SKIPS_WHAT_FAILED, SKIPS_KNOWN_VALUES -> new SkippingSession(session, sent, mistake);
      default -> session;
    };
  }

  @Override
  public Snapshot read(Duration timeout) throws StorageException {
    try (Snapshot pages = super.read(timeout)) {
      List<StoredRecord> records = new ArrayList<>();
      boolean gone = false;
      int count = 0;
      for (Optional<StoredRecord> next = pages.next(); next.isPresent(); next = pages.next()) {
        gone = count++ % PAGE == 0 ? isGone(pages.version(), Deadline.after(timeout)) : gone;
        if (!gone) {
          records.add(next.get());
        } else if (mistake != WireMistake.SKIPS_WHAT_IS_GONE) {
          throw new UnavailableException("version " + pages.version() + " has been cleaned up");
        }
      }
      return new CopiedSnapshot(
          pages.version(), pages.epoch(), pages.header(), records.iterator(), client::isClosed);
    } catch (UnavailableException e) {
      if (mistake == WireMistake.HANGS) {
        closed.join();
      }
      throw e;
    }
  }

  @Override
  public ChangeFeed changes(long afterVersion) throws StorageException {
    ChangeFeed feed = super.changes(afterVersion);
    return mistake == WireMistake.WAITS_AGAIN_FROM_NOW ? new RestartingFeed(feed, client) : feed;
  }

  @Override
  public void close() {
    closed.complete(true);
    super.close();
  }

  private boolean isGone(long version, Deadline end) throws UnavailableException {
    try {
      return version < WireLayout.number(client.get(WireMessage.LATEST, end, OLDEST).value(OLDEST));
    } catch (IOException e) {
      throw client.unavailable("reading a page", end, e);
    }
  }
}

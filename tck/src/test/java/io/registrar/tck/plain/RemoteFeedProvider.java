package io.registrar.tck.plain;

import io.registrar.spi.ChangeEvent;
import io.registrar.spi.ChangeFeed;
import io.registrar.spi.MergedChanges;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageException;
import io.registrar.spi.StorageSettings;
import io.registrar.spi.UnavailableException;
import io.registrar.testing.ForwardingStorage;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * A followed storage, shared within this JVM, each of whose events takes a round trip to a {@link
 * PlainServer}.
 */
public class RemoteFeedProvider extends RemotePlainStorageProvider {
  private static final Map<Path, Storage> ENGINES = new ConcurrentHashMap<>();

  /** The next event, which is lost unless the round trip succeeds first. */
  protected ChangeEvent fetch(ChangeFeed feed, PlainStore wire, Duration timeout)
      throws StorageException {
    wire.read();
    return feed.next(timeout);
  }

  @Override
  public Storage open(StorageSettings settings, Duration timeout) throws StorageException {
    InetSocketAddress server =
        new InetSocketAddress(InetAddress.getLoopbackAddress(), settings.get(PORT));
    PlainStore wire = new RemotePlainStore(server, "feed", this::follows);
    Path directory = settings.workDirectory().resolve(settings.registry().text());
    try {
      Files.createDirectories(directory);
    } catch (IOException e) {
      throw new UnavailableException("cannot create " + directory, e);
    }
    ENGINES.putIfAbsent(
        directory, new FollowedPlainStorage().open(new SharedPlainFiles(directory)));
    class Remote extends ForwardingStorage implements MergedChanges {
      Remote() {
        super(ENGINES.get(directory));
      }

      @Override
      public ChangeFeed mergedChanges(long afterVersion) throws StorageException {
        return changes(afterVersion);
      }

      @Override
      public ChangeFeed changes(long afterVersion) throws StorageException {
        ChangeFeed feed = super.changes(afterVersion);
        return new ChangeFeed() {
          @Override
          public ChangeEvent next(Duration wait) throws StorageException {
            return fetch(feed, wire, wait);
          }

          @Override
          public void close() {
            feed.close();
          }
        };
      }

      @Override
      public void close() {
        // The engine outlives its clients.
      }
    }
    return new Remote();
  }

  /** Broken: the position moves on before the event has arrived. */
  public static class MovesOnBeforeItArrives extends RemoteFeedProvider {
    @Override
    protected ChangeEvent fetch(ChangeFeed feed, PlainStore wire, Duration timeout)
        throws StorageException {
      ChangeEvent event = feed.next(timeout);
      wire.read();
      return event;
    }
  }
}

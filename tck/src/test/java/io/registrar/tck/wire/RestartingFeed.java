package io.registrar.tck.wire;

import io.registrar.spi.ChangeEvent;
import io.registrar.spi.ChangeFeed;
import io.registrar.spi.StorageException;
import io.registrar.spi.UnavailableException;
import java.time.Duration;

/** Makes the mistake {@link WireMistake#WAITS_AGAIN_FROM_NOW}. */
final class RestartingFeed implements ChangeFeed {
  private final WireClient client;
  private volatile ChangeFeed feed;
  private boolean cutWhileWaiting;

  RestartingFeed(ChangeFeed feed, WireClient client) {
    this.feed = feed;
    this.client = client;
  }

  @Override
  public ChangeEvent next(Duration timeout) throws StorageException {
    if (cutWhileWaiting) {
      feed = new WireFeed(client, new WireStorage(client).readHead(timeout).version());
      cutWhileWaiting = false;
    }
    ChangeEvent ready = feed.next(Duration.ZERO);
    if (!(ready instanceof ChangeEvent.Quiet)) {
      return ready;
    }
    try {
      return feed.next(timeout);
    } catch (UnavailableException e) {
      cutWhileWaiting = true;
      throw e;
    }
  }

  @Override
  public void close() {
    feed.close();
  }
}

package io.registrar.tck.wire;

import io.registrar.spi.Batch;
import io.registrar.spi.CommitUnknownException;
import io.registrar.spi.DamagedException;
import io.registrar.spi.Header;
import io.registrar.spi.StorageException;
import io.registrar.spi.StorageSession;
import io.registrar.spi.support.Deadline;
import io.registrar.testing.ForwardingSession;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Makes the mistake {@link ServerMistake#CLOSE_DELETES_LARGE_PARTS}. A key that names the commit's
 * header stands for its deleted parts, and a read of that commit reports the damage.
 */
final class PartsDeletingSession extends ForwardingSession {
  private static final String DELETED = "parts deleted";
  private static final int LARGE = 100_000;

  private final WireClient client;
  private volatile @Nullable Header inDoubt;

  PartsDeletingSession(StorageSession session, WireClient client) {
    super(session);
    this.client = client;
  }

  static void requireParts(WireClient client, Header header, Deadline end) throws StorageException {
    try {
      if (client
          .get(WireMessage.LATEST, end, DELETED)
          .value(DELETED)
          .equals(WireLayout.value(header.bytes()))) {
        throw new DamagedException("the head names parts of a batch that are gone");
      }
    } catch (IOException e) {
      throw client.unavailable("reading the parts", end, e);
    }
  }

  @Override
  public long commit(Batch batch, Duration timeout) throws StorageException {
    try {
      return super.commit(batch, timeout);
    } catch (CommitUnknownException e) {
      boolean large = batch.puts().stream().mapToLong(put -> put.value().length).sum() > LARGE;
      inDoubt = large ? batch.header() : null;
      throw e;
    }
  }

  @Override
  public void close() {
    super.close();
    Header header = inDoubt;
    inDoubt = null;
    Deadline end = Deadline.after(Duration.ofSeconds(5));
    try {
      if (header != null && !header.equals(latestHeader(end))) {
        client.write(Map.of(), Map.of(DELETED, WireLayout.value(header.bytes())), end);
      }
    } catch (IOException partsAreLeft) {
      return;
    }
  }

  private Header latestHeader(Deadline end) throws IOException {
    return WireLayout.Head.parse(
            client.get(WireMessage.LATEST, end, WireLayout.HEAD).value(WireLayout.HEAD))
        .header();
  }
}

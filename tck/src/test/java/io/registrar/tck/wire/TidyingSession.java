package io.registrar.tck.wire;

import io.registrar.spi.Batch;
import io.registrar.spi.CommitUnknownException;
import io.registrar.spi.StorageException;
import io.registrar.spi.StorageSession;
import io.registrar.spi.support.Deadline;
import io.registrar.testing.ForwardingSession;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Makes the mistakes {@link WireMistake#CLOSE_UNDOES} and {@link WireMistake#CLOSE_REPLAYS}. */
final class TidyingSession extends ForwardingSession {
  private final WireClient client;
  private final WireMistake mistake;
  private long version;
  private @Nullable Batch inDoubt;

  TidyingSession(StorageSession session, WireClient client, WireMistake mistake) {
    super(session);
    this.client = client;
    this.mistake = mistake;
    version = session.snapshot().version();
  }

  @Override
  public synchronized long commit(Batch batch, Duration timeout) throws StorageException {
    try {
      version = super.commit(batch, timeout);
      return version;
    } catch (CommitUnknownException e) {
      inDoubt = batch;
      throw e;
    }
  }

  @Override
  public synchronized void close() {
    super.close();
    Batch batch = inDoubt;
    inDoubt = null;
    try {
      if (batch != null && mistake == WireMistake.CLOSE_UNDOES) {
        undo(Deadline.after(Duration.ofSeconds(5)));
      } else if (batch != null) {
        replay(batch, Deadline.after(Duration.ofSeconds(5)));
      }
    } catch (IOException leftAsItIs) {
      return;
    }
  }

  /** Puts the head back, if the commit has moved it and nobody has acquired since. */
  private void undo(Deadline end) throws IOException {
    WireMessage.Reply now = client.get(WireMessage.LATEST, end, WireLayout.HEAD);
    String head = now.value(WireLayout.HEAD);
    if (WireLayout.Head.parse(head).version() > version) {
      String before = client.get(now.revision() - 1, end, WireLayout.HEAD).value(WireLayout.HEAD);
      client.write(
          Map.of(WireLayout.EPOCH, Long.toString(epoch())), Map.of(WireLayout.HEAD, before), end);
    }
  }

  private void replay(Batch batch, Deadline end) throws IOException {
    String head = client.get(WireMessage.LATEST, end, WireLayout.HEAD).value(WireLayout.HEAD);
    if (WireLayout.Head.parse(head).version() != version) {
      return;
    }
    Map<String, String> writes = new HashMap<>();
    batch.deletes().forEach(key -> writes.put(WireLayout.RECORDS + WireLayout.name(key), ""));
    batch
        .puts()
        .forEach(
            put ->
                writes.put(
                    WireLayout.RECORDS + WireLayout.name(put.key()),
                    WireLayout.value(put.value())));
    writes.put(
        WireLayout.HEAD,
        new WireLayout.Head(version + 1, WireLayout.nonce(), batch.header()).text());
    client.write(Map.of(WireLayout.HEAD, head), writes, end);
  }
}

package io.registrar.tck.wire;

import io.registrar.spi.Batch;
import io.registrar.spi.StorageException;
import io.registrar.spi.StorageSession;
import io.registrar.spi.StoredRecord;
import io.registrar.testing.ForwardingSession;
import java.time.Duration;
import java.util.Set;

/** Leaves out of a batch the values that its storage believes the server to have. */
final class SkippingSession extends ForwardingSession {
  private final Set<String> sent;
  private final WireMistake mistake;

  SkippingSession(StorageSession session, Set<String> sent, WireMistake mistake) {
    super(session);
    this.sent = sent;
    this.mistake = mistake;
  }

  @Override
  public long commit(Batch batch, Duration timeout) throws StorageException {
    Batch.Builder rest = Batch.of(batch.header());
    batch.deletes().forEach(rest::delete);
    batch.puts().stream()
        .filter(put -> !sent.contains(text(put)))
        .forEach(put -> rest.put(put.key(), put.value()));
    try {
      long version = super.commit(rest.build(), timeout);
      if (mistake == WireMistake.SKIPS_KNOWN_VALUES) {
        remember(batch, 1);
      }
      return version;
    } catch (StorageException e) {
      if (mistake == WireMistake.SKIPS_WHAT_FAILED) {
        remember(batch, 9); // shorter values recur without a retry
      }
      throw e;
    }
  }

  private void remember(Batch batch, int leastBytes) {
    batch.puts().stream()
        .filter(put -> put.value().length >= leastBytes)
        .forEach(put -> sent.add(text(put)));
  }

  private static String text(StoredRecord put) {
    return put.key() + " " + WireLayout.value(put.value());
  }
}

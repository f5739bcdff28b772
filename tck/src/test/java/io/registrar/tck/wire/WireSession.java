package io.registrar.tck.wire;

import io.registrar.spi.Batch;
import io.registrar.spi.CommitUnknownException;
import io.registrar.spi.FencedException;
import io.registrar.spi.Floor;
import io.registrar.spi.Limits;
import io.registrar.spi.Snapshot;
import io.registrar.spi.StorageException;
import io.registrar.spi.StorageSession;
import io.registrar.spi.support.Deadline;
import io.registrar.spi.support.SessionState;
import io.registrar.tck.wire.WireLayout.Head;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/** Commits in two requests: a copy of the changes for feeds, then the conditional write. */
final class WireSession implements StorageSession {
  private final WireClient client;
  private final WireSnapshot snapshot;
  private final Floor floor;
  private final Limits limits;
  private final String epoch;
  private final SessionState state;
  private String head;

  WireSession(WireClient client, WireSnapshot snapshot, Floor floor, Limits limits) {
    this.limits = limits;
    this.client = client;
    this.snapshot = snapshot;
    this.floor = floor;
    epoch = Long.toString(snapshot.epoch());
    head = snapshot.headText;
    state = new SessionState(snapshot.epoch(), snapshot::isOver);
  }

  @Override
  public long epoch() {
    return snapshot.epoch();
  }

  @Override
  public Snapshot snapshot() {
    return snapshot;
  }

  @Override
  public synchronized long commit(Batch batch, Duration timeout) throws StorageException {
    client.requireOpen();
    return state.commit(() -> write(batch, Deadline.after(timeout)));
  }

  @Override
  public void confirm(Duration timeout) throws StorageException {
    client.requireOpen();
    Deadline end = Deadline.after(timeout);
    state.confirm(
        () -> {
          try {
            if (!client
                .get(WireMessage.LATEST, end, WireLayout.EPOCH)
                .value(WireLayout.EPOCH)
                .equals(epoch)) {
              throw fenced();
            }
          } catch (IOException e) {
            throw client.unavailable("confirm", end, e);
          }
        });
  }

  @Override
  public synchronized void close() {
    state.close();
    snapshot.close();
  }

  private long write(Batch batch, Deadline end) throws StorageException {
    limits.check(batch);
    long before = Head.parse(head).version();
    Head next = new Head(Math.max(before, floor.version()) + 1, WireLayout.nonce(), batch.header());
    try {
      // Nobody looks at these until the log names their nonce.
      client.write(
          Map.of(),
          changes(batch, WireLayout.changesPrefix(next.nonce()), WireFeed.DELETED),
          end.share(50));
    } catch (IOException e) {
      throw client.unavailable("commit", end, e);
    }
    Map<String, String> writes = changes(batch, WireLayout.RECORDS, WireMessage.ABSENT);
    writes.put(WireLayout.HEAD, next.text());
    writes.put(WireLayout.logKey(before), logEntry(next));
    try {
      if (!client.write(unchanged(), writes, end.share(50)).done()) {
        throw fenced();
      }
    } catch (IOException lost) {
      mustHaveTakenEffect(next, lost, end);
    }
    head = next.text();
    return next.version();
  }

  /** Rule 5.2: first makes sure that the request can no longer succeed, then looks. */
  private void mustHaveTakenEffect(Head next, IOException lost, Deadline end)
      throws StorageException {
    Head old = Head.parse(head);
    String guarded = new Head(old.version(), WireLayout.nonce(), old.header()).text();
    String log = WireLayout.logKey(old.version());
    try {
      if (client.write(unchanged(), Map.of(WireLayout.HEAD, guarded), end).done()) {
        head = guarded;
        throw client.unavailable("commit", end, lost);
      }
      if (!client.get(WireMessage.LATEST, end, log).value(log).equals(logEntry(next))) {
        throw fenced();
      }
    } catch (IOException e) {
      throw new CommitUnknownException("a commit's reply was lost, and not found within " + end, e);
    }
  }

  private Map<String, String> unchanged() {
    return Map.of(WireLayout.EPOCH, epoch, WireLayout.HEAD, head);
  }

  private String logEntry(Head next) {
    return epoch + " " + next.text();
  }

  private static Map<String, String> changes(Batch batch, String prefix, String deleted) {
    Map<String, String> writes = new HashMap<>();
    batch.deletes().forEach(key -> writes.put(prefix + WireLayout.name(key), deleted));
    batch
        .puts()
        .forEach(
            put -> writes.put(prefix + WireLayout.name(put.key()), WireLayout.value(put.value())));
    return writes;
  }

  private FencedException fenced() {
    return new FencedException("another has acquired since epoch " + epoch);
  }
}

package io.registrar.tck.wire;

import io.registrar.spi.Batch;
import io.registrar.spi.ChangeEvent;
import io.registrar.spi.ChangeFeed;
import io.registrar.spi.ClosedException;
import io.registrar.spi.RecordKey;
import io.registrar.spi.StorageException;
import io.registrar.spi.support.Deadline;
import io.registrar.tck.wire.WireLayout.Head;
import io.registrar.tck.wire.WireMessage.Reply;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.locks.LockSupport;

/** Polls the log for the commit after its position, then fetches that commit's changes in pages. */
final class WireFeed implements ChangeFeed {
  /** In a commit's changes, the value of a record that it deleted. */
  static final String DELETED = "-";

  private static final Duration POLL = Duration.ofMillis(20);

  /** The time allowed for requests, even if the caller's wait for a commit is shorter. */
  private static final Duration REQUESTS = Duration.ofSeconds(1);

  private final WireClient client;
  private long position;
  private boolean lost;
  private volatile boolean closed;

  WireFeed(WireClient client, long afterVersion) {
    this.client = client;
    this.position = afterVersion;
  }

  @Override
  public ChangeEvent next(Duration timeout) throws StorageException {
    Deadline end = Deadline.after(timeout);
    do {
      client.requireOpen();
      if (closed) {
        throw new ClosedException("the feed was closed");
      } else if (lost) {
        return new ChangeEvent.StartFromSnapshot(0);
      }
      try {
        Optional<ChangeEvent> event = poll(end.leaves(REQUESTS) ? end : Deadline.after(REQUESTS));
        if (event.isPresent()) {
          return event.get();
        }
      } catch (IOException e) {
        throw client.unavailable("following", end, e);
      }
      LockSupport.parkNanos(end.atMost(POLL).leftNanos());
    } while (!end.hasPassed());
    return new ChangeEvent.Quiet();
  }

  @Override
  public void close() {
    closed = true;
  }

  private Optional<ChangeEvent> poll(Deadline end) throws IOException {
    String log = WireLayout.logKey(position);
    Reply reply = client.get(WireMessage.LATEST, end, log, WireLayout.HEAD);
    if (reply.value(log).equals(WireMessage.ABSENT)) {
      lost = Head.parse(reply.value(WireLayout.HEAD)).version() != position;
      return lost ? Optional.of(new ChangeEvent.StartFromSnapshot(0)) : Optional.empty();
    }
    String[] entry = reply.value(log).split(" ", 2);
    Head head = Head.parse(entry[1]);
    Batch batch = changes(head, end);
    // Advance only after the whole commit has been fetched.
    position = head.version();
    return Optional.of(new ChangeEvent.Committed(position, Long.parseLong(entry[0]), batch));
  }

  private Batch changes(Head head, Deadline end) throws IOException {
    Batch.Builder batch = Batch.of(head.header());
    String prefix = WireLayout.changesPrefix(head.nonce());
    TreeMap<String, String> page = client.page(WireMessage.LATEST, prefix, prefix, end).values();
    while (!page.isEmpty()) {
      page.forEach(
          (name, value) -> {
            RecordKey key = WireLayout.key(name.substring(prefix.length()));
            if (value.equals(DELETED)) {
              batch.delete(key);
            } else {
              batch.put(key, WireLayout.bytes(value));
            }
          });
      page = client.page(WireMessage.LATEST, prefix, page.lastKey(), end).values();
    }
    return batch.build();
  }
}

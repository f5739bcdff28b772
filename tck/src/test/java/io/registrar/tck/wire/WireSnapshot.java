package io.registrar.tck.wire;

import io.registrar.spi.ClosedException;
import io.registrar.spi.Header;
import io.registrar.spi.RecordKey;
import io.registrar.spi.Snapshot;
import io.registrar.spi.StorageException;
import io.registrar.spi.StoredRecord;
import io.registrar.spi.UnavailableException;
import io.registrar.spi.support.Deadline;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The records of one revision, fetched a page at a time. */
final class WireSnapshot implements Snapshot {
  /** The head as the server has it. */
  final String headText;

  private final WireClient client;
  private final long revision;
  private final long epoch;
  private final Duration timeout;
  private TreeMap<String, String> page = new TreeMap<>();
  private String after = WireLayout.RECORDS;
  private volatile boolean exhausted;
  private volatile boolean closed;

  WireSnapshot(WireClient client, WireMessage.Reply epochAndHead, Duration timeout) {
    this.client = client;
    this.revision = epochAndHead.revision();
    this.epoch = WireLayout.number(epochAndHead.value(WireLayout.EPOCH));
    this.headText = epochAndHead.value(WireLayout.HEAD);
    this.timeout = timeout;
  }

  @Override
  public long version() {
    return WireLayout.Head.parse(headText).version();
  }

  @Override
  public long epoch() {
    return epoch;
  }

  @Override
  public Header header() {
    return WireLayout.Head.parse(headText).header();
  }

  @Override
  public Optional<StoredRecord> next() throws StorageException {
    client.requireOpen();
    if (closed) {
      throw new ClosedException("the snapshot was closed");
    }
    if (isOver()) {
      return Optional.empty();
    }
    Map.Entry<String, String> next = page.pollFirstEntry();
    after = next.getKey();
    RecordKey key = WireLayout.key(after.substring(WireLayout.RECORDS.length()));
    return Optional.of(new StoredRecord(key, WireLayout.bytes(next.getValue())));
  }

  /** Fetches the next page if it has to. */
  boolean isOver() throws UnavailableException {
    if (page.isEmpty() && !exhausted && !closed) {
      Deadline end = Deadline.after(timeout);
      try {
        page = client.page(revision, WireLayout.RECORDS, after, end).values();
      } catch (IOException e) {
        throw client.unavailable("reading a page", end, e);
      }
      exhausted = page.isEmpty();
    }
    return exhausted || closed;
  }

  @Override
  public void close() {
    closed = true;
  }
}

package io.registrar.log.registry;

import io.registrar.log.internal.port.HeldEntries;
import io.registrar.log.paxos.Bytes;
import io.registrar.spi.StorageException;
import io.registrar.spi.StoredRecord;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Payloads by position, in place of a log. None can be read once it is closed. */
final class ListedEntries implements HeldEntries {
  static final Bytes UNREADABLE = Bytes.EMPTY;

  private final Map<Long, Bytes> payloads;
  volatile boolean closed;
  volatile int reads;

  ListedEntries(Map<Long, Bytes> payloads) {
    this.payloads = payloads;
  }

  static List<StoredRecord> rest(RecordScan scan) throws StorageException {
    List<StoredRecord> records = new ArrayList<>();
    for (Optional<StoredRecord> next = scan.next(); next.isPresent(); next = scan.next()) {
      records.add(next.get());
    }
    return records;
  }

  RecordScan scan(AppliedState state) {
    return new RecordScan(state, this, () -> {});
  }

  @Override
  public synchronized List<Bytes> payloads(long from, long through) throws IOException {
    reads++;
    List<Bytes> found = new ArrayList<>();
    for (long at = from; at <= through; at++) {
      Bytes payload = payloads.get(at);
      if (closed || payload == null || payload.equals(UNREADABLE)) {
        throw new IOException("there is no entry at " + at);
      }
      found.add(payload);
    }
    return found;
  }

  @Override
  public void close() {
    closed = true;
  }
}

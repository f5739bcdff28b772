package io.registrar.log.internal.runtime.loop;

import io.registrar.log.internal.consensus.model.DurableRecord;
import io.registrar.log.internal.consensus.model.Entry;
import io.registrar.log.internal.storage.RecordStore;
import io.registrar.log.paxos.Position;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * The entries that are still on their way into the store. The others may have chosen them already,
 * so a reader or a lagging member can ask for them. Thread-safe.
 */
final class UnwrittenEntries {
  private final RecordStore store;
  private final NavigableMap<Long, Entry> entries = new TreeMap<>();

  UnwrittenEntries(RecordStore store) {
    this.store = store;
  }

  synchronized void add(List<DurableRecord> records) {
    for (DurableRecord durable : records) {
      if (durable instanceof DurableRecord.Accepted it) {
        entries.put(it.position().value(), it.vote().entry());
      } else if (durable instanceof DurableRecord.Learned it) {
        entries.put(it.position().value(), it.entry());
      }
    }
  }

  /** Forgets all but these records, because the store has the others now. */
  synchronized void keepOnly(List<DurableRecord> records) {
    entries.clear();
    add(records);
  }

  /** As {@link RecordStore#read}. An entry here is later than one at its position in the store. */
  List<Entry> read(Position from, Position through, int maxBytes) throws IOException {
    long lastStored;
    synchronized (this) {
      Long first = entries.ceilingKey(from.value());
      if (first != null && first == from.value()) {
        return readHere(first, through.value(), maxBytes);
      }
      lastStored = first == null ? through.value() : Math.min(through.value(), first - 1);
    }
    return store.read(from, new Position(lastStored), maxBytes);
  }

  private List<Entry> readHere(long from, long through, int maxBytes) {
    List<Entry> found = new ArrayList<>();
    long bytes = 0;
    for (long at = from; at <= through; at++) {
      Entry entry = entries.get(at);
      if (entry == null) {
        break;
      }
      bytes += entry.content().encodedSize();
      if (bytes > maxBytes && !found.isEmpty()) {
        break;
      }
      found.add(entry);
    }
    return found;
  }
}

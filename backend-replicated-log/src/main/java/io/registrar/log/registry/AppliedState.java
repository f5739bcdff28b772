package io.registrar.log.registry;

import io.registrar.log.paxos.Bytes;
import io.registrar.spi.Header;
import io.registrar.spi.StoredRecord;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.function.LongSupplier;

/**
 * A registry as of one log position. Immutable.
 *
 * @param epoch the current epoch
 * @param version the current version
 * @param header the header written with that version
 * @param records one per key, unordered; the arrays are never modified
 */
record AppliedState(long epoch, long version, Header header, Iterable<StoredRecord> records) {
  /**
   * The records as lazily encoded payloads. There is at least one, to carry the header.
   *
   * @param size asked for each chunk, which ends with the record that reaches so many bytes
   */
  Iterator<Bytes> chunks(LongSupplier size) {
    Iterator<StoredRecord> rows = records.iterator();
    return new Iterator<>() {
      private boolean first = true;

      @Override
      public boolean hasNext() {
        return first || rows.hasNext();
      }

      @Override
      public Bytes next() {
        if (!hasNext()) {
          throw new NoSuchElementException();
        }
        first = false;
        List<StoredRecord> taken = new ArrayList<>();
        long counted = 0;
        long wanted = size.getAsLong();
        while (counted < wanted && rows.hasNext()) {
          StoredRecord next = rows.next();
          taken.add(next);
          counted += next.countedBytes();
        }
        return PayloadCodec.encode(new EntryPayload(header, taken, List.of()));
      }
    };
  }
}

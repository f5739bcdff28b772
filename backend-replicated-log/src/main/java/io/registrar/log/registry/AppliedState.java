package io.registrar.log.registry;

import io.registrar.log.paxos.Bytes;
import io.registrar.spi.Header;
import io.registrar.spi.StoredRecord;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;

/**
 * A registry as of one log position. Immutable.
 *
 * @param epoch the current epoch
 * @param version the current version
 * @param header the header written with that version
 * @param records one per key, unordered; the arrays are never modified
 */
record AppliedState(long epoch, long version, Header header, Iterable<StoredRecord> records) {
  /** Small, because a commit may have to wait for one. */
  private static final int CHUNK_BYTES = 256 << 10;

  /** The records as lazily encoded payloads. There is at least one, to carry the header. */
  Iterator<Bytes> chunks() {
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
        while (counted < CHUNK_BYTES && rows.hasNext()) {
          StoredRecord next = rows.next();
          taken.add(next);
          counted += next.countedBytes();
        }
        return PayloadCodec.encode(new EntryPayload(header, taken, List.of()));
      }
    };
  }
}

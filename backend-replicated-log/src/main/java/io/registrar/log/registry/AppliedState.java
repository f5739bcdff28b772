package io.registrar.log.registry;

import io.registrar.log.paxos.Bytes;
import io.registrar.spi.Header;
import java.util.Iterator;
import java.util.NoSuchElementException;

/**
 * A registry as of one position of the log. Immutable.
 *
 * @param epoch in force
 * @param version in force
 * @param header written with that version
 * @param records as {@link Rows}, each key once, in no order; the arrays are never changed
 */
record AppliedState(long epoch, long version, Header header, Iterable<byte[]> records) {
  /** Small, because a commit may have to wait for one. */
  private static final int CHUNK_BYTES = 256 << 10;

  /** The records as payloads, each encoded when it is asked for; at least one, for the header. */
  Iterator<Bytes> chunks() {
    Iterator<byte[]> rows = records.iterator();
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
        return PayloadCodec.encodeChunk(header, rows, CHUNK_BYTES);
      }
    };
  }
}

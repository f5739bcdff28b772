package io.registrar.log.registry;

import io.registrar.log.paxos.Bytes;
import io.registrar.spi.Header;
import io.registrar.spi.RecordKey;
import io.registrar.spi.StoredRecord;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;

/**
 * An entry's payload: the format number, the header, the puts and the deletes as {@link Rows}; each
 * length or count comes first. The log checksums its entries, so there is no checksum here.
 */
final class PayloadCodec {
  private static final int FORMAT = 1;
  private static final int FIXED_BYTES = 1 + Short.BYTES + 2 * Integer.BYTES;

  /** A payload cut into its {@link Rows}, which are not decoded. */
  record Split(Header header, List<byte[]> puts, List<byte[]> deletes) {}

  private PayloadCodec() {}

  static Bytes encode(EntryPayload contents) {
    // A row is shorter than what rule 2.4 counts for it.
    long most = 0;
    for (StoredRecord put : contents.puts()) {
      most += put.countedBytes();
    }
    for (RecordKey key : contents.deletes()) {
      most += StoredRecord.countedBytes(key);
    }
    ByteBuffer out = begin(contents.header(), most).putInt(contents.puts().size());
    contents.puts().forEach(put -> Rows.write(put, out));
    out.putInt(contents.deletes().size());
    contents.deletes().forEach(key -> Rows.write(key, out));
    return Bytes.copyOf(out.array(), 0, out.position());
  }

  /**
   * A payload that puts the next rows: as many as count for {@code bytes}, or all that are left,
   * which may be none.
   */
  static Bytes encodeChunk(Header header, Iterator<byte[]> rows, int bytes) {
    List<byte[]> taken = new ArrayList<>();
    long counted = 0;
    while (counted < bytes && rows.hasNext()) {
      byte[] row = rows.next();
      taken.add(row);
      counted += Rows.countedBytes(row);
    }
    ByteBuffer out = begin(header, counted).putInt(taken.size());
    taken.forEach(out::put);
    out.putInt(0);
    return Bytes.copyOf(out.array(), 0, out.position());
  }

  private static ByteBuffer begin(Header header, long rowBytes) {
    byte[] bytes = header.bytes();
    return ByteBuffer.allocate(Math.toIntExact(FIXED_BYTES + bytes.length + rowBytes))
        .put((byte) FORMAT)
        .putShort((short) bytes.length)
        .put(bytes);
  }

  /**
   * @throws IllegalArgumentException if it is malformed, or of a later format
   */
  static EntryPayload decode(Bytes payload) {
    Split split = split(payload);
    return new EntryPayload(
        split.header(),
        split.puts().stream().map(Rows::record).toList(),
        split.deletes().stream().map(Rows::key).toList());
  }

  /**
   * @throws IllegalArgumentException if its lengths do not add up, or it is of a later format
   */
  static Split split(Bytes payload) {
    Cursor in = new Cursor(payload);
    long format = in.unsigned(1);
    if (format != FORMAT) {
      throw new IllegalArgumentException("an entry of format " + format);
    }
    Header header = Header.of(in.since(in.skipField(Short.BYTES) + Short.BYTES));
    List<byte[]> puts = new ArrayList<>();
    for (long left = in.unsigned(Integer.BYTES); left > 0; left--) {
      int start = in.skipKey();
      in.skipField(Integer.BYTES);
      puts.add(in.since(start));
    }
    List<byte[]> deletes = new ArrayList<>();
    for (long left = in.unsigned(Integer.BYTES); left > 0; left--) {
      deletes.add(in.since(in.skipKey()));
    }
    if (in.remaining() > 0) {
      throw new IllegalArgumentException("an entry with " + in.remaining() + " bytes too many");
    }
    return new Split(header, puts, deletes);
  }

  /** Each {@code skip} returns where the skipped part began. */
  private static final class Cursor {
    private final Bytes payload;
    private int at;

    Cursor(Bytes payload) {
      this.payload = payload;
    }

    int remaining() {
      return payload.size() - at;
    }

    long unsigned(int bytes) {
      long value = 0;
      for (int i = skip(bytes); i < at; i++) {
        value = value << 8 | payload.at(i) & 0xff;
      }
      return value;
    }

    int skipKey() {
      int start = skipField(1);
      skipField(Short.BYTES);
      return start;
    }

    int skipField(int lengthBytes) {
      return skip(unsigned(lengthBytes)) - lengthBytes;
    }

    private int skip(long bytes) {
      if (bytes > remaining()) {
        throw new IllegalArgumentException("an entry that ends too early");
      }
      int start = at;
      at += (int) bytes;
      return start;
    }

    byte[] since(int start) {
      return payload.toArray(start, at - start);
    }
  }
}

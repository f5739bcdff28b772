package io.registrar.spi.support;

import io.registrar.spi.Candidate;
import io.registrar.spi.DamagedException;
import io.registrar.spi.IncompatibleException;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;
import java.util.zip.CRC32C;

/**
 * The stored format of a {@link CellNote}, big-endian: {@code RGEL}, the format (1 byte), the
 * writer (16), the stamp (8), the lease in milliseconds (4), the holder's id and address if there
 * is one, and the CRC-32C of all that (4). Text is as {@link DataOutputStream#writeUTF} writes it,
 * which keeps every string. Later formats must keep the first five bytes' meaning and the checksum.
 */
final class CellNoteCodec {
  static final int FORMAT = 1;
  private static final int MAGIC = 0x5247454c;
  private static final int FRAME_BYTES = 9;

  private CellNoteCodec() {}

  static byte[] encode(CellNote note) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (DataOutputStream out = new DataOutputStream(bytes)) {
      out.writeInt(MAGIC);
      out.writeByte(FORMAT);
      out.writeLong(note.writer().getMostSignificantBits());
      out.writeLong(note.writer().getLeastSignificantBits());
      out.writeLong(note.stamp());
      out.writeInt((int) note.lease().toMillis());
      if (note.holder().isPresent()) {
        out.writeUTF(note.holder().get().id());
        out.writeUTF(note.holder().get().address());
      }
      out.writeInt(checksum(bytes.toByteArray(), bytes.size()));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return bytes.toByteArray();
  }

  static CellNote decode(byte[] bytes, String place)
      throws DamagedException, IncompatibleException {
    ByteBuffer frame = ByteBuffer.wrap(bytes);
    int end = bytes.length - Integer.BYTES;
    if (bytes.length < FRAME_BYTES || frame.getInt(end) != checksum(bytes, end)) {
      throw new DamagedException(damage(place, "its " + bytes.length + " bytes fail the checksum"));
    }
    try (DataInputStream in = new DataInputStream(new ByteArrayInputStream(bytes, 0, end))) {
      if (in.readInt() != MAGIC) {
        throw new IOException("it does not begin with RGEL");
      }
      int format = in.readUnsignedByte();
      if (format != FORMAT) {
        throw new IncompatibleException(
            ("the election's cell at " + place + " has format " + format)
                + (", and this release reads " + FORMAT + "; run the release that wrote it"));
      }
      return fields(in);
    } catch (IOException | IllegalArgumentException e) {
      throw new DamagedException(damage(place, e.toString()), e);
    }
  }

  private static CellNote fields(DataInputStream in) throws IOException {
    UUID writer = new UUID(in.readLong(), in.readLong());
    long stamp = in.readLong();
    Duration lease = Duration.ofMillis(in.readInt());
    Optional<Candidate> holder =
        in.available() == 0
            ? Optional.empty()
            : Optional.of(new Candidate(in.readUTF(), in.readUTF()));
    if (in.available() > 0) {
      throw new IOException(in.available() + " bytes follow the address");
    }
    return new CellNote(writer, stamp, lease, holder);
  }

  private static String damage(String place, String why) {
    return ("the election's cell at " + place + " is damaged or another program's (" + why + ")")
        + "; if it is this registry's, stop all masters and delete it: it holds no records";
  }

  private static int checksum(byte[] bytes, int length) {
    CRC32C crc = new CRC32C();
    crc.update(bytes, 0, length);
    return (int) crc.getValue();
  }
}

package io.registrar.snapshot;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.registrar.internal.base.message.Causes;
import io.registrar.internal.base.value.Sha256;
import io.registrar.record.Digest;
import io.registrar.record.JsonCodec;
import io.registrar.spi.DamagedException;
import io.registrar.spi.Header;
import io.registrar.spi.IncompatibleException;
import io.registrar.spi.Snapshot;
import io.registrar.spi.StorageException;
import io.registrar.spi.StoredRecord;
import io.registrar.spi.UnavailableException;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.StreamCorruptedException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Optional;
import java.util.zip.GZIPInputStream;
import java.util.zip.ZipException;
import org.jspecify.annotations.Nullable;

/**
 * [For embedders] Reads a snapshot file as a {@link Snapshot}. The end of the records is reported
 * only after the whole file is verified; until then, the records returned may be incomplete.
 *
 * <p>Not thread-safe.
 */
public final class SnapshotReader implements Snapshot {
  private static final JsonCodec<Kind> KIND = JsonCodec.of(Kind.class);
  private static final byte[] END = SnapshotTrailer.BEGINNING.getBytes(StandardCharsets.UTF_8);

  private final String name;
  private final InputStream in;
  private final LineReader lineReader;
  private final MessageDigest read = Sha256.newDigest();
  private final SnapshotHeader header;
  private long records;
  private Digest digest = Digest.EMPTY;
  private boolean ended;

  /**
   * Reads the header.
   *
   * @param name of the file, for messages
   * @param in closed with this
   * @throws IncompatibleException if the stream is not a snapshot, or of a newer format
   */
  SnapshotReader(String name, InputStream in) throws StorageException {
    this.name = name;
    this.in = in;
    try {
      lineReader = new LineReader(new GZIPInputStream(in, 1 << 16));
    } catch (ZipException | EOFException e) {
      throw new IncompatibleException(name + " is not a snapshot: it is not compressed by gzip", e);
    } catch (IOException e) {
      throw unreadable(e);
    }
    header = readHeader();
  }

  private SnapshotHeader readHeader() throws StorageException {
    byte[] first = line().orElseThrow(() -> new DamagedException(name + " is empty"));
    try {
      int format = KIND.decode(first).format();
      if (format > SnapshotHeader.FORMAT) {
        throw new IncompatibleException(
            name
                + " is a snapshot of format "
                + format
                + ", and this program reads format "
                + SnapshotHeader.FORMAT
                + "; use the newer release that wrote it");
      }
      SnapshotHeader parsed = SnapshotWriter.HEADER.decode(first);
      if (format < 1
          || parsed.registry() == null
          || parsed.digest() == null
          || parsed.head() == null) {
        throw new IncompatibleException(
            name + " is not a snapshot: its first line does not identify a registry");
      }
      return parsed;
    } catch (IllegalArgumentException e) {
      throw new IncompatibleException(
          name
              + " is not a snapshot: its first line is not a valid header ("
              + e.getMessage()
              + ")",
          e);
    }
  }

  /** The file's header. */
  public SnapshotHeader describedAs() {
    return header;
  }

  @Override
  public long version() {
    return header.version();
  }

  @Override
  public long epoch() {
    return header.epoch();
  }

  @Override
  public Header header() {
    return Header.of(header.head().getBytes(StandardCharsets.UTF_8));
  }

  /**
   * The next record.
   *
   * @return empty once all records are read and the file is verified
   * @throws DamagedException if any part is changed or missing
   */
  @Override
  public Optional<StoredRecord> next() throws StorageException {
    if (ended) {
      return Optional.empty();
    }
    byte[] line = line().orElseThrow(() -> truncated(null));
    try {
      if (isTrailer(line)) {
        verifyTrailer(SnapshotWriter.LAST.decode(line));
        ended = true;
        return Optional.empty();
      }
      StoredRecord record = RecordLine.read(line);
      records++;
      digest = digest.plus(Digest.of(record.key(), record.value()));
      return Optional.of(record);
    } catch (IllegalArgumentException e) {
      throw new DamagedException(
          name + " is damaged after " + records + " records: " + e.getMessage(), e);
    }
  }

  private void verifyTrailer(SnapshotTrailer last) throws StorageException {
    String found = HexFormat.of().formatHex(read.digest());
    boolean matchesHeader = records == header.records() && digest.equals(header.digest());
    if (last.end() != records
        || !digest.equals(last.digest())
        || !(matchesHeader || header.only() != null)
        || !found.equals(last.sha256())) {
      throw new DamagedException(
          name
              + " is damaged: it declares "
              + header.records()
              + " records, digest "
              + header.digest()
              + " and SHA-256 "
              + last.sha256()
              + ", and has "
              + records
              + ", "
              + digest
              + " and "
              + found);
    }
    if (line().isPresent()) {
      throw new DamagedException(name + " is damaged: data follows its trailer");
    }
  }

  private Optional<byte[]> line() throws StorageException {
    try {
      Optional<byte[]> line = lineReader.next();
      if (line.isPresent() && !isTrailer(line.get())) {
        read.update(line.get());
        read.update((byte) '\n');
      }
      return line;
    } catch (EOFException e) {
      throw truncated(e);
    } catch (ZipException | StreamCorruptedException e) {
      throw new DamagedException(
          name + " is damaged after " + records + " records: " + Causes.message(e), e);
    } catch (IOException e) {
      throw unreadable(e);
    }
  }

  private static boolean isTrailer(byte[] line) {
    return line.length > END.length && Arrays.equals(line, 0, END.length, END, 0, END.length);
  }

  private DamagedException truncated(@Nullable EOFException cause) {
    return new DamagedException(
        name + " is truncated after " + records + " records: its trailer is missing", cause);
  }

  private UnavailableException unreadable(IOException e) {
    return new UnavailableException(name + " cannot be read: " + Causes.message(e), e);
  }

  @Override
  public void close() {
    try {
      in.close();
    } catch (IOException e) {
      throw new UncheckedIOException(name + " cannot be closed", e);
    }
  }

  /** The part of the first line that all formats share. */
  record Kind(@JsonProperty(SnapshotHeader.FORMAT_FIELD) int format) {}
}

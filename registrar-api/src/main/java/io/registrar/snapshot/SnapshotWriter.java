package io.registrar.snapshot;

import io.registrar.internal.base.backend.DamageAdvice;
import io.registrar.internal.base.value.Sha256;
import io.registrar.record.Digest;
import io.registrar.record.JsonCodec;
import io.registrar.spi.DamagedException;
import io.registrar.spi.StoredRecord;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.zip.Deflater;
import java.util.zip.GZIPOutputStream;

/**
 * Writes a snapshot file line by line: header, records, trailer. The records are verified against
 * the header before the trailer is written, so a file with a trailer is complete.
 */
final class SnapshotWriter {
  static final JsonCodec<SnapshotHeader> HEADER = JsonCodec.of(SnapshotHeader.class);
  static final JsonCodec<SnapshotTrailer> LAST = JsonCodec.of(SnapshotTrailer.class);

  private final SnapshotHeader header;
  private final GZIPOutputStream gzip;

  /** Each call of the compressor costs as much as a short line. */
  private final OutputStream out;

  private final MessageDigest lines = Sha256.newDigest();
  private long records;
  private Digest digest = Digest.EMPTY;

  /** Writes the header. */
  SnapshotWriter(OutputStream out, SnapshotHeader header) throws IOException {
    this.header = header;
    this.gzip = new QuickGzip(out);
    this.out = new BufferedOutputStream(gzip);
    line(HEADER.encode(header, null));
    line(new byte[] {'\n'});
  }

  void add(StoredRecord record) throws IOException {
    digest = digest.plus(Digest.of(record.key(), record.value()));
    records++;
    line(RecordLine.write(record));
  }

  /**
   * Writes the trailer; the underlying stream stays open.
   *
   * @throws DamagedException if the records do not match the header
   */
  void finish() throws IOException, DamagedException {
    if (header.only() == null && (records != header.records() || !digest.equals(header.digest()))) {
      throw new DamagedException(
          DamageAdvice.salvage(
              "its header counts "
                  + header.records()
                  + " records with digest "
                  + header.digest()
                  + ", and there are "
                  + records
                  + " with digest "
                  + digest));
    }
    String sha256 = HexFormat.of().formatHex(lines.digest());
    out.write(LAST.encode(new SnapshotTrailer(records, digest, sha256), null));
    out.write('\n');
    out.flush();
    gzip.finish();
    gzip.flush();
  }

  private void line(byte[] bytes) throws IOException {
    lines.update(bytes);
    out.write(bytes);
  }

  /** The fastest compression level: half the time, for a file that is a fifth larger. */
  private static final class QuickGzip extends GZIPOutputStream {
    QuickGzip(OutputStream out) throws IOException {
      super(out, 1 << 16);
      def.setLevel(Deflater.BEST_SPEED);
    }
  }
}

package io.registrar.snapshot;

import io.registrar.Progress;
import io.registrar.RegistryState;
import io.registrar.internal.base.disk.NamedFiles;
import io.registrar.internal.base.disk.PendingFile;
import io.registrar.internal.registrar.header.RegistryHeader;
import io.registrar.spi.DamagedException;
import io.registrar.spi.IncompatibleException;
import io.registrar.spi.Snapshot;
import io.registrar.spi.StorageException;
import io.registrar.spi.StoredRecord;
import io.registrar.spi.UnavailableException;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;
import org.apache.commons.io.TaggedIOException;
import org.apache.commons.io.input.TeeInputStream;
import org.apache.commons.io.output.TaggedOutputStream;

/**
 * [For embedders] One version of a registry in a file. {@link #save} writes any {@link Snapshot},
 * from a storage or a registrar, and {@link #open} reads it back.
 *
 * <p>Records are streamed, so memory use is constant. A partial file never appears under the final
 * name. A path may also be a link, a pipe, a device, or {@code -} for standard input or output.
 */
public final class SnapshotFile {
  private SnapshotFile() {}

  /**
   * Saves a snapshot, read to its end and verified. Blocks.
   *
   * @param file the destination, in an existing directory; replaced if it exists
   * @return the file's header
   * @throws StorageException if the registry could not be read, is damaged, or is still being
   *     filled; no file is made then
   * @throws IOException if the file could not be written; none is left
   */
  public static SnapshotHeader save(Snapshot source, Path file, Progress progress)
      throws StorageException, IOException {
    try (PendingFile pending = PendingFile.of(file)) {
      SnapshotHeader header = write(source, pending.out(), progress);
      pending.publish();
      return header;
    }
  }

  /**
   * Writes the file format to a stream, which stays open. After a failure the output lacks its
   * trailer, which every reader detects.
   */
  public static SnapshotHeader write(Snapshot source, OutputStream out, Progress progress)
      throws StorageException, IOException {
    RegistryHeader head = RegistryHeader.of(source.header());
    if (head.state() == RegistryState.IMPORTING) {
      throw new IncompatibleException(head.inactivity() + ": save the active registry instead");
    }
    return write(source, Selection.ALL, out, progress);
  }

  /**
   * Writes selected records of a registry, in any state, in the same format. The output is marked
   * as partial and cannot be mistaken for a backup: {@link #open(Path)} refuses it.
   */
  public static SnapshotHeader write(
      Snapshot source, Selection only, OutputStream out, Progress progress)
      throws StorageException, IOException {
    SnapshotHeader header = SnapshotHeader.of(source, Instant.now(), only);
    SnapshotWriter writer = new SnapshotWriter(out, header);
    long done = 0;
    for (Optional<StoredRecord> next = source.next(); next.isPresent(); next = source.next()) {
      if (only.includes(next.get().key())) {
        writer.add(next.get());
      }
      progress.reached(++done, header.records());
    }
    writer.finish();
    return header;
  }

  /**
   * Streams the output of a remote {@link #write} to a file while verifying it.
   *
   * @param sent closed after reading
   * @throws DamagedException if the stream is corrupt or truncated; no file is created
   */
  public static SnapshotHeader receive(InputStream sent, Path file, Progress progress)
      throws StorageException, IOException {
    try (PendingFile pending = PendingFile.of(file);
        InputStream copied = new TeeInputStream(sent, new TaggedOutputStream(pending.out()))) {
      SnapshotHeader header;
      try (SnapshotReader reader = new SnapshotReader("the received data", copied)) {
        readThrough(reader, progress);
        header = reader.describedAs();
      } catch (StorageException e) {
        if (e.getCause() instanceof TaggedIOException ofFile) { // and not of the stream
          throw ofFile.getCause();
        }
        throw e;
      }
      pending.publish();
      return header;
    }
  }

  /** A record in the file format: one line of JSON, without its newline. */
  public static String line(StoredRecord record) {
    return new String(RecordLine.write(record), StandardCharsets.UTF_8).stripTrailing();
  }

  /**
   * Opens a file, and reads its header.
   *
   * @throws IncompatibleException if it is not a snapshot, or of a newer format
   * @throws UnavailableException if it cannot be read
   */
  public static SnapshotReader open(Path file) throws StorageException {
    SnapshotReader reader;
    try {
      boolean standard = file.equals(NamedFiles.STANDARD);
      InputStream in =
          new FilterInputStream(standard ? System.in : Files.newInputStream(file)) {
            @Override
            public int available() {
              return 1; // gzip asks whether to read on, which a pipe cannot tell
            }
          };
      reader = open(standard ? "standard input" : file.toString(), in);
    } catch (IOException e) {
      throw new UnavailableException(file + " cannot be read: " + e, e);
    }
    if (reader.describedAs().only() != null) {
      reader.close();
      throw new IncompatibleException(file + " holds only part of a registry and is not a backup");
    }
    return reader;
  }

  /**
   * As {@link #open(Path)}, from a stream.
   *
   * @param name the stream's name, for messages
   * @param in closed with the reader, and if this fails
   */
  public static SnapshotReader open(String name, InputStream in) throws StorageException {
    try {
      return new SnapshotReader(name, in);
    } catch (StorageException e) {
      try {
        in.close();
      } catch (IOException closing) {
        e.addSuppressed(closing);
      }
      throw e;
    }
  }

  /**
   * Reads and verifies a whole file.
   *
   * @throws DamagedException if any part is changed or missing
   */
  public static SnapshotHeader verify(Path file, Progress progress) throws StorageException {
    try (SnapshotReader reader = open(file)) {
      readThrough(reader, progress);
      return reader.describedAs();
    }
  }

  private static void readThrough(SnapshotReader reader, Progress progress)
      throws StorageException {
    long done = 0;
    while (reader.next().isPresent()) {
      progress.reached(++done, reader.describedAs().records());
    }
  }
}

package io.registrar.snapshot;

import io.registrar.Progress;
import io.registrar.RegistryHead;
import io.registrar.RegistryState;
import io.registrar.disk.PendingFile;
import io.registrar.spi.DamagedException;
import io.registrar.spi.IncompatibleException;
import io.registrar.spi.Snapshot;
import io.registrar.spi.StorageException;
import io.registrar.spi.StoredRecord;
import io.registrar.spi.UnavailableException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;

/**
 * A registry as of one version, in a file: {@link #save} makes one of any {@link Snapshot}, a
 * storage's or a registrar's, and {@link #open} makes a snapshot of it again.
 *
 * <p>Records are streamed, so it takes the same memory however many there are. There never is half
 * a file under the final name.
 */
public final class SnapshotFile {
  private SnapshotFile() {}

  /**
   * Saves a snapshot, read to its end and verified. Blocks.
   *
   * @param file its name, in a directory that exists; one that is there already is replaced
   * @return what the file says of itself
   * @throws StorageException if the registry could not be read, is damaged, or not active; no file
   *     is made then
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
   * Writes what would be in the file to a stream, which stays open. If it fails, what was written
   * has no end, and every reader tells that.
   */
  public static SnapshotHeader write(Snapshot source, OutputStream out, Progress progress)
      throws StorageException, IOException {
    requireActive(RegistryHead.of(source));
    return write(source, Selection.ALL, out, progress);
  }

  /**
   * Writes a part of a registry, in any state, in the same form. It says that it is a part, and
   * nobody takes it for a backup: {@link #open(Path)} refuses it.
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

  private static void requireActive(RegistryHead head) throws IncompatibleException {
    if (head.state() != RegistryState.ACTIVE) {
      throw new IncompatibleException(
          "the registry is not active but "
              + head.state()
              + (head.note().isEmpty() ? "" : " (" + head.note() + ")")
              + ": save the one that is led");
    }
  }

  /**
   * Saves what {@link #write} has written elsewhere, as it comes, and verifies it meanwhile.
   *
   * @param sent closed when all was read
   * @throws DamagedException also if it breaks off; no file is made then
   */
  public static SnapshotHeader receive(InputStream sent, Path file, Progress progress)
      throws StorageException, IOException {
    try (PendingFile pending = PendingFile.of(file);
        TeeInputStream teeInputStream = new TeeInputStream(sent, pending.out())) {
      SnapshotHeader header;
      try (SnapshotReader reader = new SnapshotReader("what was sent", teeInputStream)) {
        readThrough(reader, progress);
        header = reader.describedAs();
      } catch (StorageException e) {
        teeInputStream.requireWritten();
        throw e;
      }
      pending.publish();
      return header;
    }
  }

  /** A record as it stands in a file: one line of JSON, without its end. */
  public static String line(StoredRecord record) {
    return new String(RecordLine.write(record), StandardCharsets.UTF_8).stripTrailing();
  }

  /**
   * Opens a file, and reads its header.
   *
   * @throws IncompatibleException if it is no snapshot, or of a newer format
   * @throws UnavailableException if it cannot be read
   */
  public static SnapshotReader open(Path file) throws StorageException {
    SnapshotReader reader;
    try {
      reader = open(file.toString(), Files.newInputStream(file));
    } catch (IOException e) {
      throw new UnavailableException(file + " cannot be read: " + e, e);
    }
    if (reader.describedAs().only() != null) {
      reader.close();
      throw new IncompatibleException(file + " holds a part of a registry, and is no backup of it");
    }
    return reader;
  }

  /**
   * As {@link #open(Path)}, of what comes from elsewhere.
   *
   * @param name what it is, for messages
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
   * Reads all of a file.
   *
   * @throws DamagedException if anything of it is changed or missing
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

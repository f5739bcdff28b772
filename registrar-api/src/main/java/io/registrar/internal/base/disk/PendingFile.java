package io.registrar.internal.base.disk;

import java.io.BufferedOutputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.SyncFailedException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.jspecify.annotations.Nullable;

/**
 * A file that is published atomically. It is written to a temporary sibling ending in {@value
 * #SUFFIX}, readable only by its owner, and renamed when complete. A killed process leaves the
 * temporary file behind, but never a partial target.
 *
 * <p>Links are followed. A pipe, a device or {@code -} (standard output) is written to directly.
 *
 * <p>Used by one thread.
 */
public final class PendingFile implements AutoCloseable {
  /** The suffix of incomplete files. */
  public static final String SUFFIX = ".partial";

  private static final Path STDOUT = Path.of("/dev/stdout");

  private final Path name;
  private final @Nullable Path written; // none for a stream
  private final OutputStream target;
  private final FileChannel channel;
  private final OutputStream out;

  private PendingFile(Path name, @Nullable Path written, OutputStream target, FileChannel channel) {
    this.name = name;
    this.written = written;
    this.target = target;
    this.channel = channel;
    this.out = new BufferedOutputStream(target, 1 << 16);
  }

  /**
   * Starts a file of this name, in a directory that exists.
   *
   * @throws IOException if it cannot be created there, or not for its owner only
   */
  public static PendingFile of(Path name) throws IOException {
    if (NamedFiles.isStream(name)) {
      FileOutputStream stream = NamedFiles.append(name);
      return new PendingFile(name, null, stream, stream.getChannel());
    }
    Path target = NamedFiles.followed(name);
    Path directory = target.getParent();
    if (directory == null || Files.isDirectory(target)) {
      throw new IOException(name + " is a directory");
    }
    Path written = OwnerOnly.createTempFile(directory, target.getFileName() + ".", SUFFIX);
    FileChannel channel = FileChannel.open(written, StandardOpenOption.WRITE);
    return new PendingFile(target, written, Channels.newOutputStream(channel), channel);
  }

  /** The stream to the temporary file. */
  public OutputStream out() {
    return out;
  }

  /**
   * Syncs the file and durably renames it to the target, replacing any existing file. Blocks
   * without a timeout. Logs a warning if the directory is of a kind that cannot be synced.
   *
   * @throws SyncFailedException if the file has its name, but may lose it with the power
   */
  public void publish() throws IOException {
    out.flush();
    if (written != null) {
      channel.force(true);
      target.close();
      NamedFiles.replace(written, name);
    } else if (Files.isRegularFile(name.equals(NamedFiles.STANDARD) ? STDOUT : name)) {
      channel.force(true);
    }
  }

  /** Deletes the temporary file unless it was published. */
  @Override
  public void close() throws IOException {
    target.close();
    if (written != null) {
      Denials.RETRY.deleteIfExists(written);
    }
  }
}

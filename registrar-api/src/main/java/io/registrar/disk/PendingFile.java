package io.registrar.disk;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;

/**
 * A file that is published atomically. It is written to a temporary sibling ending in {@value
 * #SUFFIX}, readable only by its owner, and renamed when complete. A killed process leaves the
 * temporary file behind, but never a partial target.
 *
 * <p>Used by one thread.
 */
public final class PendingFile implements AutoCloseable {
  /** The suffix of incomplete files. */
  public static final String SUFFIX = ".partial";

  private final Path name;
  private final Path written;
  private final FileChannel channel;
  private final OutputStream out;
  private boolean published;

  private PendingFile(Path name, Path written, FileChannel channel) {
    this.name = name;
    this.written = written;
    this.channel = channel;
    this.out = new BufferedOutputStream(Channels.newOutputStream(channel), 1 << 16);
  }

  /**
   * Starts a file of this name, in a directory that exists.
   *
   * @throws IOException if it cannot be created there
   */
  public static PendingFile of(Path name) throws IOException {
    Path target = name.toAbsolutePath();
    Path directory = target.getParent();
    if (directory == null || Files.isDirectory(target)) {
      throw new IOException(name + " is a directory");
    }
    Path written = Files.createTempFile(directory, target.getFileName() + ".", SUFFIX);
    return new PendingFile(target, written, FileChannel.open(written, StandardOpenOption.WRITE));
  }

  /** The stream to the temporary file. */
  public OutputStream out() {
    return out;
  }

  /**
   * Syncs the file and durably renames it to the target, replacing any existing file. Blocks
   * without a timeout.
   */
  public void publish() throws IOException {
    out.flush();
    channel.force(true);
    channel.close();
    Files.move(written, name, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
    published = true;
    Path directory = name.getParent();
    if (directory != null) {
      DurableNames.sync(directory);
    }
  }

  /** Deletes the temporary file unless it was published. */
  @Override
  public void close() throws IOException {
    channel.close();
    if (!published) {
      Files.deleteIfExists(written);
    }
  }
}

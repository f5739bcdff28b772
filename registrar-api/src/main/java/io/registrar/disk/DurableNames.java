package io.registrar.disk;

import io.registrar.disk.internal.Presence;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * [For backend authors] Makes directory entries survive a power loss. Syncing a file does not sync
 * its directory.
 */
public final class DurableNames {
  private DurableNames() {}

  /**
   * Syncs a directory's entries. Blocks without a timeout.
   *
   * <p>On Windows it does nothing: directories cannot be opened there, and NTFS journals directory
   * changes.
   */
  public static void sync(Path directory) throws IOException {
    sync(directory, System.getProperty("os.name"));
  }

  static void sync(Path directory, String system) throws IOException {
    if (system.startsWith("Windows")) {
      return;
    }
    try (FileChannel channel = FileChannel.open(directory, StandardOpenOption.READ)) {
      channel.force(true);
    }
  }

  /** Creates a directory and its parents if missing, and syncs the new directory entries. */
  public static void make(Path directory) throws IOException {
    if (Presence.isDirectory(directory)) {
      return;
    }
    Path parent = directory.toAbsolutePath().getParent();
    if (parent == null || Presence.exists(directory)) {
      Files.createDirectories(directory); // refuses a file
      return;
    }
    make(parent);
    Files.createDirectories(directory);
    sync(parent);
  }
}

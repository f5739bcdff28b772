package io.registrar.disk;

import io.registrar.internal.base.disk.DirectorySync;
import java.io.IOException;
import java.nio.file.Path;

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
    DirectorySync.sync(directory);
  }

  /** Creates a directory and its parents if missing, and syncs the new directory entries. */
  public static void make(Path directory) throws IOException {
    DirectorySync.make(directory);
  }
}

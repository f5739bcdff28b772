package io.registrar.internal.base.disk;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/** Syncs directory entries, which syncing a file does not do. */
public final class DirectorySync {
  private DirectorySync() {}

  /** Does nothing on Windows, where a directory cannot be opened. */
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

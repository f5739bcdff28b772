package io.registrar.internal.base.disk;

import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;

/** Makes the content of files durable. Syncing their directory is left to the caller. */
public final class SyncedFiles {
  private SyncedFiles() {}

  /** As {@link DirectoryHandle#replace}, for two files of one directory. */
  public static void replace(Path file, Path temporary, ByteBuffer content) throws IOException {
    DirectoryHandle.byPath(file.resolveSibling(""))
        .replace(
            String.valueOf(file.getFileName()), String.valueOf(temporary.getFileName()), content);
  }

  public static void sync(Path file) throws IOException {
    try (FileChannel channel = FileChannel.open(file, WRITE)) {
      channel.force(true);
    }
  }
}

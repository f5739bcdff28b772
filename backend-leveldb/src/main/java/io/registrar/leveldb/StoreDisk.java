package io.registrar.leveldb;

import io.registrar.leveldb.internal.files.StoreFiles;
import io.registrar.spi.UnavailableException;
import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;

/** Measures the free space on a store's disk, and the size of the store's files. */
final class StoreDisk {
  private final Path directory;
  private final FileStore disk;

  StoreDisk(Path directory) throws IOException {
    this.directory = directory;
    this.disk = Files.getFileStore(directory);
  }

  /** Bytes left for this process. */
  long usable() throws IOException {
    return disk.getUsableSpace();
  }

  long bytesInLogs() throws IOException {
    return bytesIn(".log");
  }

  /** Includes obsolete tables, and those that a compaction is writing. */
  long bytesInTables() throws IOException {
    return bytesIn(".sst");
  }

  private long bytesIn(String suffix) throws IOException {
    long bytes = 0;
    for (Path file : StoreFiles.list(directory)) {
      if (file.toString().endsWith(suffix)) {
        // LevelDB may have deleted it since.
        bytes += StoreFiles.find(file).map(BasicFileAttributes::size).orElse(0L);
      }
    }
    return bytes;
  }

  /**
   * @param usable the measured free space
   * @param purpose what the space is needed for, for the message
   */
  void require(long usable, long needed, String purpose) throws UnavailableException {
    if (usable < needed) {
      throw new UnavailableException(
          "the disk of "
              + directory
              + " has "
              + usable
              + " bytes left, and LevelDB needs "
              + needed
              + " "
              + purpose
              + " safely, so it has not begun to; free disk space and try again");
    }
  }
}

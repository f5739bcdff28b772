package io.registrar.leveldb.internal.files;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assumptions.assumeFalse;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.registrar.internal.base.disk.SyncedFiles;
import java.io.IOException;
import java.nio.MappedByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Asks Linux whether a file has pages that are not on disk yet. That shows the syncs of a mapped
 * buffer or a file descriptor, which neither a watched disk nor the JDK's events do.
 */
public final class PageCache {
  private static final Path MAPPINGS = Path.of("/proc/self/smaps");

  private PageCache() {}

  /** Aborts the test on other systems, and on a file system in memory. */
  public static void assumeVisible(Path directory) throws IOException {
    assumeTrue(Files.isReadable(MAPPINGS), "only Linux shows the state of pages");
    Path probe = Files.write(directory.resolve("probe"), new byte[1]);
    SyncedFiles.sync(probe);
    assumeFalse(isDirty(probe), "a sync leaves the pages of this file system dirty");
    Files.delete(probe);
  }

  public static boolean isDirty(Path file) throws IOException {
    String name = file.toRealPath().toString();
    try (FileChannel channel = FileChannel.open(file)) {
      MappedByteBuffer pages = channel.map(FileChannel.MapMode.READ_ONLY, 0, channel.size()).load();
      try {
        return Files.readAllLines(MAPPINGS, ISO_8859_1).stream()
                .dropWhile(line -> !line.endsWith(name))
                .filter(line -> line.matches("(Shared|Private)_Dirty:.*"))
                .limit(2)
                .map(line -> Long.valueOf(line.replaceAll("\\D", "")))
                .reduce(Long::sum)
                .orElseThrow()
            > 0;
      } finally {
        BufferUnmapper.unmap(pages);
      }
    }
  }
}

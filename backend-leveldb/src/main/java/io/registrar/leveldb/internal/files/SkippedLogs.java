package io.registrar.leveldb.internal.files;

import io.registrar.disk.DurableNames;
import io.registrar.internal.base.disk.SyncedFiles;
import io.registrar.leveldb.internal.javaengine.JavaEngineFileNames;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;

/**
 * Puts back the logs that the native library has deleted without replaying them. It takes an error
 * in the middle of a listing for the end of the directory, and notices that only if a table is then
 * missing too.
 */
final class SkippedLogs {
  private SkippedLogs() {}

  /**
   * Writes them as the newest logs, so that the next opening replays them. The engine must be
   * closed.
   *
   * @param number the first that no log has
   */
  static void restore(Path directory, List<ByteBuffer> logs, long number) throws IOException {
    for (int i = 0; i < logs.size(); i++) {
      String name = JavaEngineFileNames.logFileName(number + i);
      Path unfinished = directory.resolve(name.replace(".log", ".dbtmp"));
      ByteBuffer log = logs.get(i);
      StoreFiles.change(
          unfinished, () -> SyncedFiles.replace(directory.resolve(name), unfinished, log));
    }
    StoreFiles.change(directory, () -> DurableNames.sync(directory));
  }
}

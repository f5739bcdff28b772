package io.registrar.leveldb;

import java.io.File;
import java.io.IOException;
import org.iq80.leveldb.Options;
import org.iq80.leveldb.impl.DbImpl;

/**
 * LevelDB's Java port, changed to finish a running compaction on close. The original aborts it and
 * leaves its output table open, so a store that is closed often would never be compacted.
 */
final class JavaEngineDatabase extends DbImpl {
  JavaEngineDatabase(Options options, File directory) throws IOException {
    super(options, directory);
  }

  @Override
  public void close() {
    try {
      suspendCompactions();
      resumeCompactions();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt(); // the compaction is aborted
    }
    super.close();
  }
}

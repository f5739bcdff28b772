package io.registrar.leveldb.internal.javaengine;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Optional;
import org.iq80.leveldb.Options;
import org.iq80.leveldb.Snapshot;
import org.iq80.leveldb.WriteOptions;
import org.iq80.leveldb.impl.DbImpl;
import org.iq80.leveldb.impl.WriteBatchImpl;
import org.jspecify.annotations.Nullable;

/**
 * LevelDB's Java port, changed to write nothing after a failure, and to finish a running compaction
 * on close. The original aborts it and leaves its output table open, so a store that is closed
 * often would never be compacted.
 */
final class JavaEngineDatabase extends DbImpl {
  private final JavaEngineCompactions compactions;
  private volatile @Nullable RuntimeException failedWrite;

  JavaEngineDatabase(Options options, File directory, JavaEngineCompactions compactions)
      throws IOException {
    super(options, directory);
    this.compactions = compactions;
    compactions.begin(this::failure);
  }

  private Optional<RuntimeException> failure() {
    try {
      checkBackgroundException();
      return Optional.ofNullable(failedWrite);
    } catch (BackgroundProcessingException e) {
      return Optional.of(e);
    }
  }

  @Override
  public Snapshot writeInternal(WriteBatchImpl updates, WriteOptions options) {
    RuntimeException earlier = failedWrite;
    if (earlier != null) {
      throw earlier;
    }
    boolean interrupted = false;
    try {
      while (true) {
        try {
          return super.writeInternal(updates, options);
        } catch (RuntimeException e) {
          if (!(e.getCause() instanceof InterruptedException)) {
            failedWrite = e;
            throw e;
          }
          interrupted |= Thread.interrupted(); // in the port's pause, before it writes anything
        }
      }
    } finally {
      if (interrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }

  /** Knows only {@link JavaEngineLoader#DAMAGED_TABLE}. */
  @Override
  public @Nullable String getProperty(String name) {
    return compactions
        .damagedTable()
        .filter(any -> name.equals(JavaEngineLoader.DAMAGED_TABLE))
        .map(File::getName)
        .orElse(null);
  }

  @Override
  public void close() {
    try {
      JavaEngineThread.call(this::finishAndClose);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private boolean finishAndClose() {
    try {
      suspendCompactions();
      resumeCompactions();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt(); // the compaction is aborted
    }
    compactions.closeFollows();
    super.close();
    return true;
  }
}

package io.registrar.leveldb.internal.engine;

import static java.util.Objects.requireNonNull;

import io.registrar.spi.OptionSpelling;
import io.registrar.spi.StorageException;
import java.io.IOException;
import java.nio.file.Path;
import org.iq80.leveldb.DB;
import org.jspecify.annotations.Nullable;

/** The native library, which merges tables when it is told to, and not only when it likes to. */
public final class MergingEngine implements Engines.Engine {
  private final Engines.Engine engine;
  private @Nullable DB database;

  public MergingEngine() throws StorageException {
    engine = Engines.choose(EngineChoice.NATIVE, OptionSpelling.FLAGS);
  }

  @Override
  public DB open(Path directory) throws IOException {
    database = engine.open(directory);
    return database;
  }

  @Override
  public boolean isNative() {
    return true;
  }

  /** Merges all tables, as LevelDB may on its own; returns when it is done. */
  public void mergeAll() {
    requireNonNull(database).compactRange(new byte[] {0}, new byte[] {(byte) 0xff});
  }
}

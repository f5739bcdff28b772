package io.registrar.leveldb;

import io.registrar.tck.StorageTarget;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;

/** LevelDB's native library keeps the storage contract, too. */
@Tag("long")
class NativeEngineTckTest extends LevelDbTckTest {
  @Override
  protected StorageTarget target(Path directory) {
    return super.target(directory).with("leveldb_engine", "native");
  }
}

package io.registrar.tck;

import io.registrar.memory.InMemoryStorageProvider;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;

/** The in-memory storage keeps the contract, except for durability. */
@Tag("slow")
class InMemoryTckTest extends StorageTck {
  @Override
  protected StorageTarget target(Path directory) {
    return StorageTarget.of(InMemoryStorageProvider.class, directory);
  }
}

package io.registrar.leveldb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.registrar.fixture.junit.Relocated;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageException;
import io.registrar.spi.StorageSession;
import java.nio.file.Path;
import java.util.Map;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The native library loads beside relocated classes, but has no function for their methods. */
class RelocatedEngineTest {
  @TempDir private Path work;

  static final class Writing implements BiConsumer<Path, String> {
    @Override
    public void accept(Path work, String engine) {
      try (Storage storage = TestStores.open(work, "registry", engine);
          StorageSession session = TestStores.acquire(storage)) {
        session.commit(TestStores.put("a", "1"), TestStores.SOON);
      } catch (StorageException e) {
        throw new IllegalStateException(e);
      }
    }
  }

  @Test
  void theJavaEngineIsChosen() throws Exception {
    writeRelocated("auto");
    assertThat(TestStores.contents(work)).isEqualTo(Map.of("a", "1"));
  }

  @Test
  void whoAsksForTheNativeEngineIsToldOfTheOther() {
    assertThatThrownBy(() -> writeRelocated("native"))
        .hasMessageContainingAll("IncompatibleException", "xrg.fusesource", "leveldb_engine=java");
  }

  private void writeRelocated(String engine) throws ReflectiveOperationException {
    BiConsumer<Path, String> program = new Relocated("org.fusesource").create(Writing.class);
    program.accept(work, engine);
  }
}

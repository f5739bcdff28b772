package io.registrar.leveldb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.File;
import java.lang.reflect.Constructor;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A program whose class path lacks what the Java engine needs. */
class MissingEngineTest {
  @TempDir private Path work;

  @ParameterizedTest
  @CsvSource({"guava-, com/google/common", "leveldb-0, org/iq80/leveldb/impl"})
  void theOpeningSaysWhatIsMissingAndChangesNoFile(String jar, String missing) throws Exception {
    List<URL> kept = new ArrayList<>();
    for (String entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
      if (!new File(entry).getName().startsWith(jar)) {
        kept.add(new File(entry).toURI().toURL());
      }
    }
    try (var loader =
        new URLClassLoader(kept.toArray(URL[]::new), ClassLoader.getPlatformClassLoader())) {
      BiConsumer<Path, String> program = program(loader);
      for (int attempt = 0; attempt < 2; attempt++) {
        assertThatThrownBy(() -> program.accept(work, "auto"))
            .hasMessageContainingAll("IncompatibleException", missing, "leveldb_engine=native");
      }
      assertThat(work).isEmptyDirectory();
      program.accept(work, "native");
    }
    assertThat(TestStores.contents(work)).isEqualTo(Map.of("a", "1"));
  }

  @SuppressWarnings("unchecked") // the copy implements what the original does
  private static BiConsumer<Path, String> program(ClassLoader loader) throws Exception {
    Constructor<?> copy =
        loader.loadClass(RelocatedEngineTest.Writing.class.getName()).getDeclaredConstructor();
    copy.setAccessible(true);
    return (BiConsumer<Path, String>) copy.newInstance();
  }
}

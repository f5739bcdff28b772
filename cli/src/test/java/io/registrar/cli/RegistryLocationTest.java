package io.registrar.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.registrar.spi.StorageCatalog;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A flags file names the same registry for the command as for the master. */
class RegistryLocationTest {
  @TempDir private Path directory;

  @ParameterizedTest
  @ValueSource(
      strings = {"registry_name = blue", "--registry-name='blue'", "registry_name=\"blue\""})
  void spacesAndQuotesAreNotPartOfAValue(String line) throws Exception {
    assertThat(flagsWith(line))
        .contains("--registry_name=blue")
        .isEqualTo(flagsWith("registry_name=blue"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"registry_name blue", "registry_name=blue # old"})
  void aMalformedLineIsRefusedInsteadOfOpeningAnotherRegistry(String line) {
    assertThatThrownBy(() -> flagsWith(line))
        .isInstanceOf(CannotRunException.class)
        .hasMessageContaining("line 4");
  }

  @Test
  void aFlagMayBeRepeatedOnlyWithTheSameValue() throws Exception {
    assertThat(flagsWith("--registry = leveldb")).contains("--registry=leveldb");
    assertThatThrownBy(() -> flagsWith("--work-dir=/elsewhere"))
        .isInstanceOf(CannotRunException.class)
        .hasMessageContainingAll("work_dir has different values", "line 3", "line 4");
  }

  private String flagsWith(String line) throws Exception {
    Path file =
        Files.write(
            directory.resolve("flags"),
            List.of(
                "# master",
                "registry=leveldb",
                "work_dir=" + directory,
                line,
                "port=1 # unrelated"));
    RegistryLocation place = RegistryLocation.of(file, StorageCatalog.discover());
    return place.flags(place.nameAfterMove(place));
  }
}

package io.registrar.internal.tools.flag;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.registrar.internal.elector.settings.SettledStart;
import io.registrar.spi.StorageCatalog;
import io.registrar.spi.StorageOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StartCheckTest {
  private static final SettledStart UNNAMED =
      new SettledStart("leveldb", Path.of("registry.witness"), false);

  private static StartCheck check(String ownFlag, String variable, String... arguments) {
    List<StorageOption<?>> flags =
        List.of(FlagTexts.WORK_DIR, StorageOption.text(ownFlag, "VALUE", "The program's."));
    KnownFlags known = KnownFlags.of(flags, StorageCatalog.discover(), Map.of());
    Map<String, String> environment = Map.of("REGISTRAR_NAME", variable);
    return new StartCheck(new FlagTexts(known, List.of(arguments), environment), environment);
  }

  @ParameterizedTest
  @ValueSource(strings = {"orders", "orders\r", "\"orders\""})
  void bootsVariableIsRefusedIfNothingElseNamesTheRegistry(String name) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> check("port", name).passed(UNNAMED))
        .withMessageContainingAll("REGISTRAR_NAME", "REGISTRAR_REGISTRY_NAME");

    SettledStart named = new SettledStart("leveldb", Path.of("shop.witness"), true);
    assertThat(check("port", name).passed(named)).isEqualTo(named);
  }

  @ParameterizedTest
  @ValueSource(strings = {"/web/registrar", "", "registry"})
  void aDockerLinkAnEmptyVariableAndTheDefaultNameAreNoSlips(String text) {
    assertThat(check("port", text).passed(UNNAMED)).isEqualTo(UNNAMED);
  }

  @Test
  void aProgramsOwnFlagKeepsItsVariable() {
    assertThat(check("name", "orders").passed(UNNAMED)).isEqualTo(UNNAMED);
  }

  @Test
  void memoryIsRefusedOnlyInAGivenDirectoryWithTheRegistrysWitness(@TempDir Path work)
      throws Exception {
    SettledStart memory = new SettledStart("in_memory", work.resolve("orders.witness"), true);
    StartCheck inWork = check("port", "", "--work_dir=" + work);
    Files.createFile(work.resolve("archive.witness"));
    assertThat(inWork.passed(memory)).isEqualTo(memory);

    Files.createFile(memory.witness());
    assertThat(check("port", "").passed(memory)).isEqualTo(memory);
    assertThatIllegalArgumentException()
        .isThrownBy(() -> inWork.passed(memory))
        .withMessageContainingAll("orders.witness", "leave out --work_dir");
  }
}

package io.registrar.server.master.flag;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.admin.internal.config.EmbedderFlags;
import io.registrar.fixture.checkout.Checkout;
import io.registrar.internal.elector.settings.ElectorOptions;
import io.registrar.internal.tools.flag.FlagTexts;
import io.registrar.spi.StorageOption;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The library's messages reach embedders too, who lack this master's own flags. */
class AdvisedOptionsTest {
  private static final Pattern TEXT = Pattern.compile("\"([^\"\\\\\\n]|\\\\.)*+\"");

  @ParameterizedTest
  @ValueSource(
      strings = {
        "registrar-api",
        "backend-jdbc",
        "backend-leveldb",
        "backend-replicated-log",
        "backend-zookeeper"
      })
  void noMessageAdvisesAFlagThatOnlyThisMasterHas(String module) throws IOException {
    Set<String> ownFlags =
        MasterFlags.OPTIONS.stream()
            .map(StorageOption::name)
            .collect(Collectors.toCollection(HashSet::new));
    Stream.of(
            ElectorOptions.ALL,
            new EmbedderFlags().all(),
            List.of(FlagTexts.REGISTRY, FlagTexts.WORK_DIR, FlagTexts.FLAGS_FILE))
        .flatMap(List::stream)
        .forEach(option -> ownFlags.remove(option.name()));
    assertThat(ownFlags).contains("registry_strict");

    try (Stream<Path> files = Files.walk(Checkout.file(module + "/src/main/java"))) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        String texts =
            TEXT.matcher(Files.readString(file))
                .results()
                .map(MatchResult::group)
                .collect(Collectors.joining());
        assertThat(ownFlags).as("flags that %s names", file).noneMatch(texts::contains);
      }
    }
  }
}

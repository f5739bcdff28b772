package io.registrar.internal.base.path;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.registrar.leader.LeaderElector;
import io.registrar.memory.SharedMemory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

@DisabledOnOs(value = OS.WINDOWS, disabledReason = "most of these are no paths there")
class OddPathsTest {
  @TempDir private Path directory;

  static Stream<Arguments> odd() {
    return Stream.of(
        Arguments.of("data ", "U+0020 (SPACE)"),
        Arguments.of(" /data", "U+0020"),
        Arguments.of("data\r", "U+000D"),
        Arguments.of("data\t# volume", "U+0009"),
        Arguments.of("data # the volume/a", "U+0023"),
        Arguments.of("\"/var/data", "U+0022"),
        Arguments.of("var/data'", "U+0027"),
        Arguments.of("data\u00A0", "U+00A0"),
        Arguments.of("\uFEFFdata", "U+FEFF"),
        Arguments.of("data\u201D", "U+201D"));
  }

  @ParameterizedTest
  @MethodSource("odd")
  void anOddPartIsRefusedUnlessItExists(String text, String character) throws IOException {
    assumeTrue(
        text.chars().allMatch(c -> c < 128)
            || System.getProperty("sun.jnu.encoding").equals("UTF-8"));
    Path path = directory.resolve(text);
    assertThatIllegalArgumentException()
        .isThrownBy(() -> OddPaths.check(path.resolve("below")))
        .withMessageContaining(character);

    Files.createDirectories(path);
    assertThatCode(() -> OddPaths.check(path.resolve("below"))).doesNotThrowAnyException();
  }

  @ParameterizedTest
  @ValueSource(strings = {"My Data/a b", "Ann's/data", "c#/#1", "a/../b", "."})
  void anOrdinaryPathPasses(String text) {
    assertThatCode(() -> OddPaths.check(directory.resolve(text))).doesNotThrowAnyException();
  }

  @Test
  void anElectorCreatesNothingThere() {
    Path work = directory.resolve("data ");
    assertThatIllegalArgumentException()
        .isThrownBy(
            () -> LeaderElector.on("memory", work, new SharedMemory()::open).start().close())
        .withMessageContaining("[" + work + "]");
    assertThat(directory).isEmptyDirectory();
  }
}

package io.registrar.internal.base.value;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PathTextTest {
  @TempDir private Path here;

  @ParameterizedTest
  @ValueSource(
      strings = {
        "~/data",
        "$HOME/data",
        "${HOME}/data",
        "'~/data'",
        "file:///home/me/data",
        "\"/home/me/data\""
      })
  void expandsAsAShellWould(String text) {
    assertThat(PathText.parse(text, "/home/me", here)).isEqualTo(Path.of("/home/me/data"));
  }

  @Test
  void theRestStaysAsItIs() {
    assertThat(PathText.parse("~", "/home/me", here)).isEqualTo(Path.of("/home/me"));
    for (String text : new String[] {"data", "/a/~/b", "~you/data", "a'b'", "./~/data"}) {
      assertThat(PathText.parse(text, "/home/me", here)).isEqualTo(Path.of(text));
    }
    assertThatThrownBy(() -> PathText.parse(" ")).hasMessageContaining("got an empty text");
  }

  @Test
  void aDirectoryThatAnEarlierReleaseHasMadeIsFound() throws Exception {
    Path home = here.resolve("home");
    Files.createDirectories(here.resolve("~/data"));
    assertThat(PathText.parse("~/data", home.toString(), here)).isEqualTo(Path.of("~/data"));
    Files.createDirectories(home.resolve("data"));
    assertThatThrownBy(() -> PathText.parse("~/data", home.toString(), here))
        .hasMessageContaining(home.resolve("data") + " or " + here.resolve("~/data"));
  }
}

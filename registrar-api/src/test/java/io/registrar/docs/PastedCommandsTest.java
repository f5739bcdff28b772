package io.registrar.docs;

import static io.registrar.fixture.checkout.Checkout.ROOT;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The manual's commands mean the same in bash and in an interactive zsh, the shell of macOS. */
class PastedCommandsTest {
  @Test
  void everyPageCanBePasted() throws IOException {
    List<Path> pages = MarkdownLinksTest.pages(ROOT);
    assertThat(pages).contains(ROOT.resolve("README.md"), ROOT.resolve("docs/tutorial.md"));
    List<String> hazards = new ArrayList<>();
    for (Path page : pages) {
      for (String hazard : ShellHazards.in(Files.readString(page))) {
        hazards.add(ROOT.relativize(page) + ":" + hazard);
      }
    }
    assertThat(hazards).withFailMessage(() -> String.join("\n", hazards)).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "curl $M/agents # the agents",
        "# a whole line",
        "f() { # NAME",
        "kill $(jobs -p)",
        "curl $M/watch?kind=flag",
        "curl http://[::1]:5050/",
        "mvn test -Dtest=Log*",
        "java -cp lib/* Main",
        "echo \"done!now\"",
        "GATE=\"registrar status\"; $GATE",
        "$EDITOR file",
        "docker push \"$IMAGE:latest\"",
        "echo \"$name[1]\"",
        "echo ${names[0]}",
        "echo =====x =ls",
        "path=/tmp",
        "for status in 1 2; do :; done",
        "read -r -p Name name",
        "echo 'a\\nb'",
        "make > log | cat"
      })
  void finds(String command) {
    assertThat(ShellHazards.in(page(command))).isNotEmpty().allMatch(f -> f.startsWith("4: "));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "curl '/watch?kind=flag' -d 'a # b!c'",
        "mvn test -Dtest=A#b",
        "echo $! $? ${MEMBER%@*} $((2 * 3))",
        "M=http://$IP:5050 PATH=/opt/bin:$PATH",
        "cp target/a-*.jar lib",
        "kill $(cat 1.pid)",
        "A='b c'; echo \"$A\"",
        "[ -f a ] && printf 'a\\n'",
        "cat > a <<END\n# kept?\nEND"
      })
  void accepts(String command) {
    assertThat(ShellHazards.in(page(command))).isEmpty();
  }

  private static String page(String command) {
    return "# Why?\n\n   ```sh name\n   " + command + "\n   ```\n\n```text\n# no command\n```\n";
  }
}

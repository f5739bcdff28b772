package io.registrar.example.flags;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.fixture.checkout.Checkout;
import io.registrar.fixture.process.Command;
import io.registrar.fixture.process.Program;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The README's program, which has no other copy, does what the README says. */
class ReadmeTest {
  private static final Pattern SOURCE = Pattern.compile("```java\n(.*?)```", Pattern.DOTALL);
  private static final String SOLD = "sold ticket ";

  @Test
  void theSecondInstanceTakesOverWithTheNextNumber(@TempDir Path project) throws IOException {
    Matcher source = SOURCE.matcher(Files.readString(Checkout.file("README.md")));
    assertThat(source.find()).isTrue();
    Command tickets =
        PrintedProgram.compile(project, Map.of("Tickets.java", source.group(1))).command("Tickets");

    try (Program first = new Program("first", tickets)) {
      first.await(SOLD + 1);
      try (Program second = new Program("second", tickets)) {
        second.await("is in use");
        assertThat(second.said(SOLD)).isFalse();

        first.kill();
        second.await(SOLD);

        List<String> before = first.after(SOLD);
        int last = Integer.parseInt(before.get(before.size() - 1));
        // The kill may come between a sale and its printing.
        assertThat(Integer.parseInt(second.after(SOLD).get(0))).isBetween(last + 1, last + 2);
      }
    }
  }
}

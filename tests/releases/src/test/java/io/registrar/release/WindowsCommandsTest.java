package io.registrar.release;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.fixture.checkout.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The manual's commands for Windows follow the scripts that they stand for. */
class WindowsCommandsTest {
  @ParameterizedTest
  @CsvSource({
    "install-library, maven (-q .* -am)",
    "reference-master, java_options=(.+)",
    "reference-master, launch reference-master (\\S+)",
    "registrar, launch registrar-cli (\\S+)"
  })
  void theManualSaysWhatTheScriptDoes(String script, String part) throws IOException {
    Matcher found = Pattern.compile(part).matcher(Files.readString(Checkout.file("bin/" + script)));
    assertThat(found.find()).isTrue();
    assertThat(Files.readString(Checkout.file("docs/installing.md")).replace("\"", ""))
        .contains(found.group(1));
  }
}

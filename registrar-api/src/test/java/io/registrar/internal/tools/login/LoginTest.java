package io.registrar.internal.tools.login;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LoginTest {
  @Test
  void brokenPercentEncodingIsReportedWithItsLine() {
    assertThatThrownBy(
            () -> Login.read(Optional.empty(), Map.of(Login.VARIABLE, "# ops\n100% secret")))
        .isInstanceOf(IOException.class)
        .hasMessageContainingAll("line 2", "%25");
  }

  @Test
  void eachNameSendsItsOwnSecretAndAnyOtherTheFirst() throws IOException {
    Login login = of("#old gone\n\nann one\nb%20b two words\nc%3Ac three");

    assertThat(login.header()).contains(basic("ann:one"));
    assertThat(login.header("b b")).contains(basic("b b:two words"));
    assertThat(login.header("c:c")).contains("Bearer three");
    assertThat(login.header("#old")).contains(basic("ann:one"));
  }

  @Test
  void aFileDisplacesTheEnvironment(@TempDir Path directory) throws IOException {
    Path file = Files.writeString(directory.resolve("login"), "reader one");

    assertThat(Login.read(Optional.of(file), Map.of(Login.VARIABLE, "root two")).header())
        .contains(basic("reader:one"));
    assertThat(Login.read(Optional.empty(), Map.of()).header()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"hunter2", "100% hunter2", "# ann hunter2", "ann hunter2\nbob"})
  void noRefusalQuotesASecret(String text) {
    assertThatIOException().isThrownBy(() -> of(text)).withMessageNotContaining("hunter2");
  }

  @Test
  void aLoginPrintsOnlyItsNames() throws IOException {
    assertThat(of("ann hunter2")).hasToString("login of [ann]");
  }

  /** A name with a space or a line break could otherwise give itself a role in the file. */
  @ParameterizedTest
  @ValueSource(strings = {"a administrator", "a\nb", "a\tb", "#a", "a+b", "a%20b"})
  void aNameIsOneWordAndComesBackTheSame(String name) {
    assertThat(Login.encoded(name)).matches("[\\w%]+");
    assertThat(Login.decoded(Login.encoded(name))).isEqualTo(name);
    assertThat(Login.decoded("a+b")).isEqualTo("a+b");
  }

  @Test
  void everyByteOfASecretIsDrawn() {
    List<byte[]> secrets =
        Stream.generate(DrawnSecret::draw).limit(20).map(Base64.getUrlDecoder()::decode).toList();

    for (int n = 0; n < 32; n++) {
      int at = n;
      assertThat(secrets.stream().map(secret -> secret[at]).distinct()).hasSizeGreaterThan(1);
    }
  }

  private static Login of(String text) throws IOException {
    return Login.read(Optional.empty(), Map.of(Login.VARIABLE, text));
  }

  private static String basic(String login) {
    return "Basic " + Base64.getEncoder().encodeToString(login.getBytes(UTF_8));
  }
}

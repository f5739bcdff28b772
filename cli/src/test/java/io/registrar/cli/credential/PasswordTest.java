package io.registrar.cli.credential;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.cli.SingleVerb;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.security.crypto.bcrypt.BCrypt;

@Isolated("replaces standard input")
class PasswordTest {
  private final StringWriter said = new StringWriter();
  @TempDir private Path directory;

  @ParameterizedTest
  @CsvSource({"a, 8", "ä, 36"})
  void theFileGetsOnlyACostlyHash(String letter, int times) throws Exception {
    String password = letter.repeat(times);

    assertThat(run(password, "alice")).isZero();

    String[] line = Files.readString(directory.resolve("logins")).strip().split(" ");
    assertThat(line).hasSize(3).startsWith("alice", "agent");
    assertThat(line[2]).startsWith("$2a$10$");
    assertThat(BCrypt.checkpw(password, line[2])).isTrue();
    assertThat(said.toString()).isEmpty();
  }

  /** Beyond 72 bytes bcrypt reads nothing, so that any ending would log in. */
  @ParameterizedTest
  @CsvSource({"a, 0", "a, 7", "a, 73", "ä, 37"})
  void oneThatIsTooShortOrTooLongIsRefused(String letter, int times) {
    assertThat(run(letter.repeat(times), "alice")).isEqualTo(2);

    assertThat(said.toString()).contains("8 characters to 72 bytes").doesNotContain("aaa", "äää");
    assertThat(directory).isEmptyDirectory();
  }

  @Test
  void itIsForOneNameAndNoOtherProof() {
    assertThat(run("long enough", "alice", "bob")).isEqualTo(2);
    assertThat(run("long enough", "alice", "--certificate")).isEqualTo(2);

    assertThat(said.toString()).contains("is for one name", "exclude each other");
    assertThat(directory).isEmptyDirectory();
  }

  private int run(String password, String... arguments) {
    List<String> all = new ArrayList<>(List.of(arguments));
    all.addAll(List.of("--password", "--file=" + directory.resolve("logins")));
    InputStream before = System.in;
    System.setIn(new ByteArrayInputStream((password + "\n").getBytes(UTF_8)));
    try {
      return SingleVerb.of(new CredentialVerb(), said, said).execute(all.toArray(String[]::new));
    } finally {
      System.setIn(before);
    }
  }
}

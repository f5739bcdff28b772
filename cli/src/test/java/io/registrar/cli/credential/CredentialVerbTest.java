package io.registrar.cli.credential;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.internal.tools.login.DrawnSecret;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

class CredentialVerbTest {
  private final StringWriter out = new StringWriter();
  @TempDir private Path directory;
  private Path file;

  @BeforeEach
  void name() {
    file = directory.resolve("credentials");
  }

  @Test
  void theClientGetsTheSecretAndTheFileItsHash() throws IOException {
    assertThat(run("a 1", "b")).isZero();
    List<String> told = out.toString().lines().toList();
    assertThat(told).hasSize(2);
    assertThat(told.get(0)).matches("a%201 [A-Za-z0-9_-]{43}");
    String secret = told.get(0).split(" ")[1];
    assertThat(Files.readAllLines(file))
        .hasSize(2)
        .first()
        .isEqualTo("a%201 agent " + DrawnSecret.kept(secret));
    assertThat(Files.readString(file)).doesNotContain(secret);
    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
        .isEqualTo("rw-------");
  }

  @Test
  void theOldSecretHoldsUntilItIsReplaced() throws IOException {
    Files.writeString(file, "# ours\na agent certificate\nb reader certificate\n");
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r-----"));
    assertThat(run("a")).isZero();
    assertThat(Files.readAllLines(file)).hasSize(4).startsWith("# ours", "a agent certificate");
    assertThat(run("a", "--replace", "--role=operator", "--certificate", "--for_others")).isZero();
    assertThat(Files.readAllLines(file))
        .containsExactly("# ours", "b reader certificate", "a operator certificate for-others");
    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
        .isEqualTo("rw-r-----");
  }

  @Test
  void invalidArgumentsAreRefusedAndNothingIsWritten() {
    assertThat(run("a", "--role=king")).isNotZero();
    assertThat(run("a", "--password", "--certificate")).isNotZero();
    assertThat(file).doesNotExist();
  }

  @Test
  void aRotationKeepsTheRightsAndOtherRightsNeedReplace() throws IOException {
    Files.writeString(file, "a@b operator certificate for-others\n");
    assertThat(run("a@b", "--role=reader")).isEqualTo(2);
    assertThat(out.toString()).isEmpty();
    assertThat(run("a@b")).isZero();
    assertThat(Files.readAllLines(file))
        .hasSize(2)
        .allMatch(line -> line.matches(".* operator .* for-others"));
    assertThat(run("a@b", "--replace", "--certificate")).isZero();
    assertThat(file).hasContent("a%40b operator certificate for-others");
  }

  @ParameterizedTest
  @CsvSource({
    "a reader certificate, a, a reader certificate",
    "a administrator certificate for-others, a --role=reader, a reader certificate",
    "b administrator certificate for-others, a, a agent certificate",
    "'#a administrator certificate', '#a', %23a agent certificate"
  })
  void aNewLineGetsNoRightThatNobodyGaveIt(String before, String given, String after)
      throws IOException {
    Files.writeString(file, before + "\n");

    assertThat(run((given + " --replace --certificate").split(" "))).isZero();

    assertThat(Files.readAllLines(file)).endsWith(after);
  }

  @Test
  void aNameGivenTwiceGetsOneSecretAndAnEmptyOneNone() {
    assertThat(run("")).isEqualTo(2);
    assertThat(run("a", "a")).isZero();
    assertThat(out.toString()).hasLineCount(1);
  }

  private int run(String... arguments) {
    List<String> all = new ArrayList<>(List.of(arguments));
    all.add("--file=" + file);
    return new CommandLine(new CredentialVerb())
        .setOut(new PrintWriter(out, true))
        .setErr(new PrintWriter(new StringWriter(), true))
        .execute(all.toArray(String[]::new));
  }
}

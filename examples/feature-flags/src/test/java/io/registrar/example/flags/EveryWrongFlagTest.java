package io.registrar.example.flags;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.registrar.admin.internal.config.EmbedderFlags;
import io.registrar.internal.elector.settings.ElectorOptions;
import io.registrar.internal.tools.flag.AdminOptions;
import io.registrar.internal.tools.flag.FlagTexts;
import io.registrar.internal.tools.flag.KnownFlags;
import io.registrar.spi.StorageCatalog;
import io.registrar.spi.StorageOption;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Gives every flag of every storage, of the elector and of the port in each wrong way. A slip is
 * refused, or leaves the right value in force, so no start is more open or emptier for it.
 */
class EveryWrongFlagTest {
  private static final String SECRET = "hunter2";
  private static final Set<String> CLEARED =
      Set.of("jdbc_user", "admin_http_hosts", "registry_set_aside");
  private static final List<String> SAMPLES =
      List.of(
          "a/b",
          "name",
          "7",
          "2000",
          "true",
          "1secs",
          "10secs",
          "127.0.0.1",
          "127.0.0.1:1",
          "1@127.0.0.1:1",
          "zk://127.0.0.1:1/a",
          "jdbc:postgresql://127.0.0.1:1/a",
          "64MB");
  private static final KnownFlags KNOWN = known();

  @TempDir private Path home;

  private static KnownFlags known() {
    List<StorageOption<?>> own =
        new ArrayList<>(List.of(FlagTexts.REGISTRY, FlagTexts.WORK_DIR, FlagTexts.FLAGS_FILE));
    own.addAll(ElectorOptions.ALL);
    new EmbedderFlags().all().forEach(it -> own.add(AdminOptions.asFlag(it)));
    return KnownFlags.of(own, StorageCatalog.discover(), Map.of());
  }

  static List<StorageOption<?>> flags() {
    assertThat(KNOWN.byName()).containsKeys("zk", "jdbc_url", "leveldb_path", "log_members");
    return KNOWN.byName().values().stream().filter(it -> !it.name().equals("flags_file")).toList();
  }

  private static String right(StorageOption<?> flag) {
    return Stream.concat(
            SAMPLES.stream(),
            Stream.concat(
                flag.defaultText().stream(), Stream.of(flag.placeholder().split("\\|", -1))))
        .filter(text -> catchThrowable(() -> flag.read(text)) == null)
        .findFirst()
        .orElseThrow(() -> new AssertionError("add a sample for " + flag));
  }

  private static String variable(StorageOption<?> flag) {
    return "REGISTRAR_" + flag.name().toUpperCase(Locale.ROOT);
  }

  private String file(String... lines) throws IOException {
    return "--flags_file=" + Files.write(home.resolve("flags"), List.of(lines));
  }

  private static Map<String, String> read(
      StorageOption<?> flag, Map<String, String> variables, String... arguments) {
    return new FlagTexts(KNOWN, List.of(arguments), variables).of(List.of(flag));
  }

  private static String refusal(String... arguments) {
    Throwable refused = catchThrowable(() -> new FlagTexts(KNOWN, List.of(arguments), Map.of()));
    assertThat(refused).as("%s", List.of(arguments)).isInstanceOf(IllegalArgumentException.class);
    assertSafe(refused);
    return String.valueOf(refused.getMessage());
  }

  private static void assertSafe(Throwable refused) {
    StringWriter trace = new StringWriter();
    refused.printStackTrace(new PrintWriter(trace));
    assertThat(trace.toString()).doesNotContain(SECRET);
    assertThat(refused.getMessage()).doesNotContain("\n", "\r");
  }

  @ParameterizedTest
  @MethodSource("flags")
  void empty(StorageOption<?> flag) throws IOException {
    boolean clears = CLEARED.contains(flag.name());
    for (String empty : List.of("", " ")) {
      assertThat(read(flag, Map.of(variable(flag), empty), file(flag + "=" + right(flag))))
          .containsEntry(flag.name(), clears ? empty : right(flag));
      if (!clears) {
        assertThat(refusal(flag + "=" + empty)).contains(flag.toString());
        assertThat(refusal(flag.toString(), empty)).isNotEmpty();
        assertThat(refusal(file(flag + "=" + empty))).contains(flag.toString(), "line 1 of");
      }
    }
  }

  @ParameterizedTest
  @MethodSource("flags")
  void misspelt(StorageOption<?> flag) throws IOException {
    String name = flag.name();
    assertThat(refusal(flag + "x=" + SECRET)).contains("'" + flag + "x'", "did you mean");
    assertThat(refusal(flag + "x", SECRET)).contains("'" + flag + "x'");
    for (String slip : List.of(name + "=", "-" + name + "=", flag + " ", flag + ":", "-p", "")) {
      assertThat(refusal(slip + SECRET)).contains("argument 1 ");
    }
    assertThat(refusal(flag + "=" + right(flag), SECRET + "==")).contains("argument 2 ");
    for (String slip : List.of(name + "x=", name + " ", name + ": ", "")) {
      assertThat(refusal(file(slip + SECRET))).contains("line 1 of");
      assertThat(refusal(file(slip + SECRET + "="))).contains("line 1 of");
    }
  }

  @ParameterizedTest
  @MethodSource("flags")
  void withoutAValue(StorageOption<?> flag) throws IOException {
    if (flag.placeholder().equals("true|false")) {
      assertThat(read(flag, Map.of(), flag.toString())).containsEntry(flag.name(), "true");
      assertThat(read(flag, Map.of(), flag.toString(), "false"))
          .containsEntry(flag.name(), "false");
      assertThat(refusal(flag.toString(), SECRET)).contains("argument 2 ");
    } else {
      assertThat(refusal(flag.toString())).contains(flag + " needs a value");
      assertThat(refusal(flag.toString(), "--other=" + SECRET)).contains(flag + " needs a value");
    }
    assertThat(refusal(file(flag.name()))).contains("line 1 of");
  }

  @ParameterizedTest
  @MethodSource("flags")
  void twice(StorageOption<?> flag) throws IOException {
    String first = flag + "=" + right(flag);
    assertThat(refusal(first, flag + "=" + SECRET)).contains("only once");
    assertThat(refusal(file(first, flag + "=" + SECRET))).contains("line 1 of", "line 2 of");
  }

  @ParameterizedTest
  @MethodSource("flags")
  void withAUrlThatHasAPassword(StorageOption<?> flag) {
    for (String url :
        List.of(
            "zk://u:%s@h:1/a",
            "zk://u:%s,'/%s@h:x",
            "https://u:a,%s@h",
            "u:%s@h:1",
            "jdbc:postgresql://u:%s@h/d",
            "jdbc:mariadb://h/d?password=%s",
            "jdbc:mysql://u:%s@h/d")) {
      Throwable refused =
          catchThrowable(() -> read(flag, Map.of(), flag + "=" + url.replace("%s", SECRET)));
      if (refused != null) {
        assertThat(refused).hasMessageContaining(flag.toString());
        assertSafe(refused);
      }
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"work_dir", "leveldb_path", "admin_backup_dir"})
  void aDirectoryWithAStrayBlankIsNamedWithItsVariable(String name) {
    String variable = variable(KNOWN.named(name).orElseThrow());
    var texts = new FlagTexts(KNOWN, List.of(), Map.of(variable, home.resolve("data ").toString()));
    assertThat(catchThrowable(() -> texts.checkDirectories("leveldb")))
        .hasMessageContainingAll("--" + name + ": ", "U+0020", variable);
  }
}

package io.registrar.server.master.flag;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.fixture.checkout.Checkout;
import io.registrar.server.master.ExitCode;
import io.registrar.spi.StorageCatalog;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Objects;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The manual's tables of flags and exit statuses agree with {@code --help}. */
class MasterDocsTest {
  private static final Pattern FLAG =
      Pattern.compile("(?m)^  (--\\w+=\\S+) (.*?)(?: Default: (\\S+)\\.)?$");
  private static final Pattern STATUS = Pattern.compile("(?m)^  (\\d+)  (.*)$");

  private final StorageCatalog catalog = StorageCatalog.discover();
  private final String help = new FlagReader(catalog).help().replace("\n      ", " ");

  @Test
  void theHelpHasEveryFlagAndTheTableQuotesIt() throws IOException {
    String own = help.substring(0, help.indexOf("Storages on the class path"));
    List<String> documented = rows("reference-master", "Flags");
    assertThat(documented).isNotEmpty();
    assertThat(FLAG.matcher(own).results().map(MasterDocsTest::row).toList())
        .hasSameSizeAs(MasterFlags.OPTIONS)
        .containsSubsequence(documented);
  }

  @Test
  void theExitStatusTableMatchesTheHelp() throws IOException {
    assertThat(rows("reference-master", "Exit status"))
        .containsExactlyElementsOf(
            STATUS
                .matcher(help)
                .results()
                .map(status -> "| " + status.group(1) + " | " + status.group(2) + " |")
                .toList())
        .hasSameSizeAs(ExitCode.values());
  }

  @ParameterizedTest
  @ValueSource(strings = {"leveldb", "jdbc", "zookeeper", "replicated_log"})
  void eachStoragePageListsItsOptionsAndDefaults(String storage) throws IOException {
    assertThat(rows(storage.replace('_', '-'), "Options"))
        .zipSatisfy(
            catalog.named(storage).options(),
            (row, option) ->
                assertThat(row)
                    .startsWith(
                        "| "
                            + option
                            + " |"
                            + option.defaultText().map(text -> " " + text + " |").orElse("")));
  }

  private static String row(MatchResult flag) {
    return "| "
        + flag.group(1).replace("|", "\\|")
        + " | "
        + Objects.requireNonNullElse(flag.group(3), "none")
        + " | "
        + flag.group(2)
        + " |";
  }

  /** The body of the first table under a heading, without backticks. */
  private static List<String> rows(String page, String heading) throws IOException {
    return Files.readAllLines(Checkout.file("docs/" + page + ".md")).stream()
        .dropWhile(line -> !line.equals("## " + heading))
        .dropWhile(line -> !line.startsWith("|-"))
        .skip(1)
        .takeWhile(line -> line.startsWith("|"))
        .map(line -> line.replace("`", ""))
        .toList();
  }
}

package io.registrar.tck;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.fixture.checkout.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Each sentence of the contract's page is tested, listed as untested, or demands nothing. */
class ContractSentencesTest {
  private static final Path PAGE = Checkout.file("docs/storage-contract.md");
  private static final Path LIST = Path.of("src", "test", "resources", "contract-sentences.txt");
  private static final String NO_DEMAND = "demands nothing of a backend";
  private static final String HOW =
      """
      Below each sentence in tck/%s, indent one or more of these lines:
          rule_N_N_name      a test of the kit that checks it
          untested: KEY      a key of RuleCatalogue.UNTESTED, which the report shows
          %s
      """
          .formatted(LIST, NO_DEMAND);

  @Test
  void theListHasTheSentencesOfThePage() throws IOException {
    List<String> added = sentences();
    List<String> removed = new ArrayList<>(listed().keySet());
    added.removeAll(listed().keySet());
    removed.removeAll(sentences());
    assertThat(added.size() + removed.size())
        .withFailMessage(
            "The contract has changed.%nAdd to the list:%n%s%nRemove from it:%n%s%n%s",
            String.join("\n", added), String.join("\n", removed), HOW)
        .isZero();
  }

  @Test
  void everySentenceIsTestedOrReportedAsUntested() throws IOException {
    Set<String> known = new HashSet<>(Set.of(NO_DEMAND));
    RuleCatalogue.tests().forEach(test -> known.add(test.getName()));
    RuleCatalogue.UNTESTED.keySet().forEach(key -> known.add("untested: " + key));
    List<String> wrong = new ArrayList<>();
    listed()
        .forEach(
            (sentence, lines) -> {
              if (lines.isEmpty() || (sentence.contains("MUST") && lines.contains(NO_DEMAND))) {
                wrong.add("name a test or a key for: " + sentence);
              }
              lines.stream()
                  .filter(it -> !known.contains(it))
                  .forEach(it -> wrong.add("no such test or key: " + it));
            });
    assertThat(wrong).withFailMessage("%s%n%s", String.join("\n", wrong), HOW).isEmpty();
  }

  /** Sentences and table rows, without titles, reasons, and the results of our own backends. */
  private static List<String> sentences() throws IOException {
    String page = Files.readString(PAGE);
    String text =
        page.substring(0, page.indexOf("## Results for each storage"))
            .replaceAll("(?m)^(#|\\[\\w+]: |\\|---).*$", "")
            .replaceAll("(?m)^\\|", "\n|")
            .replaceAll("\\*\\*[\\d.]+ [^*]*\\.\\*\\* |\\*\\*", "");
    List<String> sentences = new ArrayList<>();
    for (String paragraph : text.split("\n\\s*\n")) {
      sentences.addAll(
          List.of(paragraph.strip().replaceAll("\\s+", " ").split("(?<=\\.) (?=[^a-z])")));
    }
    sentences.removeIf(
        it -> it.isEmpty() || (it.matches("\\*(Why|How):.*") && !it.contains("MUST")));
    return sentences;
  }

  private static Map<String, List<String>> listed() throws IOException {
    Map<String, List<String>> listed = new LinkedHashMap<>();
    List<String> below = new ArrayList<>();
    for (String line : Files.readAllLines(LIST)) {
      if (line.startsWith(" ")) {
        below.add(line.strip());
      } else if (!line.isEmpty() && !line.startsWith("#")) {
        below = listed.computeIfAbsent(line, sentence -> new ArrayList<>());
      }
    }
    return listed;
  }
}

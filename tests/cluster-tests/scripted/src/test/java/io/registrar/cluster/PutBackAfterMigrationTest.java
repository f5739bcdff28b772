package io.registrar.cluster;

import static io.registrar.cluster.PutBackSite.kind;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.cluster.PutBackSite.Item;
import io.registrar.record.Migration;
import io.registrar.record.RecordType;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** A backup's value is stored in today's form, or not at all. */
@Tag("slow")
@Execution(ExecutionMode.CONCURRENT) // a master holds back before it converts
class PutBackAfterMigrationTest {
  private static final RecordType<Item> LISTS = kind("list");
  private static final RecordType<Item> WORDS = kind("word");
  private static final RecordType<Item> NOTES = kind("note");
  private static final Migration SPLIT =
      Migration.of(1, "lists become words").convertEach(LISTS, WORDS, it -> wordsOf(it));
  private static final Migration STRESS = appending(2, "words are stressed", "!");

  @TempDir private Path home;
  private PutBackSite site;

  private static List<Item> wordsOf(Item list) {
    if (list.text().startsWith("unfit")) {
      throw new IllegalStateException(list.text());
    }
    return Stream.of(list.text().split(" ", -1))
        .filter(word -> !word.isEmpty())
        .map(word -> new Item(word + "/" + list.id(), word))
        .toList();
  }

  private static Migration appending(int number, String description, String end) {
    return Migration.of(number, description)
        .convert(WORDS, WORDS, it -> new Item(it.id(), it.text() + end));
  }

  @BeforeEach
  void backUp() throws Exception {
    site = new PutBackSite(home);
    site.deploy(List.of(LISTS, NOTES));
    site.put(LISTS, Map.of("1", "a b", "2", "a", "3", ""));
    site.put(NOTES, Map.of("n", "good"));
    site.backUp("monday");
  }

  @AfterEach
  void stop() {
    site.close();
  }

  @Test
  void theSelectionAppliesToTheResultsAndTheUndoConvertsToo() throws Exception {
    site.deploy(List.of(WORDS, NOTES), SPLIT);
    site.put(WORDS, Map.of("a/1", "bad", "b/1", "bad", "a/9", "added"));
    String selection = " --kind=word --prefix=a/ --remove_added";

    assertThat(site.putBack(0, "~/monday --dry_run" + selection))
        .contains("changed word/a/1", "added word/a/9", "2 records would be put back, of 2");
    site.putBack(0, "~/monday --save=~/before" + selection);
    assertThat(site.texts(WORDS)).isEqualTo(Map.of("a/1", "a", "a/2", "a", "b/1", "bad"));

    site.deploy(List.of(WORDS, NOTES), SPLIT, STRESS);
    site.putBack(0, "~/before --undo=~/monday --save=~/again" + selection);
    assertThat(site.texts(WORDS))
        .isEqualTo(Map.of("a/1", "bad!", "a/2", "a!", "b/1", "bad!", "a/9", "added!"));
  }

  @Test
  void anUndoNamesThePartsThatOnlyTheSavedValueHad() throws Exception {
    site.put(LISTS, Map.of("2", "a c"));
    site.putBack(0, "~/monday --kind=list --save=~/before");
    site.deploy(List.of(WORDS, NOTES), SPLIT);
    String undo = "~/before --undo=~/monday --kind=word --save=~/";

    assertThat(site.putBack(4, undo + "again")).contains("word/c/2", "--remove_added");
    site.putBack(0, undo + "once-more --remove_added");

    assertThat(site.texts(WORDS)).containsEntry("c/2", "c");
  }

  @Test
  void oneRecordThatCannotBeConvertedEndsTheRunOnlyIfItIsConcerned() throws Exception {
    site.put(LISTS, Map.of("3", "unfit hunter2"));
    site.backUp("tuesday");
    site.put(LISTS, Map.of("3", "x".repeat(1_600_000)));
    site.backUp("wednesday");
    site.put(LISTS, Map.of("3", "c"));
    site.deploy(List.of(WORDS, NOTES), SPLIT);
    site.put(WORDS, Map.of("a/1", "bad"));
    site.put(NOTES, Map.of("n", "bad"));
    Map<String, String> before = site.texts(WORDS);

    assertThat(site.putBack(3, "~/tuesday --kind=word --remove_added --save=~/before"))
        .contains("nothing was changed", "list/3", "migration 1")
        .doesNotContain("hunter2");
    assertThat(site.putBack(3, "~/wednesday --kind=word --remove_added --save=~/before"))
        .contains("list/3", "migration 1", "too large");
    site.putBack(0, "~/tuesday --kind=note --save=~/before");

    assertThat(site.texts(WORDS)).isEqualTo(before);
    assertThat(site.texts(NOTES)).containsEntry("n", "good");
  }

  @Test
  void twoResultsWithOneKeyAreRefused() throws Exception {
    site.put(LISTS, Map.of("1", "b"));
    site.deploy(
        List.of(WORDS, NOTES),
        Migration.of(1, "by first letter")
            .convertEach(
                LISTS,
                WORDS,
                it -> wordsOf(it).stream().limit(1).map(w -> new Item(w.text(), "")).toList()));

    assertThat(site.putBack(3, "~/monday --kind=word --dry_run")).contains("two", "word/a");
  }

  @Test
  void aKindThatIsGoneIsRefusedAndADroppedRecordStaysAway() throws Exception {
    Migration dropped = Migration.of(2, "no notes").drop(NOTES);
    site.deploy(List.of(WORDS), SPLIT, dropped);
    assertThat(site.putBack(3, "~/monday --kind=list --dry_run")).contains("migration 1", "'word'");
    assertThat(site.putBack(3, "~/monday --kind=note --dry_run")).contains("migration 2", "drop");

    site.deploy(List.of(WORDS, NOTES), SPLIT, dropped);
    site.putBack(0, "~/monday --kind=note --save=~/before");
    assertThat(site.texts(NOTES)).isEmpty();
  }

  @Test
  void aBackupThatNeedsADeletedMigrationIsRefused() throws Exception {
    site.deploy(List.of(WORDS, NOTES), SPLIT, STRESS);
    site.deploy(List.of(WORDS, NOTES), STRESS);

    assertThat(site.putBack(3, "~/monday --kind=word --dry_run"))
        .contains("needs migration 1", "restore the backup elsewhere");
  }

  @Test
  void aBackupFromTheMiddleOfAConversionIsRefused() throws Exception {
    site.deploy(List.of(WORDS, NOTES), SPLIT);
    site.backUp("tuesday");
    // The command goes by the first line, and so refuses before it gets to the checksum.
    try (InputStream in = new GZIPInputStream(Files.newInputStream(home.resolve("tuesday")));
        OutputStream out = new GZIPOutputStream(Files.newOutputStream(home.resolve("midway")))) {
      String lines = new String(in.readAllBytes(), UTF_8);
      out.write(lines.replaceFirst("(done\\W+)1", "$10").getBytes(UTF_8));
    }

    assertThat(site.putBack(3, "~/midway --kind=word --dry_run"))
        .contains("in the middle of migration 1", "restore the backup elsewhere");
  }

  @Test
  void anotherMigrationOfOneNumberIsRefusedAndARewordedOneIsNot() throws Exception {
    String id;
    try (PutBackSite branch = new PutBackSite(home)) {
      branch.deploy(List.of(WORDS), appending(1, "theirs", "?"));
      branch.put(WORDS, Map.of("w", "text"));
      id = branch.backUp("branch");
    }
    String command = "~/branch --kind=word --from_registry=" + id + " --save=~/before";
    assertThat(site.putBack(3, command)).contains("migration 1, which the registry has not");

    Migration ours = appending(1, "ours", "?");
    site.deploy(List.of(WORDS), ours);
    assertThat(site.putBack(3, command)).contains("another migration 1", "'theirs'", "'ours'");
    site.deploy(List.of(WORDS), ours, STRESS);
    assertThat(site.putBack(3, command)).contains("another migration 1", "formerly");
    site.deploy(List.of(WORDS), STRESS);
    assertThat(site.putBack(3, command)).contains("another migration 1", "'theirs'", "'ours'");

    site.deploy(List.of(WORDS), ours.formerly("theirs"), STRESS);
    site.putBack(0, command);
    assertThat(site.texts(WORDS)).isEqualTo(Map.of("w", "text!"));
  }
}

package io.registrar.cluster;

import static io.registrar.cluster.PutBackSite.kind;
import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.cluster.PutBackSite.Item;
import io.registrar.record.Migration;
import io.registrar.record.RecordType;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** What a put-back leaves alone: what it could not undo, what is unrelated, and what is private. */
@Tag("slow")
@Execution(ExecutionMode.CONCURRENT) // a master holds back before it converts
class PutBackGuardsTest {
  private static final RecordType<Item> NOTES = kind("note");
  private static final RecordType<Item> JOBS = kind("job");
  private static final RecordType<Item> TOKENS = kind("token").asPrivate();

  @TempDir private Path home;
  private PutBackSite site;
  private String id;

  @BeforeEach
  void backUp() throws Exception {
    site = new PutBackSite(home);
    site.deploy(List.of(NOTES, JOBS));
    site.put(NOTES, Map.of("a", "good", "b", "good"));
    id = site.backUp("monday");
    site.put(NOTES, Map.of("a", "bad"));
  }

  @AfterEach
  void stop() {
    site.close();
  }

  @Test
  void aPresentValueThatAnUndoCouldNotSendStays() throws Exception {
    String largest = "x".repeat(1_500_000 - "{'id':'a','text':''}".length());
    site.put(NOTES, Map.of("a", largest, "b", largest + "x", "c", largest + "x"));
    Map<String, String> before = site.texts(NOTES);
    String selection = " --kind=note --remove_added";

    assertThat(site.putBack(4, "~/monday --dry_run" + selection))
        .contains("1 records would", "skipped note/b", "skipped note/c");
    assertThat(site.putBack(4, "~/monday --save=~/before" + selection))
        .contains("1 records were", "skipped note/b", "skipped note/c", "set-aside");
    site.putBack(0, "~/before --undo=~/monday --save=~/again" + selection);

    assertThat(before.equals(site.texts(NOTES))).isTrue();
  }

  @Test
  void aRecordThatTheLeaderCouldNotStoreAgainIsNotRemoved() throws Exception {
    site.put(JOBS, Map.of("j", "added"));
    site.deploy(List.of(NOTES));

    assertThat(site.putBack(4, "~/monday --kind=job --remove_added --save=~/before"))
        .contains("0 records were", "skipped job/j: an undo could not");
  }

  @Test
  void anUnrelatedBackupIsTakenOnlyByItsIdAndCanBeUndone() throws Exception {
    String other;
    try (PutBackSite staging = new PutBackSite(home)) {
      staging.deploy(List.of(NOTES));
      staging.put(NOTES, Map.of("a", "staging"));
      other = staging.backUp("staging");
    }
    for (String more : List.of("--dry_run", "--save=~/before", "--dry_run --from_registry=" + id)) {
      assertThat(site.putBack(3, "~/staging --kind=note " + more))
          .contains("nothing was changed", id, "--from_registry=" + other)
          .doesNotContain("foreign");
    }

    site.putBack(0, "~/staging --kind=note --save=~/before --from_registry=" + other);
    assertThat(site.texts(NOTES)).containsEntry("a", "staging");
    site.putBack(0, "~/before --undo=~/staging --kind=note --save=~/again");
    assertThat(site.texts(NOTES)).containsEntry("a", "bad");
  }

  @Test
  void withoutLoginsOnePublicKindIsPutBackBesideAPrivateOne() throws Exception {
    site.deploy(List.of(NOTES, JOBS, TOKENS), Migration.of(1, "tokens are new"));
    site.put(TOKENS, Map.of("t", "hunter2"));
    site.put(JOBS, Map.of("j", "kept"));

    assertThat(site.putBack(3, "~/monday --kind=token --save=~/before")).contains("credentials");
    assertThat(site.putBack(3, "~/monday --kind=note --kind=job --save=~/before"))
        .contains("one --kind at a time");
    assertThat(site.putBack(0, "~/monday --kind=note --dry_run")).contains("changed note/a");
    site.putBack(0, "~/monday --kind=note --save=~/before");

    assertThat(site.texts(NOTES)).containsEntry("a", "good");
    try (InputStream saved = new GZIPInputStream(Files.newInputStream(home.resolve("before")))) {
      assertThat(new String(saved.readAllBytes(), StandardCharsets.UTF_8))
          .contains("bad")
          .doesNotContain("hunter2");
    }
    assertThat(site.putBack(3, "~/before --kind=job --remove_added --save=~/again"))
        .contains("only part");
    assertThat(site.putBack(3, "~/before --undo=~/monday --kind=job --save=~/again"))
        .contains("lacks the records of job");
    site.putBack(0, "~/before --undo=~/monday --kind=note --save=~/again");
    assertThat(site.texts(NOTES)).containsEntry("a", "bad");
  }
}

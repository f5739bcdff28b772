package io.registrar.admin;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.admin.EmbeddedMaster.Note;
import io.registrar.memory.SharedMemory;
import io.registrar.record.Digest;
import io.registrar.record.KeptForm;
import io.registrar.record.Migration;
import io.registrar.record.Registry;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code take-back} of the text "x", which was replaced with "y" before a migration. */
class MigratedTakeBackTest {
  private static final Map<String, String> REPAIRS = Map.of("allow_repairs", "true");
  private static final String RECORD = "?kind=secret&id=a";

  @TempDir private Path work;
  private final SharedMemory memory = new SharedMemory();

  @BeforeEach
  void replaceAValue() throws Exception {
    try (var old = new EmbeddedMaster(EmbeddedMaster.on(memory, work), REPAIRS).awaitLeads()) {
      old.put(EmbeddedMaster.SECRETS, "a", "x");
      replace(old, "x", "y");
    }
  }

  private EmbeddedMaster migratedBy(UnaryOperator<Note> function) throws Exception {
    Migration migration =
        Migration.of(1, "marks").convert(EmbeddedMaster.SECRETS, EmbeddedMaster.SECRETS, function);
    return new EmbeddedMaster(EmbeddedMaster.on(memory, work).migrations(migration), REPAIRS)
        .awaitLeads();
  }

  private static String json(String text) {
    return "{\"id\":\"a\",\"text\":\"" + text + "\"}";
  }

  private static Digest digest(String text) {
    return Digest.of(EmbeddedMaster.SECRETS.key("a"), json(text).getBytes(UTF_8));
  }

  private static void replace(EmbeddedMaster master, String before, String after) throws Exception {
    var answer =
        master.send("PUT", "/record" + RECORD + "&replaces=" + digest(before), json(after));
    assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
  }

  private static HttpResponse<String> takeBack(EmbeddedMaster master, String kept, String present)
      throws Exception {
    String which = "&digest=" + digest(kept) + "&replaces=" + digest(present);
    return master.send("POST", "/record/take-back" + RECORD + which, "");
  }

  private static Registry records(EmbeddedMaster master) {
    return master.elector.registrar().orElseThrow().registry();
  }

  private static String text(EmbeddedMaster master) {
    return records(master).get(EmbeddedMaster.SECRETS, "a").orElseThrow().text();
  }

  @Test
  void theOldValueIsConvertedAndTheOneThatItReplacesIsNot() throws Exception {
    try (EmbeddedMaster next = migratedBy(it -> new Note(it.id(), it.text() + "!"))) {
      takeBack(next, "x", "y!");
      assertThat(text(next)).isEqualTo("x!");

      takeBack(next, "y!", "x!");
      assertThat(text(next)).isEqualTo("y!");
      assertThat(records(next).count(KeptForm.TYPE)).isOne();
    }
  }

  @Test
  void itIsConvertedEvenIfThePresentValueHasItsBytes() throws Exception {
    try (EmbeddedMaster next = migratedBy(it -> new Note(it.id(), it.text() + "!"))) {
      replace(next, "y!", "x");

      takeBack(next, "x", "x");

      assertThat(text(next)).isEqualTo("x!");
    }
  }

  @Test
  void oneThatBelongsInAnotherPlaceIsRefused() throws Exception {
    try (EmbeddedMaster next = migratedBy(it -> new Note("b", it.text()))) {
      var answer = next.send("POST", "/record/take-back" + RECORD, "");

      assertThat(answer.statusCode()).isEqualTo(409);
      assertThat(answer.body()).contains("migration 1 (marks)", "secret/b", "'registrar put'");
    }
  }
}

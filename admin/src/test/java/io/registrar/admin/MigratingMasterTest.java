package io.registrar.admin;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.registrar.admin.EmbeddedMaster.Note;
import io.registrar.internal.tools.login.DrawnSecret;
import io.registrar.memory.SharedMemory;
import io.registrar.record.Migration;
import io.registrar.record.RecordType;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The admin port of a master whose migration is pending. */
@Tag("slow")
class MigratingMasterTest {
  private static final String READER = DrawnSecret.draw();
  private static final RecordType<Note> VAULT = RecordType.json("vault", Note.class, Note::id);

  /** It cannot convert an empty text. */
  private static final Migration TO_VAULT =
      Migration.of(1, "vault")
          .convert(EmbeddedMaster.SECRETS, VAULT, it -> new Note(it.id(), it.text().substring(1)));

  @TempDir private Path work;
  private final SharedMemory memory = new SharedMemory();

  private EmbeddedMaster old(Map<String, String> options) throws IOException {
    return new EmbeddedMaster(EmbeddedMaster.on(memory, work.resolve("old")), options);
  }

  private EmbeddedMaster next(Map<String, String> options) throws IOException {
    var builder =
        EmbeddedMaster.on(memory, work.resolve("next"))
            .address("rpc://next")
            .types(VAULT)
            .migrations(TO_VAULT);
    return new EmbeddedMaster(builder.start(), options);
  }

  private Map<String, String> hiding(String kind) throws IOException {
    Path file =
        Files.writeString(work.resolve("credentials"), "o operator " + DrawnSecret.kept(READER));
    return Map.of("credentials", file.toString(), "private_kinds", kind);
  }

  private static int read(EmbeddedMaster master, String kind) throws Exception {
    String login = Base64.getEncoder().encodeToString(("o:" + READER).getBytes(UTF_8));
    return master.status("GET", "/snapshot?kind=" + kind, "Authorization", "Basic " + login);
  }

  @Test
  void whatIsPrivateStaysSoUnderEveryKindAndAtAnOutdatedMaster() throws Exception {
    try (EmbeddedMaster old = old(Map.of()).awaitLeads()) {
      old.put(EmbeddedMaster.SECRETS, "key", "hunter2");
    }
    try (EmbeddedMaster next = next(hiding("vault"))) {
      await().atMost(Duration.ofMinutes(1)).until(() -> read(next, "note") == 200);
      for (String kind : List.of("vault", "secret", "registrar-parked-0")) {
        assertThat(read(next, kind)).as(kind).isEqualTo(403);
      }
      next.awaitLeads();

      try (EmbeddedMaster outdated = old(hiding("secret"))) {
        await()
            .atMost(Duration.ofMinutes(1))
            .until(() -> outdated.elector.health().explanation().contains("migration 1"));
        assertThat(read(outdated, "vault")).isEqualTo(403);
      }
      var branch =
          EmbeddedMaster.on(memory, work.resolve("branch"))
              .types(EmbeddedMaster.SECRETS)
              .migrations(Migration.of(1, "other"));
      try (EmbeddedMaster other = new EmbeddedMaster(branch.start(), hiding("secret"))) {
        await()
            .atMost(Duration.ofMinutes(1))
            .until(() -> other.elector.health().explanation().contains("another migration 1"));
        assertThat(read(other, "vault")).isEqualTo(403);
      }
    }
  }

  @Test
  void soItDoesAtAMasterWhoseOtherMigrationIsTooOldForTheHeader() throws Exception {
    Migration[] later =
        IntStream.range(2, 12).mapToObj(it -> Migration.of(it, "")).toArray(Migration[]::new);
    var ours =
        EmbeddedMaster.on(memory, work.resolve("ours")).migrations(TO_VAULT).migrations(later);
    new EmbeddedMaster(ours.start(), Map.of()).awaitLeads().close();
    var branch =
        EmbeddedMaster.on(memory, work.resolve("branch"))
            .types(EmbeddedMaster.SECRETS)
            .migrations(Migration.of(1, "other"))
            .migrations(later);

    try (EmbeddedMaster other = new EmbeddedMaster(branch.start(), hiding("secret"))) {
      await()
          .atMost(Duration.ofMinutes(1))
          .until(() -> other.elector.health().explanation().contains("another migration 1"));
      await().atMost(Duration.ofMinutes(1)).until(() -> read(other, "vault") == 403);
    }
  }

  @Test
  void anUnconvertibleRecordIsRepairedInItsFormerFormWithoutAnOldLeader() throws Exception {
    try (EmbeddedMaster old = old(Map.of()).awaitLeads()) {
      old.put(EmbeddedMaster.SECRETS, "bad", "");
      old.put(EmbeddedMaster.SECRETS, "good", "xy");
    }
    try (EmbeddedMaster next = next(Map.of("allow_repairs", "true"))) {
      await()
          .atMost(Duration.ofMinutes(1))
          .until(() -> next.elector.health().explanation().contains("secret/bad"));
      var unreadable = next.json("/record/unreadable?kind=secret");
      assertThat(unreadable.get("ids")).hasToString("[\"bad\"]");

      String path = "/record?kind=secret&id=bad&replaces=" + unreadable.get("digest").asText();
      var answer = next.send("PUT", path, "{\"id\":\"bad\",\"text\":\"ab\"}");

      assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
      assertThat(next.awaitLeads().elector.registrar().orElseThrow().registry().all(VAULT))
          .containsExactly(new Note("bad", "b"), new Note("good", "y"));
    }
  }
}

package io.registrar.admin;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.admin.EmbeddedMaster.Note;
import io.registrar.internal.registrar.request.Receipt;
import io.registrar.internal.tools.login.DrawnSecret;
import io.registrar.memory.SharedMemory;
import io.registrar.record.Migration;
import io.registrar.record.RecordType;
import io.registrar.testing.TestRegistrar;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A type that says it is private, at ports that were told nothing of it. */
class PrivateTypeTest {
  private static final String VALUE = "hunter2";
  private static final RecordType<Note> PLAIN = RecordType.json("token", Note.class, Note::id);
  private static final RecordType<Note> TOKENS =
      PLAIN.asPrivate().expiring(any -> Optional.empty(), Duration.ofDays(1)).heldAsBytes();

  @TempDir private Path work;

  private EmbeddedMaster start(
      Map<String, String> options, RecordType<Note> type, Migration... migrations)
      throws Exception {
    var builder = EmbeddedMaster.on(new SharedMemory(), work).types(type).migrations(migrations);
    EmbeddedMaster master = new EmbeddedMaster(builder, options).awaitLeads();
    master.put(type, "t", VALUE);
    master.put(EmbeddedMaster.NOTES, "n", "open");
    return master;
  }

  @Test
  void itIsNotStoredWhereAPortWouldNotKnowThatItIsPrivate() {
    RecordType<Note> hidden = PLAIN.asPrivate();
    for (RecordType<Note> registered : List.of(EmbeddedMaster.NOTES, PLAIN)) {
      try (TestRegistrar registry = TestRegistrar.of(registered)) {
        var refused =
            registry.refuse(
                edit -> {
                  edit.put(hidden, new Note("t", VALUE));
                  return true;
                });

        assertThat(refused.reason()).contains("token", "types(...)").doesNotContain(VALUE);
      }
    }
  }

  @Test
  void withoutLoginsNoRouteShowsAValue() throws Exception {
    String stored =
        Base64.getEncoder().encodeToString(TOKENS.codec().encode(new Note("t", VALUE), null));
    try (EmbeddedMaster master = start(Map.of("allow_repairs", "true"), TOKENS)) {
      String record = "?kind=token&id=t";
      for (String request :
          List.of(
              "GET /snapshot",
              "GET /snapshot?kind=token",
              "GET /registry",
              "GET /watch",
              "POST /migrate",
              "PUT /record" + record,
              "DELETE /record" + record,
              "POST /record/set-aside" + record,
              "POST /record/take-back?kind=former&id=t",
              "GET /record/unreadable?kind=token")) {
        HttpResponse<String> answer =
            master.send(request.split(" ", 2)[0], request.split(" ", 2)[1], "");
        assertThat(answer.statusCode()).as(request).isEqualTo(403);
        assertThat(answer.body()).contains("credentials", "backup_dir");
      }
      assertThat(master.get("/records?kind=token").body()).contains("\"t\"").doesNotContain(stored);
    }
  }

  @Test
  void withoutLoginsOnlyPublicKindsArePutBackOrConverted() throws Exception {
    RecordType<Note> former = RecordType.json("key", Note.class, Note::id);
    Migration renamed = Migration.of(1, "renamed").convert(former, TOKENS, it -> it);
    try (EmbeddedMaster master = start(Map.of("allow_repairs", "true"), TOKENS, renamed)) {
      String value =
          Base64.getEncoder().encodeToString(former.codec().encode(new Note("t", ""), null));
      for (String kind : List.of("token", "key", Receipt.KIND, "note")) {
        for (String request :
            List.of(
                "/put-back {'kind':'KIND','migration':1,'records':[]}",
                "/put-back/convert {'from':0,'to':1,'kinds':['KIND'],'records':[]}",
                "/put-back/convert {'from':0,'to':1,'kinds':['note'],'records':"
                    + "[{'kind':'KIND','id':'t','base64':'"
                    + value
                    + "'}]}")) {
          String[] parts = request.replace("KIND", kind).replace('\'', '"').split(" ", 2);
          assertThat(master.send("POST", parts[0], parts[1]).statusCode())
              .as("%s of %s", request, kind)
              .isEqualTo(kind.equals("note") ? 200 : 403);
        }
      }
    }
  }

  @Test
  void withoutLoginsOtherAdministrationWorks() throws Exception {
    try (EmbeddedMaster master = start(Map.of("allow_repairs", "true"), TOKENS)) {
      for (String request :
          List.of(
              "GET /status",
              "GET /snapshot?kind=note",
              "DELETE /record?kind=note&id=n&dry_run=true",
              "POST /upgrade")) {
        assertThat(master.status(request.split(" ", 2)[0], request.split(" ", 2)[1]))
            .as(request)
            .isEqualTo(200);
      }
      assertThat(master.send("DELETE", "/members/2", "").body())
          .doesNotContain("private", "administrator");
      assertThat(master.status("POST", "/leader/transfer")).isNotEqualTo(403);
    }
  }

  @Test
  void anAdministratorReadsItAndAReaderDoesNot() throws Exception {
    String secret = DrawnSecret.draw();
    Path file =
        Files.writeString(
            work.resolve("credentials"),
            "a administrator %s%nr reader %<s".formatted(DrawnSecret.kept(secret)));
    try (EmbeddedMaster master = start(Map.of("credentials", file.toString()), TOKENS)) {
      for (String user : List.of("a", "r")) {
        String login = Base64.getEncoder().encodeToString((user + ":" + secret).getBytes(UTF_8));
        assertThat(master.status("GET", "/snapshot", "Authorization", "Basic " + login))
            .isEqualTo(user.equals("a") ? 200 : 403);
      }
    }
  }

  @Test
  void whatAMigrationMakesOfAPrivateTypeStaysPrivate() throws Exception {
    RecordType<Note> former = RecordType.json("key", Note.class, Note::id).asPrivate();
    try (EmbeddedMaster master =
        start(Map.of(), PLAIN, Migration.of(1, "renamed").convert(former, PLAIN, it -> it))) {
      assertThat(master.status("GET", "/snapshot?kind=token")).isEqualTo(403);
      assertThat(master.status("GET", "/snapshot?kind=key")).isEqualTo(403);
    }
  }

  @Test
  void soDoesADroppedTypeAndEachPartOfASplitOne() throws Exception {
    RecordType<Note> dropped = RecordType.json("pin", Note.class, Note::id).asPrivate();
    RecordType<Note> split = RecordType.json("key", Note.class, Note::id).asPrivate();
    RecordType<Note> part = RecordType.json("part", Note.class, Note::id);
    Migration migration =
        Migration.of(1, "split")
            .drop(dropped)
            .drop(EmbeddedMaster.NOTES)
            .convertEach(split, PLAIN, List::of)
            .convertEach(split, part, any -> List.of());
    try (EmbeddedMaster master = start(Map.of(), PLAIN, migration)) {
      for (String kind : List.of("pin", "key", "token", "part")) {
        assertThat(master.status("GET", "/snapshot?kind=" + kind)).as(kind).isEqualTo(403);
      }
      assertThat(master.status("GET", "/snapshot?kind=note")).isEqualTo(200);
    }
  }
}

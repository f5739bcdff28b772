package io.registrar.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.spi.Batch;
import io.registrar.spi.Floor;
import io.registrar.spi.Header;
import io.registrar.spi.RecordKey;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageSession;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The verbs that look at records, as an operator types them, on a real storage. */
class InspectCommandTest {
  private static final String LEVELDB = "--registry=leveldb";
  private static final Duration TIMEOUT = Duration.ofSeconds(20);

  private final Terminal terminal = new Terminal();
  @TempDir private Path work;
  private String there;

  @BeforeEach
  void aMasterWasHere() throws Exception {
    there = "--work_dir=" + work;
    LevelDbMaster.admits(work, "a1");
    LevelDbMaster.admits(work, "\u001b[31m");
    LevelDbMaster.marksGone(work, "a1");
    LevelDbMaster.notes(work, "n\u0001");
  }

  @Test
  void aRecordOfAnyKindIsShown() {
    assertThat(terminal.succeed("get", "agent", "a1", LEVELDB, there))
        .containsPattern("id +a1\n")
        .containsPattern("state +GONE\n");
    assertThat(terminal.succeed("get", "agent", "a1", "--output=json", LEVELDB, there))
        .startsWith("{\"kind\":\"agent\",\"id\":\"a1\",\"json\":{\"id\":\"a1\",");
    assertThat(terminal.succeed("get", "note", "n", LEVELDB, there))
        .containsPattern("value +2 bytes: 6e01\n");
    assertThat(terminal.fail(ExitStatus.CANNOT_RUN, "get", "agent", "a9", LEVELDB, there))
        .contains("there is no agent 'a9' at version");
    terminal.fail(ExitStatus.USAGE, "get", "Agent", "a1", LEVELDB, there);
  }

  @Test
  void recordsAreListedWithControlCharactersEscaped() {
    assertThat(terminal.succeed("list", LEVELDB, there))
        .containsPattern("(?m)^agent +2$")
        .containsPattern("(?m)^note +1$");
    assertThat(terminal.succeed("list", "agent", LEVELDB, there))
        .containsPattern("(?m)^ID +HOSTNAME +PORT")
        .containsPattern("(?m)^a1 +h +5051")
        .contains("\\u001b[31m")
        .doesNotContain("\u001b");
    assertThat(terminal.succeed("list", "agent", "--output=JSON", LEVELDB, there).lines())
        .hasSize(2)
        .allMatch(line -> line.startsWith("{\"kind\":\"agent\""));
  }

  @Test
  void historyShowsTheUser() {
    assertThat(terminal.succeed("history", "--id=a1", LEVELDB, there))
        .containsPattern("zoë +agent gone +a1 +h");
    assertThat(terminal.succeed("history", "--id=a2", LEVELDB, there)).isEmpty();
    assertThat(
            terminal.succeed(
                "history",
                "--kind=agent",
                "--caller=zoë",
                "--since=2020-01-01T00:00-08:00",
                LEVELDB,
                there))
        .contains("agent gone");
    for (String other :
        new String[] {
          "--kind=quota", "--caller=zoe", "--since=2999-01-01T00:00Z", "--until=2020-01-01T00:00Z"
        }) {
      assertThat(terminal.succeed("history", other, LEVELDB, there)).as(other).isEmpty();
    }
    assertThat(terminal.fail(ExitStatus.USAGE, "history", "--since=2027-01-05T09:00"))
        .contains("--since", "offset");
    assertThat(terminal.succeed("history", "--output=json", LEVELDB, there))
        .contains("\"principal\":\"zoë\"");
  }

  @Test
  @Tag("slow")
  void watchShowsChanges(@TempDir Path files) throws Exception {
    Path before = files.resolve("before");
    Path after = files.resolve("after");
    terminal.succeed("snapshot", "save", before.toString(), LEVELDB, there);
    LevelDbMaster.admits(work, "a2");
    LevelDbMaster.marksGone(work, "\u001b[31m");
    terminal.succeed("snapshot", "save", after.toString(), LEVELDB, there);
    Iterator<Path> answers = List.of(before, before, after).iterator();
    try (StubServers servers = new StubServers()) {
      String master =
          servers.start(
              "/snapshot",
              exchange -> {
                exchange.sendResponseHeaders(200, 0);
                Files.copy(answers.next(), exchange.getResponseBody());
                exchange.close();
              });
      String url = "--master=" + master;
      assertThat(terminal.succeed("watch", "agent", "--times=3", "--seconds=1", url).lines())
          .satisfiesExactly(
              line -> assertThat(line).endsWith(" * agent/\\u001b[31m"),
              line -> assertThat(line).endsWith(" + agent/a2"));
    }
  }

  @Test
  void anIdIsTakenAsTyped() throws Exception {
    for (String id : List.of("--a_b", "--a-b", "@a")) {
      LevelDbMaster.admits(work, id);
      assertThat(terminal.succeed("get", "agent", LEVELDB, there, "--", id))
          .containsPattern("id +" + id + "\n");
    }
  }

  @Test
  void verifyNamesTheDamage() throws Exception {
    assertThat(terminal.succeed("verify", LEVELDB, there)).contains("no problems found");
    try (Storage storage = LevelDbMaster.open(work);
        StorageSession session = storage.acquire("tamperer", Floor.NONE, TIMEOUT)) {
      Header header = session.snapshot().header();
      session.snapshot().close();
      RecordKey key = new RecordKey("agent", "a1");
      byte[] scribble = "{\"id\":\"a7\"".getBytes(StandardCharsets.UTF_8);
      session.commit(Batch.of(header).put(key, scribble).build(), TIMEOUT);
    }
    terminal.fail(ExitStatus.NOT_KEPT, "verify", LEVELDB, there);
    assertThat(terminal.out())
        .contains("the record agent/a1 was changed outside the registrar")
        .contains("the record agent/a1 cannot be read");
  }
}

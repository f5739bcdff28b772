package io.registrar.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.record.Digest;
import io.registrar.spi.RecordKey;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the verbs that repair send and print; the admin port's tests cover their effect. */
class RepairCommandTest {
  private static final String OLD = "a".repeat(32);

  private final Terminal terminal = new Terminal();
  private final List<String> asked = new CopyOnWriteArrayList<>();
  @AutoClose private final StubServers servers = new StubServers();
  @TempDir private Path work;

  @Test
  void whatGetSavesIsWhatPutSends() throws Exception {
    LevelDbMaster.notes(work, "n\u0001\r\n");
    String file = work.resolve("value").toString();
    RecordKey key = new RecordKey("note", "n");
    assertThat(
            terminal.fail(
                ExitStatus.OK,
                "get",
                "note",
                "n",
                "--to=" + file,
                "--registry=leveldb",
                "--work_dir=" + work))
        .contains("--replaces=" + Digest.of(key, "n\u0001\r\n".getBytes(UTF_8)));
    assertThat(
            terminal.succeed(
                "put",
                "note",
                "a/b &\u00e9",
                file,
                "--replaces=" + OLD,
                master(200, change("{}", "{}"))))
        .contains("is stored at version 7", "--digest=" + OLD);
    assertThat(asked)
        .containsExactly(
            "PUT /record?kind=note&id=a%2Fb+%26%C3%A9&replaces=" + OLD + " n\u0001\r\n");
  }

  @Test
  void aDryRunShowsTheFieldsThatDiffer() throws Exception {
    String master =
        master(200, change("{'id':'j','by':{'name':null}}", "{'id':'j','by':{'name':'ann'}}"));
    assertThat(
            terminal
                .succeed("take-back", "job", "j", "--dry-run", "--digest=" + OLD, master)
                .lines())
        .containsExactly(
            "- by.name: null",
            "+ by.name: \"ann\"",
            "nothing was changed; to change it, leave --dry_run out and give --replaces=" + OLD);
    assertThat(asked)
        .containsExactly("POST /record/take-back?kind=job&id=j&digest=" + OLD + "&dry_run=true ");
  }

  @Test
  void aBadFileOrDigestIsNotSent() throws Exception {
    String master = master(200, "{}");
    Path large = Files.write(work.resolve("large"), new byte[3 << 20]);
    assertThat(terminal.fail(ExitStatus.CANNOT_RUN, "put", "job", "j", large.toString(), master))
        .contains("more than");
    assertThat(terminal.fail(ExitStatus.CANNOT_RUN, "put", "job", "j", work + "/none", master))
        .contains("cannot be read");
    terminal.fail(ExitStatus.USAGE, "delete", "job", "j", "--replaces=12", master);
    assertThat(asked).isEmpty();
  }

  @Test
  void unreadableRecordsAreSetAsideOnlyOnceTheirNumberWasShown() throws Exception {
    String master =
        master(200, "{\"version\":7,\"count\":3,\"ids\":[\"a\",\"b\"],\"digest\":\"" + OLD + "\"}");
    assertThat(
            terminal.succeed(
                "set-aside", "job", "--unreadable", "--dry_run", "--replaces=" + OLD, master))
        .contains("job: 3", "the first 2", "--replaces=" + OLD);
    assertThat(terminal.fail(ExitStatus.CANNOT_RUN, "set-aside", "job", "--unreadable", master))
        .contains("nothing was changed");
    terminal.fail(ExitStatus.USAGE, "set-aside", "job", "j", "--unreadable", master);
    assertThat(terminal.fail(ExitStatus.USAGE, "set-aside", "job", master)).contains("'ID'");
    assertThat(asked).containsOnly("GET /record/unreadable?kind=job ");
    assertThat(terminal.succeed("set-aside", "job", "--unreadable", "--replaces=" + OLD, master))
        .contains("set aside at version 7", "holds no more: 1");
    assertThat(asked)
        .last()
        .isEqualTo(
            "POST /record/set-aside-many?kind=job&replaces=" + OLD + " {\"ids\":[\"a\",\"b\"]}");
  }

  private static String change(String before, String after) {
    return "{\"version\":7,\"changes\":true,\"keptAs\":\"x\",\"before\":"
        + value(before)
        + ",\"after\":"
        + value(after)
        + "}";
  }

  private static String value(String json) {
    String base64 = Base64.getEncoder().encodeToString(json.replace('\'', '"').getBytes(UTF_8));
    return "{\"digest\":\"" + OLD + "\",\"base64\":\"" + base64 + "\"}";
  }

  private String master(int status, String answer) throws IOException {
    return "--master="
        + servers.start(
            "/",
            exchange -> {
              String body = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
              asked.add(exchange.getRequestMethod() + " " + exchange.getRequestURI() + " " + body);
              exchange.sendResponseHeaders(status, 0);
              exchange.getResponseBody().write(answer.getBytes(UTF_8));
              exchange.close();
            });
  }
}

package io.registrar.cli.member;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.cli.ExitStatus;
import io.registrar.cli.StubServers;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

/** The verb against a server that answers as a master does. */
class UpgradeVerbTest {
  private final StringWriter out = new StringWriter();
  private final List<String> asked = Collections.synchronizedList(new ArrayList<>());
  private volatile String answer = "";
  @AutoClose private final StubServers servers = new StubServers();
  private String master;

  @BeforeEach
  void start() throws IOException {
    master =
        servers.start(
            "/upgrade",
            exchange -> {
              asked.add(exchange.getRequestMethod() + " " + exchange.getRequestURI());
              byte[] body = answer.replace('\'', '"').getBytes(UTF_8);
              exchange.sendResponseHeaders(200, body.length);
              exchange.getResponseBody().write(body);
              exchange.close();
            });
  }

  private int run(String... arguments) {
    List<String> all = new ArrayList<>(List.of(arguments));
    all.add("--master=" + master);
    return new CommandLine(new UpgradeVerb())
        .setOut(new PrintWriter(out, true))
        .setErr(new PrintWriter(out, true))
        .execute(all.toArray(String[]::new));
  }

  @Test
  void itShowsWhatIsLeftToDo() {
    answer =
        "{'level':1,'newest':2,'finished':false,'olderMembers':['member 3 is old'],'waitsFor':'x'}";
    assertThat(run("status")).isEqualTo(ExitStatus.OK.status());
    assertThat(out.toString())
        .contains("level 1; the leader supports level 2", "member 3 is old", "not ready: x")
        .contains("registrar upgrade finish");
    assertThat(run("finish", "--seconds=7")).isEqualTo(ExitStatus.NOT_KEPT.status());
    assertThat(asked).containsExactly("GET /upgrade", "POST /upgrade?seconds=7");
  }

  @Test
  void itSaysWhenAllIsDone() {
    answer = "{'level':2,'newest':2,'finished':true,'olderMembers':[]}";
    assertThat(run("finish")).isEqualTo(ExitStatus.OK.status());
    assertThat(out.toString()).contains("level 2", "nothing to finish");
    assertThat(asked).containsExactly("POST /upgrade?seconds=120");
  }

  @Test
  void malformedArgumentsAreReported() {
    assertThat(run("finish", "--seconds=0")).isEqualTo(ExitStatus.USAGE.status());
    assertThat(run()).isEqualTo(ExitStatus.USAGE.status());
    assertThat(asked).isEmpty();
  }
}

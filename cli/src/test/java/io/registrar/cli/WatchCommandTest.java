package io.registrar.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** {@code registrar watch} at masters that stream. */
@Timeout(60)
class WatchCommandTest {
  private static final String RESET = "event: reset\ndata: {}\nid:\n\n";

  private final Terminal terminal = new Terminal();
  @AutoClose private final StubServers servers = new StubServers();
  private final List<String> asked = new CopyOnWriteArrayList<>();

  private static String put(String id, String value) {
    return "event: put\ndata: {'kind':'note','id':'" + id + "'," + value + "}\n\n";
  }

  private static String delete(String id) {
    return "event: delete\ndata: {'kind':'note','id':'" + id + "'}\n\n";
  }

  private static String commit(int version) {
    return "event: commit\ndata: {'version':" + version + "}\nid: at-" + version + "\n\n";
  }

  private String master(boolean breaks, String... events) throws IOException {
    return servers.start(
        "/watch",
        exchange -> {
          asked.add(
              exchange.getRequestURI() + " " + exchange.getRequestHeaders().get("Last-Event-ID"));
          exchange.getResponseHeaders().add("Content-Type", "text/event-stream");
          exchange.sendResponseHeaders(200, 0);
          exchange
              .getResponseBody()
              .write(String.join("", events).replace('\'', '"').getBytes(UTF_8));
          exchange.getResponseBody().flush();
          if (breaks) {
            exchange.close();
          }
        });
  }

  @Test
  void itResumesAtTheNextMasterAndPrintsEachWholeChangeOnce() throws Exception {
    String one = "'json':{'n': 1}";
    String first =
        master(true, RESET, put("a", one), put("b", one), commit(1), put("cut", one), delete("a"));
    String second =
        master(
            false,
            put("a", one) + put("é:\\'", "'base64':'AAE='") + delete("never") + commit(3),
            RESET + put("a", "'json':2") + put("é:\\'", "'base64':'AAE='") + commit(2));
    String masters = "--master=" + first + "," + second;
    String out = terminal.succeed("watch", "note", "--times=2", "--output=json", masters);
    assertThat(out.replace('"', '\'').lines())
        .containsExactly(
            "{'version':3,'change':'+','record':{'kind':'note','id':'é:\\'','base64':'AAE='}}",
            "{'version':2,'change':'*','record':{'kind':'note','id':'a','json':2}}",
            "{'version':2,'change':'-','record':{'kind':'note','id':'b','base64':''}}");
    assertThat(asked).containsExactly("/watch?kind=note null", "/watch?kind=note [at-1]");
  }

  @Test
  void itEndsAfterOneTimeAndFailsWithoutAMaster() throws Exception {
    String master = "--master=" + master(false, RESET, commit(1));
    assertThat(terminal.succeed("watch", "--times=1", "--seconds=600", master)).isEmpty();
    terminal.fail(ExitStatus.USAGE, "watch", "Note", master);
    servers.close();
    assertThat(terminal.fail(ExitStatus.CANNOT_RUN, "watch", master)).contains("cannot be reached");
  }
}

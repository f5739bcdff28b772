package io.registrar.server.master;

import static io.registrar.server.master.RunningMaster.AGENT;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.registrar.spi.StorageCatalog;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * A stranger's web page, open in a real browser on the master's machine, with the package's sample
 * flags. Needs {@code chromium} on the PATH.
 */
@Tag("slow")
@Timeout(240)
class CrossOriginTest {
  private static final String STRANGER = "stranger.example";

  @TempDir private Path profile;
  private RunningMaster master;
  private HttpServer stranger;

  @BeforeEach
  void start() throws Exception {
    Browser.command(profile); // leaves this out where there is none
    master =
        RunningMaster.start(
            StorageCatalog.discover(),
            "--registry=in_memory",
            "--local_administration=true",
            "--http_hosts=localhost");
    assertThat(master.put("/agents/victim", AGENT).status()).isEqualTo(201);
    stranger = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    stranger.createContext(
        "/",
        exchange -> {
          byte[] page = page(master.address().toString()).getBytes(StandardCharsets.UTF_8);
          exchange.getResponseHeaders().set("Content-Type", "text/html");
          exchange.sendResponseHeaders(200, page.length);
          exchange.getResponseBody().write(page);
          exchange.close();
        });
    stranger.start();
  }

  @AfterEach
  void stop() {
    if (stranger != null) {
      stranger.stop(0);
      master.close();
    }
  }

  /** Tries what a page can: to read, to change with and without asking, and to send a form. */
  private static String page(String master) {
    return """
        <body><iframe name="hidden"></iframe>
        <form id="form" method="post" target="hidden" action="MASTER/agents/victim/unreachable"></form>
        <pre id="said">nothing</pre><script>
        const attempts = [
          ["read", "/registry", {}],
          ["change", "/agents/victim/gone", {method: "POST"}],
          ["change unseen", "/agents/victim/gone", {method: "POST", mode: "no-cors"}],
          ["remove", "/agents/victim", {method: "DELETE"}]];
        document.getElementById("form").submit();
        Promise.all(attempts.map(([name, path, how]) => fetch("MASTER" + path, how)
            .then(answer => answer.text()).then(text => name + ": <" + text + ">", () => name + ": failed")))
          .then(all => document.getElementById("said").textContent = all.join("; ") + "; done");
        </script></body>
        """
        .replace("MASTER", master);
  }

  @Test
  void itChangesNothingAndReadsNothing() throws Exception {
    long refused = refused();
    String shown = browse("http://" + STRANGER + ":" + stranger.getAddress().getPort() + "/");
    assertThat(shown)
        .contains("read: failed", "change: failed", "change unseen: &lt;&gt;", "remove: failed")
        .contains("done");
    assertThat(master.get("/agents/victim").json().at("/agent/state").asText())
        .isEqualTo("REGISTERED");
    assertThat(refused()).as("the page did reach the master").isGreaterThan(refused);
  }

  /** As it is when the stranger has its own name point at this machine. */
  @Test
  void aNameThatPointsHereOpensNothing() throws Exception {
    String shown = browse("http://" + STRANGER + ":" + master.address().getPort() + "/registry");
    assertThat(shown)
        .contains("does not serve the host name '" + STRANGER + "'")
        .doesNotContain("victim");
    assertThat(browse(master.address() + "/registry")).contains("victim");
  }

  private long refused() {
    return master.get("/metrics/snapshot").json().path("http/refused").asLong();
  }

  /** What the browser has of a page once its scripts have run. */
  private String browse(String address) throws IOException, InterruptedException {
    List<String> command =
        Browser.command(
            profile,
            "--host-resolver-rules=MAP " + STRANGER + " 127.0.0.1",
            "--virtual-time-budget=20000",
            "--dump-dom",
            address);
    try (ProcessTree browser = new ProcessTree(command, profile)) {
      return browser.awaitOutput();
    }
  }
}

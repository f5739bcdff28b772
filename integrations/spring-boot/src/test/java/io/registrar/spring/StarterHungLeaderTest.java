package io.registrar.spring;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.registrar.fixture.net.FreePorts;
import io.registrar.fixture.net.Requests;
import io.registrar.tck.fault.Direction;
import io.registrar.tck.fault.TcpProxy;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Forwarding to a leader that falls silent. The others reach each instance through a proxy. */
class StarterHungLeaderTest {
  private static final String UNKNOWN = "\"outcome\":\"unknown\"";

  private final Map<WebInstance, TcpProxy> proxies = new IdentityHashMap<>();
  @TempDir Path work;
  private WebInstance leader;
  private WebInstance standby;

  @AfterEach
  void stop() throws IOException {
    proxies.keySet().forEach(one -> one.endpoints().released.countDown());
    for (var one : proxies.entrySet()) {
      one.getValue().close();
      one.getKey().close();
    }
  }

  private void startThree(String timeout) throws IOException {
    String members = WebInstance.members();
    for (int id = 1; id <= 3; id++) {
      int port = FreePorts.next();
      TcpProxy proxy = TcpProxy.to(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
      WebInstance one =
          WebInstance.start(
              id,
              members,
              work,
              "--server.port=" + port,
              "--registrar.address=http://127.0.0.1:" + proxy.address().getPort(),
              "--registrar.forward.timeout=" + timeout);
      proxies.put(one, proxy);
    }
    leader = WebInstance.awaitLeader(List.copyOf(proxies.keySet()));
    standby = proxies.keySet().stream().filter(one -> one != leader).findAny().orElseThrow();
  }

  private void replaceTheLeader() {
    leader.elector().standDown();
    await()
        .atMost(WebInstance.PATIENCE)
        .until(
            () -> proxies.keySet().stream().anyMatch(it -> it.elector().registrar().isPresent()));
  }

  /** More than the sockets' buffers hold, sent on a thread of its own. Returns the answer. */
  private CompletableFuture<String> upload(Socket client) throws IOException {
    int megabytes = 64;
    String head = "POST /stream HTTP/1.1\r\nHost: h\r\nContent-Length: " + (megabytes << 20);
    OutputStream out = client.getOutputStream();
    out.write((head + "\r\n\r\nx").getBytes(UTF_8));
    await().atMost(WebInstance.PATIENCE).until(() -> leader.endpoints().entered.getCount() == 0);
    proxies.get(leader).hold(Direction.TO_SERVER);
    new Thread(new FutureTask<>(() -> writeAll(out, new byte[(megabytes << 20) - 1]))).start();
    var lines = new BufferedReader(new InputStreamReader(client.getInputStream(), UTF_8)).lines();
    return CompletableFuture.supplyAsync(() -> lines.findFirst().orElseThrow());
  }

  private static int writeAll(OutputStream out, byte[] bytes) throws IOException {
    out.write(bytes);
    return bytes.length;
  }

  private Socket connect() throws IOException {
    return new Socket(InetAddress.getLoopbackAddress(), standby.at("/").getPort());
  }

  @Test
  void itsRequestsEndOnceAnotherLeads() throws Exception {
    startThree("1h");
    var waiting = Requests.sendAsync("POST", standby.at("/slow"), "");
    await().atMost(WebInstance.PATIENCE).until(() -> leader.endpoints().calls.get() == 1);
    proxies.get(leader).hold(Direction.TO_CLIENT);
    await("while it leads").during(Duration.ofSeconds(3)).until(() -> !waiting.isDone());
    replaceTheLeader();
    assertThat(waiting.get(15, TimeUnit.SECONDS).body()).contains(UNKNOWN);
  }

  @ParameterizedTest
  @CsvSource({"1h, true", "1s, false"})
  void anUploadThatItDoesNotReadEnds(String timeout, boolean replaced) throws Exception {
    startThree(timeout);
    try (Socket client = connect()) {
      var status = upload(client);
      if (replaced) {
        replaceTheLeader();
      }
      assertThat(status.get(15, TimeUnit.SECONDS)).contains(" 500");
    }
  }

  @Test
  void anUploadThatIsTooSlowToFillABufferEnds() throws Exception {
    startThree("1h");
    try (Socket client = connect()) {
      OutputStream out = client.getOutputStream();
      out.write(
          "POST /stream HTTP/1.1\r\nHost: h\r\nContent-Length: 9999\r\n\r\nx".getBytes(UTF_8));
      await().atMost(WebInstance.PATIENCE).until(() -> leader.endpoints().entered.getCount() == 0);
      proxies.get(leader).hold(Direction.TO_CLIENT);
      replaceTheLeader();
      await()
          .atMost(Duration.ofSeconds(15))
          .until(() -> writeAll(out, new byte[1]) > 0 && client.getInputStream().available() > 0);
      assertThat(client.getInputStream().readNBytes(12)).asString(UTF_8).endsWith(" 500");
    }
  }

  @Test
  void oneThatWasReplacedAndLivesFinishesItsRequest() throws Exception {
    startThree("1h");
    var waiting = Requests.sendAsync("POST", standby.at("/late"), "");
    await().atMost(WebInstance.PATIENCE).until(() -> leader.endpoints().calls.get() == 1);
    replaceTheLeader();
    await().during(Duration.ofSeconds(4)).until(() -> !waiting.isDone());
    leader.endpoints().released.countDown();
    assertThat(waiting.join().body()).isEqualTo("committed");
  }
}

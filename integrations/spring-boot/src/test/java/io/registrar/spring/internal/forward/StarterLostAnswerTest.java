package io.registrar.spring.internal.forward;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.awaitility.Awaitility.await;

import io.registrar.leader.LeaderElector;
import io.registrar.memory.SharedMemory;
import io.registrar.spring.internal.OwnApplication;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.support.StaticListableBeanFactory;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.mock.env.MockEnvironment;
import org.springframework.mock.web.MockHttpServletRequest;
import org.springframework.mock.web.MockHttpServletResponse;

/** A standby sends a write once, and says "unchanged" only if the leader has not got it. */
class StarterLostAnswerTest {
  private static final String INVITATION = "HTTP/1.1 204 \r\nRegistrar-Forward: send\r\n\r\n";
  private static final String CREATED = "HTTP/1.1 201 \r\nContent-Length: 2\r\n\r\nok";

  private final MockHttpServletResponse response = new MockHttpServletResponse();
  private final AtomicInteger writes = new AtomicInteger();
  @TempDir private Path work;

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "no HTTP\r\n\r\n",
        "HTTP/1.1 100 \r\n\r\n",
        "HTTP/1.1 201 \r\nContent-Length: many\r\n\r\n",
        "HTTP/1.1 201 \r\nLocation: /new\r\nContent-Length: 9\r\n\r\nhalf"
      })
  void aWriteWithoutAWholeAnswerIsUnknown(String answer) throws IOException {
    forward(INVITATION, answer, Duration.ofMinutes(1));

    assertThat(response.getStatus()).isEqualTo(500);
    assertThat(response.getContentAsString()).contains("\"outcome\":\"unknown\"");
    assertThat(response.getHeaderNames()).doesNotContain("Retry-After", "Location");
    assertThat(writes).hasValue(1);
  }

  @Test
  void aStreamThatBreaksOffDoesNotPassForWhole() {
    String half = "HTTP/1.1 200 \r\nTransfer-Encoding: chunked\r\n\r\n4\r\nhalf\r\n";
    assertThatIOException().isThrownBy(() -> forward(INVITATION, half, Duration.ofMinutes(1)));
    assertThat(writes).hasValue(1);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"", "HTTP/1.1 204 \r\n\r\n", "HTTP/1.1 204 \r\nRegistrar-Forward: wait\r\n\r\n"})
  void aWriteThatIsReportedAsUnchangedWasNotSent(String toTheQuestion) throws IOException {
    forward(toTheQuestion, CREATED, Duration.ZERO);

    assertThat(response.getStatus()).isEqualTo(503);
    assertThat(response.getContentAsString()).contains("\"outcome\":\"unchanged\"");
    assertThat(writes).hasValue(0);
  }

  @Test
  void aWriteThatTheLeaderHasAnsweredIsNotServedHereToo() throws IOException {
    forward(INVITATION, CREATED, Duration.ofMinutes(1));

    assertThat(response.getStatus()).isEqualTo(201);
    assertThat(response.getContentAsString()).isEqualTo("ok");
    assertThat(writes).hasValue(1);
  }

  private void forward(String toTheQuestion, String toTheWrite, Duration hold) throws IOException {
    var settings = new MockEnvironment();
    CompletableFuture<Void> served;
    try (var leader = new ServerSocket(0, 5, InetAddress.getLoopbackAddress());
        LeaderElector elector = leadingAt(leader)) {
      served =
          CompletableFuture.runAsync(
              () -> serve(leader, toTheQuestion, toTheWrite), task -> new Thread(task).start());
      var beans = new StaticListableBeanFactory(Map.of("elector", elector));
      var tls = new LeaderTls("", beans.getBeanProvider(SslBundles.class), settings);
      try (var connections = new LeaderConnections(tls)) {
        var forwarder =
            new Forwarder(
                new LeaderAddress(beans.getBeanProvider(LeaderElector.class)),
                connections,
                new WaitingWrites(1),
                hold,
                new FailedForwards(),
                new OwnApplication("", false));
        var request = new MockHttpServletRequest("POST", "/");
        var arrival =
            Arrival.of(request, response, new BodyBudget(BodyBudget.defaultLimit()), Set.of());
        var forwarded = new ForwardedRequest(arrival, request, new ProxyHeaders(settings));
        // It wins the election as soon as the leader has the write.
        assertThat(forwarder.forwardUnless(() -> writes.get() > 0, forwarded, response))
            .as("it is to be served here")
            .isFalse();
      }
    }
    assertThat(served).succeedsWithin(Duration.ofMinutes(1));
  }

  /** An elector that leads answers with its own address, as a standby does with its leader's. */
  private LeaderElector leadingAt(ServerSocket server) {
    LeaderElector elector =
        LeaderElector.on("memory", work, new SharedMemory()::open)
            .address("http://127.0.0.1:" + server.getLocalPort())
            .start();
    await()
        .pollInterval(Duration.ofMillis(5))
        .atMost(Duration.ofMinutes(1))
        .until(() -> elector.registrar().isPresent());
    return elector;
  }

  private void serve(ServerSocket leader, String toTheQuestion, String toTheWrite) {
    while (!leader.isClosed()) {
      try (Socket standby = leader.accept()) {
        var lines = new BufferedReader(new InputStreamReader(standby.getInputStream(), UTF_8));
        for (String first = lines.readLine(); first != null; first = lines.readLine()) {
          lines.lines().takeWhile(header -> !header.isEmpty()).forEach(header -> {});
          boolean write = first.startsWith("POST");
          writes.addAndGet(write ? 1 : 0);
          String answer = write ? toTheWrite : toTheQuestion;
          standby.getOutputStream().write(answer.getBytes(UTF_8));
          if (write || answer.isEmpty()) {
            break;
          }
        }
      } catch (IOException e) {
        continue; // the standby has reset its connection, or the test is over
      }
    }
  }
}

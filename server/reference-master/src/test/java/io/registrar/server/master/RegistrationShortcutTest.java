package io.registrar.server.master;

import static io.registrar.server.master.RunningMaster.AGENT;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The usual registration bypasses the router. {@code /agent?id=} does not, so the two can be
 * compared.
 */
@Tag("slow")
class RegistrationShortcutTest {
  private static final String HEAD =
      "PUT /agents/a1 HTTP/1.1\r\nHost: localhost\r\nContent-Length: " + AGENT.length() + "\r\n";

  @Test
  void answersAreThoseOfTheRouter() throws Exception {
    assertThat(answersAt("/agents/a1")).isEqualTo(answersAt("/agent?id=a1"));
  }

  @Test
  void aLateBodyBlocksNobodyAndAPipelinedRequestFollowsIt() throws Exception {
    try (RunningMaster master = RunningMaster.inMemory();
        Socket agent = connect(master)) {
      BufferedReader answers = send(agent, HEAD + "Expect: 100-continue\r\n\r\n");
      assertThat(answers.readLine()).contains("100");
      assertThat(master.put("/agents/a2", AGENT).status()).isEqualTo(201);
      send(
          agent, AGENT + "GET /agents/a1 HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n");
      assertThat(answers.lines().collect(Collectors.joining()))
          .containsSubsequence("HTTP/1.1 201", "h1", "HTTP/1.1 200", "h1");
    }
  }

  @Test
  void pipelinedRequestsAreAnsweredInOrderByWhicheverThreadFindsThem() throws Exception {
    StringBuilder requests = new StringBuilder();
    List<String> expected = new ArrayList<>();
    for (int n = 0; n < 100; n++) {
      requests.append(HEAD.replace("a1", "p" + n)).append("\r\n").append(AGENT);
      Collections.addAll(expected, "HTTP/1.1 201", "\"p" + n + "\"");
      if (n % 10 == 0) {
        requests.append("GET /agents/p" + n + " HTTP/1.1\r\nHost: localhost\r\n\r\n");
        Collections.addAll(expected, "HTTP/1.1 200", "\"p" + n + "\"");
      }
    }
    try (RunningMaster master = RunningMaster.inMemory();
        Socket agent = connect(master)) {
      BufferedReader answers = send(agent, requests + HEAD + "Connection: close\r\n\r\n" + AGENT);
      assertThat(answers.lines().collect(Collectors.joining())).containsSubsequence(expected);
    }
  }

  @Test
  void halfABodyRegistersNobody() throws Exception {
    try (RunningMaster master = RunningMaster.inMemory();
        Socket agent = connect(master)) {
      BufferedReader answers = send(agent, HEAD + "\r\n{\"hostname\":\"h\",\"port\":1}");
      agent.shutdownOutput();
      assertThat(answers.readLine()).contains("400");
      assertThat(master.get("/agents/a1").status()).isEqualTo(404);
    }
  }

  private static List<String> answersAt(String path) throws Exception {
    try (RunningMaster master = RunningMaster.inMemory()) {
      List<RunningMaster.Response> answers =
          List.of(
              master.send(path, "PUT", AGENT, "Origin", "http://other.example"),
              master.send(path, "PUT", AGENT, "X-HTTP-Method-Override", "DELETE"),
              master.send(path, "PUT", AGENT, "Content-Encoding", "gzip"),
              master.send(path, "PUT", AGENT, "X-Registrar-Principal", "x".repeat(2_000)),
              master.put(path, AGENT),
              master.put(path, AGENT),
              master.put(path, AGENT.replace("h1", "hä")),
              master.put(path, "{"),
              master.put(path, "{\"id\":\"a2\"," + AGENT.substring(1)));
      assertThat(answers)
          .extracting(RunningMaster.Response::status)
          .containsExactly(403, 400, 415, 400, 201, 200, 200, 400, 409);
      return answers.stream().map(answer -> answer.json().toString()).toList();
    }
  }

  private static Socket connect(RunningMaster master) throws IOException {
    Socket socket = new Socket(master.address().getHost(), master.address().getPort());
    socket.setSoTimeout(30_000);
    return socket;
  }

  private static BufferedReader send(Socket socket, String text) throws IOException {
    socket.getOutputStream().write(text.getBytes(StandardCharsets.UTF_8));
    return new BufferedReader(
        new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8));
  }
}

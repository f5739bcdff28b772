package io.registrar.cli.member;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpExchange;
import io.registrar.cli.CannotRunException;
import io.registrar.cli.StubServers;
import io.registrar.internal.tools.login.MasterAccess;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest.BodyPublishers;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A change that a master may have made goes to no other, whose refusal would hide it. */
class ChangeSentOnceTest {
  private static final byte[] ERROR = "{\"error\":\"it is not known\"}".getBytes(UTF_8);

  @AutoClose private final StubServers servers = new StubServers();
  private final AtomicInteger received = new AtomicInteger();

  enum Answer {
    NONE,
    HALF,
    UNKNOWN
  }

  @ParameterizedTest
  @CsvSource({
    "NONE, the outcome is unknown",
    "HALF, the outcome is unknown",
    "UNKNOWN, it is not known"
  })
  void aChangeInDoubtIsNeitherRepeatedNorASuccess(Answer answer, String told) throws IOException {
    String second = servers.start("/", exchange -> answer(exchange, Answer.UNKNOWN, "/"));
    String first = servers.start("/", exchange -> answer(exchange, answer, second + "/change"));
    MasterClient client =
        new MasterClient(
            List.of(URI.create(first), URI.create(second)),
            MasterAccess.open(List.of(), MasterAccess.Files.NONE, Map.of()),
            "status",
            Duration.ofMinutes(1));

    assertThatThrownBy(() -> client.ask("POST", "/change", BodyPublishers.ofString("{}")))
        .isInstanceOf(CannotRunException.class)
        .hasMessageContaining(told);
    assertThat(received).hasValue(1);
  }

  private void answer(HttpExchange exchange, Answer answer, String location) throws IOException {
    try (exchange) {
      exchange.getRequestBody().readAllBytes();
      received.incrementAndGet();
      exchange.getResponseHeaders().set("Location", location); // only a 307 makes it count
      if (answer == Answer.HALF) {
        exchange.sendResponseHeaders(200, 100);
        exchange.getResponseBody().write("{}\n".getBytes(UTF_8));
        exchange.getResponseBody().flush();
      } else if (answer == Answer.UNKNOWN) {
        exchange.sendResponseHeaders(500, ERROR.length);
        exchange.getResponseBody().write(ERROR);
      }
    }
  }
}

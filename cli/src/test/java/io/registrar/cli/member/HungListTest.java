package io.registrar.cli.member;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.cli.StubServers;
import java.time.Duration;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The list of members only chooses the words of a removal's result. */
@Tag("slow")
class HungListTest {
  private static final byte[] DONE = "{\"done\":true}".getBytes(UTF_8);

  @AutoClose private final StubServers servers = new StubServers();
  @AutoClose private final Masters terminal = new Masters();

  @Test
  void aRemovalDoesNotWaitAsLongForTheListAsForAnAnswer() throws Exception {
    String master = servers.start("/members", unanswered -> {});
    servers.addPath(
        master,
        "/members/4",
        exchange -> {
          try (exchange) {
            exchange.sendResponseHeaders(200, DONE.length);
            exchange.getResponseBody().write(DONE);
          }
        });

    long began = System.nanoTime();
    assertThat(terminal.run(new MemberVerb(), "remove", "4", "--master=" + master)).isZero();

    assertThat(Duration.ofNanos(System.nanoTime() - began))
        .isLessThan(MasterClient.RESPONSE_TIMEOUT);
    assertThat(terminal.printed()).contains("member 4 is no longer a voter");
  }
}

package io.registrar.internal.base.message;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

class DeduplicatedWarningTest {
  private final ListAppender<ILoggingEvent> lines = new ListAppender<>();
  private final Logger log = (Logger) LoggerFactory.getLogger("outage." + UUID.randomUUID());
  private long seconds;
  private final DeduplicatedWarning warning =
      new DeduplicatedWarning(log, () -> seconds * 1_000_000_000);

  @BeforeEach
  void listen() {
    lines.start();
    log.addAppender(lines);
    log.setAdditive(false);
  }

  @Test
  void anOutageHasABeginningAReminderEachMinuteAndAnEnd() {
    warning.ended("it was never down");
    for (; seconds < 150; seconds++) {
      warning.warn("down", "no answer within " + seconds % 2 + " s");
    }
    warning.ended("up");
    warning.ended("up");
    assertThat(lines.list)
        .map(ILoggingEvent::getFormattedMessage)
        .containsExactly(
            "down: no answer within 0 s",
            "down (for 60 s now): no answer within 0 s",
            "down (for 120 s now): no answer within 0 s",
            "up, after 150 s");
  }

  @Test
  void reasonsThatKeepChangingDoNotFloodTheLog() {
    for (int i = 0; i < 1_000; i++) {
      warning.warn("down", "x".repeat(i % 50));
    }
    assertThat(lines.list).hasSize(5);
  }
}

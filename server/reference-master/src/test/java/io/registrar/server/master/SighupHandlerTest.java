package io.registrar.server.master;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

class SighupHandlerTest {
  @Test
  void aSystemWithoutTheSignalIsNoCauseForAWarning() {
    Logger logger = (Logger) LoggerFactory.getLogger(SighupHandler.class);
    ListAppender<ILoggingEvent> heard = new ListAppender<>();
    heard.start();
    logger.addAppender(heard);
    try {
      SighupHandler.install("UNKNOWN", () -> {});
    } finally {
      logger.detachAppender(heard);
    }
    assertThat(heard.list).isEmpty();
  }
}

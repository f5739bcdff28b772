package io.registrar.admin.internal.http;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.registrar.admin.internal.AdminPort;
import io.registrar.admin.internal.access.Permission;
import io.registrar.admin.internal.config.AdminSettings;
import io.registrar.admin.internal.route.Extension;
import io.registrar.fixture.net.Requests;
import java.net.URI;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

class ProgressLinesTest {
  /** A move says this if the master does not lead its target. */
  private static final String ADVICE = "start it with --zk=zk://me:hunter2@host/a";

  @Test
  void aPasswordInAFailureGoesBackToTheCallerButNotIntoTheLog() throws Exception {
    ListAppender<ILoggingEvent> heard = new ListAppender<>();
    heard.list = new CopyOnWriteArrayList<>();
    heard.start();
    Logger log = (Logger) LoggerFactory.getLogger(ProgressLines.class);
    log.addAppender(heard);
    try (AdminPort port = new AdminPort(AdminSettings.FOR_WARM_UP)) {
      URI at = port.server(new Failing()).start().resolve("/failing");

      assertThat(Requests.send("GET", at, "").body()).contains(ADVICE);
    } finally {
      log.detachAppender(heard);
    }
    assertThat(heard.list)
        .extracting(ILoggingEvent::getFormattedMessage)
        .contains("GET /failing has failed: start it with --zk=zk://...@host/a");
  }

  private static final class Failing implements Extension {
    @Override
    public Collection<Resource> resources() {
      return List.of(
          routes ->
              routes.get(
                  "/failing",
                  Permission.READ,
                  ctx -> {
                    try (ProgressLines lines = ProgressLines.answer(ctx)) {
                      lines.failed(ADVICE);
                    }
                  }));
    }
  }
}

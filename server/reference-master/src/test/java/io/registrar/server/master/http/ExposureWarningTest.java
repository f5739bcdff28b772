package io.registrar.server.master.http;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.registrar.admin.internal.access.AccessRules;
import io.registrar.admin.internal.access.Permission;
import io.registrar.spi.OptionSpelling;
import java.net.InetAddress;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

/** What a master says at its start about who can do what. */
class ExposureWarningTest {
  @Test
  void warnsOfAnonymousAccessBeyondLoopback() throws Exception {
    assertThat(told("0.0.0.0", Set.of(), AccessRules.Administration.ANYWHERE))
        .singleElement()
        .asString()
        .contains(
            "ANYBODY", "0.0.0.0", "remove voting members", "register agents", "--credentials");
    assertThat(told("192.0.2.1", Set.of(), AccessRules.Administration.LOCAL))
        .singleElement()
        .asString()
        .doesNotContain("voting members")
        .contains("remove agents");
    assertThat(told("127.0.0.1", Set.of(), AccessRules.Administration.ANYWHERE)).isEmpty();
    assertThat(
            told("0.0.0.0", EnumSet.allOf(Permission.class), AccessRules.Administration.ANYWHERE))
        .isEmpty();
  }

  private static List<String> told(
      String ip, Set<Permission> enforced, AccessRules.Administration administration)
      throws Exception {
    ListAppender<ILoggingEvent> heard = new ListAppender<>();
    heard.start();
    Logger log = (Logger) LoggerFactory.getLogger(ExposureWarning.class);
    log.addAppender(heard);
    try {
      ExposureWarning.log(
          InetAddress.getByName(ip),
          new AccessRules(
              Optional.empty(),
              enforced,
              administration,
              Set.of(),
              Optional.empty(),
              AccessRules.Plain.ACCEPTED,
              OptionSpelling.FLAGS));
    } finally {
      log.detachAppender(heard);
    }
    return heard.list.stream().map(ILoggingEvent::getFormattedMessage).toList();
  }
}

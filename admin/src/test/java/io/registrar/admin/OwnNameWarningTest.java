package io.registrar.admin;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.registrar.leader.LeaderElector;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.slf4j.LoggerFactory;

/** What a master says when it is given the address of its own name on Debian. */
@EnabledOnOs(OS.LINUX) // other systems have only 127.0.0.1
class OwnNameWarningTest {
  private static final String OWN = "127.0.1.1";
  private static final String LOCAL = "127.0.0.1";

  @Test
  void theWarningNamesTheOption() throws Exception {
    assertThat(warnings(LOCAL, Map.of("ip", OWN, "hostname", "node1")))
        .singleElement()
        .asString()
        .startsWith("ip is " + OWN);
    assertThat(warnings(LOCAL, Map.of("advertise_ip", OWN)))
        .singleElement()
        .asString()
        .startsWith("advertise_ip is " + OWN);
  }

  @Test
  void crashDetectionWarnsToo() throws Exception {
    assertThat(warnings(OWN, Map.of())).singleElement().asString().startsWith("crash detection");
  }

  @Test
  void aDemoOnOneMachineAndAProxyInFrontGetNone() throws Exception {
    assertThat(warnings(LOCAL, Map.of())).isEmpty();
    assertThat(warnings("127.0.0.2", Map.of("ip", "127.0.0.2"))).isEmpty();
    assertThat(warnings(LOCAL, Map.of("hostname", "node1", "advertise_ip", OWN))).isEmpty();
  }

  private static List<String> warnings(String crashHost, Map<String, String> given)
      throws Exception {
    Map<String, String> options = new HashMap<>(given);
    options.put("port", "0");
    ListAppender<ILoggingEvent> heard = new ListAppender<>();
    heard.list = new CopyOnWriteArrayList<>();
    heard.start();
    Logger log = (Logger) LoggerFactory.getLogger("io.registrar");
    log.addAppender(heard);
    try (LeaderElector elector =
        LeaderElector.on("in_memory", Path.of(""), Map.of())
            .crashDetection(crashHost + ":0")
            .start()) {
      AdminServer.start(elector, options).close();
    } finally {
      log.detachAppender(heard);
    }
    return heard.list.stream()
        .map(ILoggingEvent::getFormattedMessage)
        .filter(line -> line.contains("Debian"))
        .toList();
  }
}

package io.registrar.spring.applications;

import static io.registrar.spring.applications.OwnServerOnBootTest.awaitServer;
import static io.registrar.spring.applications.OwnServerOnBootTest.start;

import io.registrar.tck.fault.ChildJvm;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What only Boot 3 has: Undertow, and a choice of Jetty by its classes alone. */
class JettyByClassPathOnBootTest {
  @Test
  void undertowStays() throws Exception {
    new OwnServerOnBootTest()
        .theServerIsTheSameWithAndWithout(
            "MVC UNDERTOW", "Undertow", "/greeting /sockjs/websocket");
  }

  @ParameterizedTest(name = "[{0}]")
  @CsvSource({"MVC ADMIN", "WEBFLUX JETTY NETTY ADMIN"})
  void jettyServesIfItIsWantedOrTheOnlyServer(String jars) throws Exception {
    try (ChildJvm application = start(jars)) {
      awaitServer(application, "Jetty");
    }
  }

  @Test
  void aWorkerMayAskForAServer() throws Exception {
    try (ChildJvm worker =
        start("SPRING_WEB ADMIN", "--spring.main.web-application-type=servlet")) {
      awaitServer(worker, "Jetty");
    }
  }
}

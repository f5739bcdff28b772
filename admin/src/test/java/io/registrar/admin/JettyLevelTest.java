package io.registrar.admin;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import io.registrar.memory.SharedMemory;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.slf4j.LoggerFactory;

/** At DEBUG, Jetty logs the header with each login's secret. */
@Isolated
class JettyLevelTest {
  private final Logger parent = (Logger) LoggerFactory.getLogger("org.eclipse");
  private final Logger jetty = (Logger) LoggerFactory.getLogger("org.eclipse.jetty");

  @TempDir private Path work;

  @AfterEach
  void reset() {
    parent.setLevel(null);
    jetty.setLevel(null);
  }

  private EmbeddedMaster start() throws Exception {
    return new EmbeddedMaster(EmbeddedMaster.on(new SharedMemory(), work), Map.of());
  }

  @Test
  void itInheritsNoDebugLevel() throws Exception {
    parent.setLevel(Level.DEBUG);
    start().close();

    assertThat(jetty.getEffectiveLevel()).isEqualTo(Level.INFO);
  }

  @Test
  void onlyWhoNamesItDebugsIt() throws Exception {
    try (EmbeddedMaster master = start()) {
      assertThat(jetty.getLevel()).isNull();
      debug(master, parent);
      assertThat(jetty.isDebugEnabled()).isFalse();
      debug(master, jetty);
      assertThat(jetty.isDebugEnabled()).isTrue();
    }
  }

  private static void debug(EmbeddedMaster master, Logger logger) throws Exception {
    String body = "{\"logger\":\"" + logger.getName() + "\",\"level\":\"DEBUG\"}";
    assertThat(master.send("PUT", "/logging", body).statusCode()).isEqualTo(200);
  }
}

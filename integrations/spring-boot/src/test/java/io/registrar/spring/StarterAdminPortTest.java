package io.registrar.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.fixture.net.FreePorts;
import io.registrar.fixture.net.Requests;
import io.registrar.internal.tools.login.DrawnSecret;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

class StarterAdminPortTest {
  @Test
  void thePortGetsItsLoginsAndItsLimitsFromTheProperties(@TempDir Path work) throws Exception {
    Path logins =
        Files.writeString(work.resolve("logins"), "r reader " + DrawnSecret.kept("drawn"));
    int port = FreePorts.next();
    URI at = URI.create("http://127.0.0.1:" + port + "/logging");

    new ApplicationContextRunner()
        .withConfiguration(AutoConfigurations.of(RegistrarAutoConfiguration.class))
        .withPropertyValues(
            "registrar.storage=in_memory",
            "registrar.admin.port=" + port,
            "registrar.admin.credentials=" + logins,
            "registrar.admin.authenticate-http-readonly=false")
        .run(
            context -> {
              assertThat(context).hasNotFailed();
              assertThat(Requests.status("GET", at)).isEqualTo(200);
              assertThat(Requests.status("PUT", at)).isEqualTo(401);
              assertThat(Requests.status("PUT", at, "Authorization", "Bearer drawn"))
                  .isEqualTo(403);
            });
  }
}

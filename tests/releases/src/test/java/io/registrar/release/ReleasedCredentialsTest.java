package io.registrar.release;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.fixture.net.Requests;
import io.registrar.internal.tools.login.Login;
import io.registrar.server.master.Main;
import io.registrar.tck.fault.ChildJvm;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The logins of an earlier release's credentials file work, each with its role. */
@Tag("slow")
class ReleasedCredentialsTest {
  private static final String LEADS = "reference-master leads at ";

  static Stream<Release> releases() {
    return Release.SIXTH.onwards();
  }

  @ParameterizedTest
  @MethodSource("releases")
  void everyLoginHasItsRole(Release release, @TempDir Path work) throws Exception {
    try (ChildJvm master =
        ChildJvm.start(
            Main.class,
            Duration.ofMinutes(2),
            "--port=0",
            "--registry=in_memory",
            "--work_dir=" + work.resolve("master"),
            "--credentials=" + release.copy("credentials", work.resolve("credentials")),
            "--authenticate_agents=true",
            "--authenticate_http_readonly=true",
            "--authenticate_http_readwrite=true")) {
      String url = master.await(LEADS).substring(LEADS.length()).split("[ ,]")[0];
      List<String> statuses = new ArrayList<>();
      for (String login : (release.text("logins") + "agent-17 wrong").lines().toList()) {
        String name = login.split(" ")[0];
        statuses.add(
            String.join(
                " ",
                Login.decoded(name),
                status(login, "GET", url + "/agents/" + name),
                status(login, "GET", url + "/weights"),
                status(login, "DELETE", url + "/frameworks/none"),
                status(login, "POST", url + "/upgrade")));
      }
      assertThat(statuses)
          .containsExactly(
              "agent-17 404 403 403 403",
              "Zoë 日本語 404 403 403 403",
              "agent-17 404 403 403 403",
              "prometheus 404 200 403 403",
              "gateway 404 200 404 403",
              "alice 404 200 404 200",
              "agent-17 401 401 401 401");
    }
  }

  private String status(String login, String method, String url) throws Exception {
    String header =
        Login.read(Optional.empty(), Map.of(Login.VARIABLE, login)).header().orElseThrow();
    return "" + Requests.status(method, URI.create(url), "Authorization", header);
  }
}

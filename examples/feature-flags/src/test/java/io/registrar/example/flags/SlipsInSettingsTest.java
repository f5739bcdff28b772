package io.registrar.example.flags;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.admin.AdminServer;
import io.registrar.leader.LeaderElector;
import io.registrar.leader.RegistrarFlags;
import io.registrar.spi.OptionSpelling;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A program as the manual shows it, in a process with variables of its own. */
@Tag("slow")
class SlipsInSettingsTest {
  @TempDir private Path home;

  static final class Program {
    private Program() {}

    public static void main(String[] given) throws Exception {
      RegistrarFlags flags = RegistrarFlags.parse(given, "port", "key", "verbose", "logins");
      System.out.println("port " + flags.find("port", Integer::parseInt).orElse(1));
      System.out.println("key " + flags.get("key"));
      System.out.println("verbose " + flags.get("verbose", Boolean::parseBoolean));
      Map<String, String> admin = new HashMap<>(flags.admin());
      admin.put("port", "0");
      flags.find("logins", it -> it).ifPresent(file -> admin.putIfAbsent("credentials", file));
      try (LeaderElector elector = flags.elector().start();
          AdminServer server = AdminServer.start(elector, admin, OptionSpelling.ADMIN_FLAGS)) {
        elector.awaitLead(Duration.ofMinutes(1));
        System.out.println("leads at " + server.address());
      }
    }
  }

  private String run(int status, Map<String, String> variables, String flags) throws Exception {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(
        List.of("-XX:TieredStopAtLevel=1", "-cp", System.getProperty("java.class.path")));
    command.add(Program.class.getName());
    command.addAll(List.of(("--verbose " + flags).split(" ")));
    Path said = home.resolve("said");
    ProcessBuilder builder = new ProcessBuilder(command).directory(home.toFile());
    builder.environment().putAll(variables);
    Process process = builder.redirectErrorStream(true).redirectOutput(said.toFile()).start();
    try {
      assertThat(process.waitFor(2, TimeUnit.MINUTES)).isTrue();
      assertThat(process.exitValue()).as(Files.readString(said)).isEqualTo(status);
      return Files.readString(said);
    } finally {
      process.destroyForcibly();
    }
  }

  @Test
  void aPodBesideAServiceNamedRegistrarStarts() throws Exception {
    Map<String, String> variables =
        Map.of(
            "REGISTRAR_PORT", "tcp://127.0.0.1:5050",
            "REGISTRAR_PORT_5050_TCP", "tcp://127.0.0.1:5050",
            "REGISTRAR_PORT_5050_TCP_ADDR", "127.0.0.1",
            "REGISTRAR_SERVICE_HOST", "127.0.0.1",
            "REGISTRAR_SERVICE_PORT", "5050",
            "REGISTRAR_ADMIN_PORT", "tcp://127.0.0.1:5051",
            "REGISTRAR_NAME", "/app/registrar",
            "REGISTRAR_CREDENTIAL", "bob secret",
            "REGISTRAR_CREDENTIALS", "");
    assertThat(run(0, variables, "--registry=in_memory --key=true"))
        .contains("port 1", "key true", "verbose true", "leads at");
  }

  @Test
  void theReferenceMastersVariableIsRefusedUnlessThePortHasLogins() throws Exception {
    Map<String, String> stray = Map.of("REGISTRAR_CREDENTIALS", "logins");
    Files.writeString(home.resolve("logins"), "bob reader sha256:" + "0".repeat(64) + "\n");
    assertThat(run(1, stray, "--registry=in_memory --key=k"))
        .contains("set REGISTRAR_ADMIN_CREDENTIALS");
    assertThat(run(0, stray, "--registry=in_memory --key=k --logins=logins")).contains("leads at");
  }

  @Test
  void getRefusesAFlagWithoutAValue() throws Exception {
    assertThat(run(2, Map.of(), "--key --registry=in_memory")).contains("--key needs a value");
  }

  @ParameterizedTest
  @CsvSource({
    "jdbc:postgresql://u:hunter2@127.0.0.1",
    "jdbc:postgresql://u:hunter2@127.0.0.1/d",
    "jdbc:postgresql://127.0.0.1?password=hunter2"
  })
  void theDriverDoesNotLogAMalformedUrl(String url) throws Exception {
    assertThat(run(2, Map.of(), "--registry=jdbc --work_dir=w --jdbc_url=" + url))
        .contains("--jdbc_url: ")
        .doesNotContain("hunter2");
  }
}

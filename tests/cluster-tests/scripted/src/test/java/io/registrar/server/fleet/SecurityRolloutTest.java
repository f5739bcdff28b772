package io.registrar.server.fleet;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.fixture.tls.ManualCertificates;
import io.registrar.internal.tools.login.DrawnSecret;
import io.registrar.internal.tools.login.MasterAccess;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Three masters get TLS and logging in one by one, as {@code docs/security.md} says, while their
 * agents are at work; then the leader is killed while secrets are exchanged. Nobody is locked out,
 * and nothing is lost. {@code -Dfleet.agents=20000}.
 */
@Tag("long")
@Timeout(value = 1500, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class SecurityRolloutTest {
  private static final int AGENTS = Integer.getInteger("fleet.agents", 2_000);
  private static final int MASTERS = 3;

  private final Population population = new Population(1);
  @TempDir private Path directory;

  @Test
  void nobodyIsLockedOutAndNothingIsLost() throws Exception {
    ManualCertificates.make(directory);
    Path credentials = directory.resolve("credentials");
    Path secrets = letIn(credentials, "secrets");
    Path journal = directory.resolve("fleet.log");
    try (LogMasters masters = new LogMasters(directory, "--log_election_timeout=5secs")) {
      masters.together(MASTERS);
      List<URI> plain = masters.running();
      try (FleetProcess fleet = FleetProcess.start(plain, AGENTS, journal)) {
        masters.awaitWork(fleet, AGENTS);
        restartEach(
            masters,
            "--credentials=" + credentials,
            "--tls_support_downgrade=true",
            "--authenticate_agents=false",
            "--authenticate_http_readonly=false",
            "--authenticate_http_readwrite=false");
        masters.awaitWork(fleet, 100);
      }

      List<URI> secured =
          plain.stream().map(at -> URI.create(at.toString().replace("http:", "https:"))).toList();
      Path authority = directory.resolve("http-authority.pem");
      MasterAccess access =
          MasterAccess.open(
              secured, new MasterAccess.Files(secrets, authority, null, null), Map.of());
      try (FleetProcess fleet =
          FleetProcess.start(
              new FleetCommands(secured, access, journal),
              AGENTS,
              "--credential=" + secrets,
              "--tls-ca=" + authority)) {
        masters.awaitWork(fleet, 100);
        restartEach(
            masters,
            "--credentials=" + credentials,
            "--authenticate_agents=true",
            "--authenticate_http_readonly=true",
            "--authenticate_http_readwrite=true");
        masters.awaitWork(fleet, 100);

        ChildMaster leader = masters.awaitLeader();
        letIn(credentials, "next-secrets");
        leader.kill();
        masters.awaitWork(fleet, 100);
        assertThat(fleet.check().problems()).isEmpty();
      }
    }
  }

  /** Each master with TLS and these flags, standbys first. */
  private void restartEach(LogMasters masters, String... flags) throws Exception {
    int leader = masters.awaitLeaderId();
    List<Integer> ids = new ArrayList<>(List.of(1, 2, 3));
    ids.sort((a, b) -> Boolean.compare(a == leader, b == leader));
    for (int id : ids) {
      masters.remove(id).terminate();
      masters.start(
          id,
          Stream.of(
                  Arrays.stream(masters.flagsOf(id, MASTERS)),
                  Arrays.stream(flags),
                  Stream.of(
                      "--tls_cert=" + directory.resolve("master-" + id + ".pem"),
                      "--tls_key=" + directory.resolve("master-" + id + ".key")))
              .flatMap(each -> each)
              .toArray(String[]::new));
      masters.awaitLeader();
    }
  }

  /** Lets a reader and every agent log in by new secrets, beside those that they have. */
  private Path letIn(Path credentials, String secrets) throws IOException {
    List<String> known =
        new ArrayList<>(Files.exists(credentials) ? Files.readAllLines(credentials) : List.of());
    List<String> told = new ArrayList<>();
    for (int agent = -1; agent < AGENTS; agent++) {
      String secret = DrawnSecret.draw();
      String name = agent < 0 ? "checker" : population.id(agent);
      told.add(name + " " + secret);
      known.add(name + (agent < 0 ? " reader " : " agent ") + DrawnSecret.kept(secret));
    }
    Files.write(credentials, known);
    return Files.write(directory.resolve(secrets), told);
  }
}

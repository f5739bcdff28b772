package io.registrar.example.flags;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.Principal;
import io.registrar.Registrar;
import io.registrar.fixture.net.FreePorts;
import io.registrar.fixture.sql.PostgresServer;
import io.registrar.fixture.zookeeper.Quorum;
import io.registrar.leader.LeaderElector;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two registries start at once in one process and one new work directory, and start again. */
class TwoRegistriesTest {
  @TempDir private Path directory;

  @Test
  void onLevelDb() throws Exception {
    bothLead("leveldb", Map.of(), Map.of());
  }

  @Test
  @Tag("slow")
  void onTheLog() throws Exception {
    bothLead("replicated_log", freePort(), freePort());
  }

  @Test
  @Tag("slow")
  void onPostgreSql() throws Exception {
    PostgresServer server = PostgresServer.shared();
    Map<String, String> options =
        Map.of(
            "jdbc-url", server.url(server.createDatabase()),
            "jdbc-user", PostgresServer.USER,
            "jdbc-password-file", server.passwordFile().toString());
    bothLead("jdbc", options, options);
  }

  @Test
  @Tag("slow")
  void onZooKeeper() throws Exception {
    try (Quorum servers = Quorum.start(40)) {
      Map<String, String> options = Map.of("zk", "zk://" + servers.addresses() + "/flags");
      bothLead("zookeeper", options, options);
    }
  }

  private void bothLead(String storage, Map<String, String> first, Map<String, String> second)
      throws Exception {
    for (int run = 0; run < 2; run++) {
      CompletableFuture<Registrar> one = new CompletableFuture<>();
      CompletableFuture<Registrar> two = new CompletableFuture<>();
      try (LeaderElector stays = start(storage, "registry", first, one)) {
        try (LeaderElector leaves = start(storage, "blue", second, two)) {
          one.get(1, TimeUnit.MINUTES);
          addsOnlyItsOwn(two, "blue", run);
          assertThat(leaves.registrar()).isPresent();
        }
        addsOnlyItsOwn(one, "registry", run);
        assertThat(stays.registrar()).isPresent();
      }
      assertThat(directory.resolve("work/blue.witness")).exists();
      assertThat(directory.resolve("work/registry.witness")).exists();
    }
  }

  private static void addsOnlyItsOwn(CompletableFuture<Registrar> led, String name, int run)
      throws Exception {
    Registrar registrar = led.get(1, TimeUnit.MINUTES);
    registrar.applyAndWait(new SetFlag(new Flag(name + run, name)), Principal.MASTER).result();
    assertThat(registrar.registry().all(Flag.TYPE).map(Flag::value))
        .hasSize(run + 1)
        .containsOnly(name);
  }

  private LeaderElector start(
      String storage, String name, Map<String, String> settings, CompletableFuture<Registrar> led) {
    LeaderElector elector =
        LeaderElector.on(storage, directory.resolve("work"), settings)
            .name(name)
            .address(name)
            .types(Flag.TYPE)
            .listener(led::complete)
            .start();
    elector.ended().thenAccept(end -> led.completeExceptionally(new AssertionError(end)));
    return elector;
  }

  private static Map<String, String> freePort() {
    return Map.of("log-listen", "127.0.0.1:" + FreePorts.next());
  }
}

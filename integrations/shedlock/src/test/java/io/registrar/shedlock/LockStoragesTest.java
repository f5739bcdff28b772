package io.registrar.shedlock;

import static io.registrar.shedlock.LockContractTest.named;
import static java.time.Duration.ZERO;
import static java.time.Duration.ofDays;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.registrar.fixture.net.FreePorts;
import io.registrar.fixture.sql.MySqlServer;
import io.registrar.fixture.sql.PostgresServer;
import io.registrar.fixture.zookeeper.EmbeddedServer;
import io.registrar.leader.LeaderElector;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import net.javacrumbs.shedlock.core.LockProvider;
import net.javacrumbs.shedlock.core.SimpleLock;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** On each real storage, locks outlast their leader and a term of a program that knows of none. */
class LockStoragesTest {
  private static final List<String> HELD = List.of("a", "a ", "A", "../b", "\0", "😀".repeat(128));

  private final Path work;

  LockStoragesTest(@TempDir Path work) {
    this.work = work;
  }

  @Test
  void levelDb() throws Exception {
    check("leveldb", Map.of());
  }

  @Test
  void replicatedLog() throws Exception {
    check(
        "replicated_log",
        Map.of("log_replica_id", "1", "log_members", "1@127.0.0.1:" + FreePorts.next()));
  }

  @Test
  void postgres() throws Exception {
    PostgresServer server = PostgresServer.shared();
    check("jdbc", server.options(server.url(server.createDatabase())));
  }

  @Test
  void mariaDb() throws Exception {
    MySqlServer server = MySqlServer.shared(MySqlServer.Flavour.MARIADB);
    check("jdbc", server.options(server.url(server.createDatabase())));
  }

  @Test
  void zooKeeper(@TempDir Path data) throws Exception {
    try (EmbeddedServer server = EmbeddedServer.start(data)) {
      check("zookeeper", Map.of("zk", "zk://" + server.connectString() + "/registrar"));
    }
  }

  private void check(String storage, Map<String, String> options) throws Exception {
    try (LeaderElector elector = leading(storage, options)) {
      LockProvider locks = new RegistrarLockProvider(elector);
      HELD.forEach(name -> locks.lock(named(name, ofDays(1), ofDays(1))).orElseThrow().unlock());
      SimpleLock released = locks.lock(named("released", ofDays(1), ZERO)).orElseThrow();
      released.extend(ofDays(2), ZERO).orElseThrow().unlock();
      locks.lock(named("abandoned", ofSeconds(2), ZERO)).orElseThrow();
    }
    leading(storage, options).close();
    try (LeaderElector elector = leading(storage, options)) {
      LockProvider locks = new RegistrarLockProvider(elector);
      HELD.forEach(name -> assertThat(locks.lock(named(name, ofDays(1), ZERO))).isEmpty());
      assertThat(locks.lock(named("released", ofDays(1), ZERO))).isPresent();
      await()
          .atMost(LockInstance.PATIENCE)
          .until(() -> locks.lock(named("abandoned", ofDays(1), ZERO)).isPresent());
    }
  }

  private LeaderElector leading(String storage, Map<String, String> options) throws Exception {
    LeaderElector elector = LeaderElector.on(storage, work, options).start();
    elector.awaitLead(LockInstance.PATIENCE);
    return elector;
  }
}

package io.registrar.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.registrar.fixture.sql.PostgresServer;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageSession;
import io.registrar.spi.UnavailableException;
import io.registrar.tck.fault.TcpProxy;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * A primary that was replaced by its standby, and has come back: both answer as primaries, with one
 * identifier, and only the timeline tells them apart.
 */
@Tag("slow")
class FailoverTest {
  private static final Duration SOON = Duration.ofSeconds(2);

  @AutoClose private static PostgresServer old;
  @AutoClose private static PostgresServer promoted;
  private static String database;

  @BeforeAll
  static void failOver() throws Exception {
    old = PostgresServer.startNew();
    database = old.createDatabase();
    try (Storage storage = new TestDatabase(old, database).open()) {
      TestDatabase.lead(storage).commit(TestDatabase.put("a", "before"), TestDatabase.TIMEOUT);
    }
    old.stop();
    promoted = old.copy().standby();
    promoted.resume();
    promoted.promote();
    old.resume();
    try (Storage storage = new TestDatabase(promoted, database).open()) {
      TestDatabase.lead(storage).commit(TestDatabase.put("a", "after"), TestDatabase.TIMEOUT);
    }
  }

  @Test
  void newPrimaryIsChosenInAnyHostOrder() throws Exception {
    for (String hosts : List.of(hosts(old, promoted), hosts(promoted, old))) {
      try (Storage storage = open(hosts)) {
        assertThat(TestDatabase.records(storage)).containsEntry("a", "after");
      }
    }
  }

  @Test
  void unresponsiveHostDoesNotBlockTheNewPrimary() throws Exception {
    old.suspend();
    try (Storage storage = open(hosts(old, promoted))) {
      assertThat(TestDatabase.records(storage)).containsEntry("a", "after");
    } finally {
      old.wake();
    }
  }

  @Test
  void masterThatSawTheNewPrimaryWaitsForIt() throws Exception {
    Map<String, Long> remembered;
    try (Storage storage = open(hosts(promoted))) {
      remembered = storage.toRemember();
    }
    try (Storage storage = open(hosts(old))) {
      storage.recall(remembered);
      for (int attempt = 0; attempt < 2; attempt++) {
        assertThatThrownBy(() -> storage.read(SOON))
            .isInstanceOf(UnavailableException.class)
            .hasMessageContaining("timeline 1")
            .hasMessageContaining("timeline 2")
            .hasMessageContaining("--jdbc_accept_system=" + remembered.get("system_id"));
      }
      assertThatThrownBy(() -> TestDatabase.lead(storage)).isInstanceOf(UnavailableException.class);
    }
  }

  @Test
  void oldPrimaryCanBeAcceptedExplicitly() throws Exception {
    Map<String, Long> remembered;
    try (Storage storage = open(hosts(promoted))) {
      remembered = storage.toRemember();
    }
    String system = remembered.get("system_id").toString();
    try (Storage storage =
        new TestDatabase(old, database).open(Map.of("jdbc_accept_system", system))) {
      storage.recall(remembered);
      assertThat(TestDatabase.records(storage)).containsEntry("a", "before");
      assertThat(storage.toRemember()).containsEntry("timeline", 1L);
    }
  }

  @Tag("slow")
  @Test
  void masterNeverReturnsToTheOldPrimary() throws Exception {
    try (TcpProxy way = TcpProxy.to(promoted.address());
        Storage storage = open("127.0.0.1:" + way.address().getPort() + "," + hosts(old))) {
      StorageSession session = TestDatabase.lead(storage);
      session.commit(TestDatabase.put("b", "1"), TestDatabase.TIMEOUT);
      way.partition();
      assertThatThrownBy(() -> session.confirm(SOON)).isInstanceOf(UnavailableException.class);
      // Long enough to find the old one, and to read there.
      assertThatThrownBy(() -> storage.read(SOON.multipliedBy(3)))
          .isInstanceOf(UnavailableException.class);
      assertThatThrownBy(() -> session.commit(TestDatabase.put("b", "2"), SOON))
          .isInstanceOf(UnavailableException.class);
      way.heal();
      session.commit(TestDatabase.put("b", "3"), TestDatabase.TIMEOUT);
      assertThat(TestDatabase.records(storage)).containsEntry("b", "3");
    }
  }

  private static Storage open(String hosts) throws Exception {
    String url = "jdbc:postgresql://" + hosts + "/" + database + "?targetServerType=primary";
    return new TestDatabase(promoted, database)
        .open(Map.of("jdbc_url", url, "jdbc_connect_timeout", "2secs"));
  }

  private static String hosts(PostgresServer... servers) {
    return Stream.of(servers)
        .map(server -> "127.0.0.1:" + server.address().getPort())
        .collect(Collectors.joining(","));
  }
}

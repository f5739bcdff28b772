package io.registrar.jdbc;

import static io.registrar.jdbc.TestDatabase.TIMEOUT;
import static io.registrar.jdbc.TestDatabase.lead;
import static io.registrar.jdbc.TestDatabase.put;
import static io.registrar.jdbc.TestDatabase.records;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.registrar.fixture.sql.MySqlServer;
import io.registrar.spi.Floor;
import io.registrar.spi.RegistryName;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageSession;
import io.registrar.spi.StorageSettings;
import io.registrar.spi.UnavailableException;
import io.registrar.tck.fault.Deadline;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What is, and what is not, the promotion of a replica. Replicas are writable, as by default. */
@Tag("slow")
class MariaDbPromotionTest {
  @AutoClose private MySqlServer first;
  @AutoClose private MySqlServer second;
  private String database;
  private String both;

  MySqlServer.Flavour flavour() {
    return MySqlServer.Flavour.MARIADB;
  }

  @BeforeEach
  void start() throws Exception {
    first = MySqlServer.startReplicating(flavour());
    second = MySqlServer.startReplicating(flavour());
    second.replicate(first);
    database = first.createDatabase();
    both = first.url(database, second.address(), first.address());
    try (Storage storage = first.open(first.url(database))) {
      lead(storage).commit(put("a", "1"), TIMEOUT);
    }
    second.await("", "select 1 from information_schema.tables where table_name = 'registrar_head'");
    second.await(database, "select 1 from registrar_head where version = 1");
  }

  @Test
  void aReplicaIsNotClaimedWhileItPausesOrThePrimaryAnswers() throws Exception {
    for (String pause : List.of("do 0", "stop replica sql_thread", "stop replica")) {
      second.sql("", pause);
      assertThatTheFirstIsUsed();
      assertThatThrownBy(this::openTheSecondBriefly)
          .isInstanceOf(UnavailableException.class)
          .hasMessageContaining("RESET REPLICA ALL");
    }
    second.sql("", "reset replica all");
    assertThatTheFirstIsUsed();
    first.kill();
    try (Storage storage = second.open(both)) {
      assertThat(storage.gauges()).containsEntry("timeline", 2L);
      assertThat(storage.warnings()).noneMatch(it -> it.contains("not the registry's primary"));
    }
  }

  @Test
  void anAccountThatMayNotAskFollowsOnlyASingleAddress() throws Exception {
    second.sql("", "stop replica");
    for (MySqlServer server : List.of(first, second)) {
      server.sql("", "revoke " + server.rightToAsk() + " on *.* from registrar");
    }
    assertThatTheFirstIsUsed();
    try (Storage storage = first.open(both)) {
      first.kill();
      assertThatThrownBy(() -> storage.acquire("test", Floor.NONE, Duration.ofSeconds(5)))
          .isInstanceOf(UnavailableException.class)
          .hasMessageContaining("GRANT " + first.rightToAsk());
    }
    assertThat(second.sql(database, "select timeline from registrar_server")).containsExactly("1");
    try (Storage storage = second.open(second.url(database))) {
      assertThat(storage.gauges()).containsEntry("timeline", 2L);
      assertThat(storage.warnings()).anyMatch(it -> it.contains("GRANT " + first.rightToAsk()));
    }
  }

  @Test
  void twoServersThatReplicateFromEachOtherSwitchByTheStatementInTheMessage() throws Exception {
    first.replicate(second);
    try (Storage storage = first.open(both)) {
      StorageSession session = lead(storage);
      session.commit(put("b", "2"), TIMEOUT);
      first.sql("", "set global read_only = 1");
      second.await(database, "select 1 from registrar_head where version = 2");
      assertThatThrownBy(this::openTheSecondBriefly)
          .satisfies(
              refusal ->
                  second.sql(
                      "", refusal.getMessage().replaceAll(".*(UPDATE .*server_id).*", "$1")));
      assertThatThrownBy(() -> session.commit(put("c", "3"), TIMEOUT))
          .isInstanceOf(UnavailableException.class);
      assertThat(session.commit(put("c", "3"), TIMEOUT)).isEqualTo(3);
      assertThat(storage.gauges()).containsEntry("timeline", 2L);
    }
  }

  @Test
  void aMasterThatMissedThePromotionLeavesTheOldPrimary() throws Exception {
    String oldFirst = first.url(database, first.address(), second.address());
    try (Storage connected = first.open(oldFirst)) {
      assertThat(records(connected)).hasSize(1);
      second.promote();
      try (Storage other = second.open(second.url(database))) {
        lead(other).commit(put("b", "2"), TIMEOUT);
      }
      Deadline.after(Duration.ofMinutes(1))
          .await("it has seen the new timeline", () -> connected.gauges().get("timeline") == 2);
      assertThat(records(connected)).hasSize(2);
    }
  }

  /** A replica keeps a master waiting for the whole timeout. */
  private void openTheSecondBriefly() throws Exception {
    JdbcStorageProvider jdbc = new JdbcStorageProvider();
    var options = second.options(second.url(database));
    var settings = StorageSettings.read(jdbc, RegistryName.DEFAULT, Path.of("."), options);
    jdbc.open(settings, Deadline.scaled(Duration.ofSeconds(3))).close();
  }

  private void assertThatTheFirstIsUsed() throws Exception {
    try (Storage storage = first.open(both)) {
      long version = lead(storage).commit(put("a", "2"), TIMEOUT);
      assertThat(first.sql(database, "select version from registrar_head"))
          .containsExactly(Long.toString(version));
      assertThat(storage.warnings())
          .anyMatch(it -> it.contains(second.address().getPort() + ": it is writable"))
          .anyMatch(
              it -> it.contains(first.address().getPort() + ": its replicas are asynchronous"));
    }
    assertThat(second.sql(database, "select timeline from registrar_server")).containsExactly("1");
  }
}

package io.registrar.jdbc;

import static io.registrar.jdbc.TestDatabase.TIMEOUT;
import static io.registrar.jdbc.TestDatabase.lead;
import static io.registrar.jdbc.TestDatabase.put;
import static io.registrar.jdbc.TestDatabase.records;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.registrar.fixture.sql.MySqlServer;
import io.registrar.spi.CommitUnknownException;
import io.registrar.spi.FencedException;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageSession;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A primary with a semi-synchronous replica, and both in the URL. */
@Tag("slow")
class MariaDbFailoverTest {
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
    second.follow(first);
    database = first.createDatabase();
    both = first.url(database, first.address(), second.address());
  }

  @Test
  void aSessionLeavesASilentPrimaryAndNobodyReturnsToIt() throws Exception {
    Map<String, Long> witnessed;
    try (Storage storage = first.open(both)) {
      StorageSession session = lead(storage);
      session.commit(put("a", "1"), TIMEOUT);
      assertThat(records(storage)).hasSize(1); // leaves a connection in the pool
      first.signal("-STOP");
      second.promote();
      assertThat(session.commit(put("b", "2"), TIMEOUT)).isEqualTo(2);
      assertThat(storage.gauges())
          .containsEntry("timeline", 2L)
          .containsEntry("timeline_changes", 1L);
      first.kill();
      first.resume();
      assertThat(records(storage)).hasSize(2);
      witnessed = storage.toRemember();
    }
    try (Storage fresh = first.open(both)) {
      assertThat(records(fresh)).hasSize(2);
    }
    try (Storage misled = first.open(first.url(database))) {
      misled.recall(witnessed);
      assertThatThrownBy(() -> lead(misled)).hasMessageContaining("old primary");
    }
  }

  @Test
  void aSwitchoverIsFollowedAndAWritableReplicaIsNotMistakenForIt() throws Exception {
    second.sql("", "set global read_only = 0");
    try (Storage storage = first.open(first.url(database, second.address(), first.address()))) {
      StorageSession session = lead(storage);
      session.commit(put("a", "1"), TIMEOUT);
      assertThat(records(storage)).hasSize(1);
      assertThat(first.sql(database, "select version from registrar_head")).containsExactly("1");
      first.sql("", "set global read_only = 1");
      second.promote();
      try (Storage other = second.open(both)) {
        lead(other).commit(put("b", "2"), TIMEOUT);
      }
      assertThatThrownBy(() -> session.confirm(TIMEOUT)).isInstanceOf(FencedException.class);
      assertThat(records(storage)).hasSize(2);
    }
  }

  @Test
  void aCommitThatWaitsForItsReplicaIsNeverExposed() throws Exception {
    try (Storage storage = first.open(both)) {
      StorageSession session = lead(storage);
      assertThat(storage.warnings()).as("as the manual says").isEmpty();
      second.signal("-STOP");
      assertThatThrownBy(() -> session.commit(put("a", "1"), Duration.ofSeconds(4)))
          .isInstanceOf(CommitUnknownException.class);
      assertThat(first.sql(database, "select version from registrar_head")).containsExactly("0");
    }
  }
}

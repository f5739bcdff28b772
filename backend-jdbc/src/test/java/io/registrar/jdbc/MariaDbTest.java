package io.registrar.jdbc;

import static io.registrar.jdbc.TestDatabase.TIMEOUT;
import static io.registrar.jdbc.TestDatabase.lead;
import static io.registrar.jdbc.TestDatabase.put;
import static io.registrar.jdbc.TestDatabase.records;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.registrar.fixture.sql.MySqlServer;
import io.registrar.jdbc.internal.Dialect;
import io.registrar.jdbc.internal.Sql;
import io.registrar.jdbc.internal.connection.JdbcOptions;
import io.registrar.spi.Batch;
import io.registrar.spi.Floor;
import io.registrar.spi.Header;
import io.registrar.spi.IncompatibleException;
import io.registrar.spi.RecordKey;
import io.registrar.spi.RegistryName;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageException;
import io.registrar.spi.StorageSession;
import io.registrar.spi.UnavailableException;
import io.registrar.tck.fault.Deadline;
import io.registrar.tck.fault.Direction;
import io.registrar.tck.fault.TcpProxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.Jdbi;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the kit cannot do to a server: locks, settings, rights and views. */
@Tag("slow")
class MariaDbTest {
  private MySqlServer server;
  private String database;

  MySqlServer.Flavour flavour() {
    return MySqlServer.Flavour.MARIADB;
  }

  @BeforeEach
  void create() throws SQLException {
    server = MySqlServer.shared(flavour());
    database = server.createDatabase();
  }

  @Test
  void aFailedStatementLeavesNothingForTheNextCommit() throws Exception {
    try (Storage storage = open();
        Connection other = server.connect(database)) {
      StorageSession session = lead(storage);
      session.commit(put("locked", "1"), TIMEOUT);
      other.createStatement().execute("begin; update registrar_record set value = 'x'");
      assertThatThrownBy(() -> session.commit(put("locked", "2"), Duration.ofSeconds(5)))
          .isInstanceOf(UnavailableException.class)
          .hasMessageContaining("rolled back");
      other.createStatement().execute("rollback");
      assertThat(session.commit(put("next", "3"), TIMEOUT)).isEqualTo(2);
      assertThat(records(storage)).isEqualTo(Map.of("locked", "1", "next", "3"));
    }
  }

  @Test
  void aLargeDeleteSparesTheSameIdsInOtherKinds() throws Exception {
    Batch.Builder puts = Batch.of(Header.of(new byte[] {1}));
    Batch.Builder deletes = Batch.of(Header.of(new byte[] {2}));
    Set<String> spared = new HashSet<>();
    for (int n = 0; n < 1201; n++) {
      RecordKey gone = new RecordKey(n % 2 == 0 ? "a" : "b", "id" + n);
      RecordKey kept = new RecordKey(n % 2 == 0 ? "b" : "a", gone.id());
      puts.put(gone, new byte[1]).put(kept, new byte[1]);
      deletes.delete(gone);
      spared.add(kept.kind() + "|" + kept.id());
    }
    try (Storage storage = open()) {
      StorageSession session = lead(storage);
      session.commit(puts.build(), TIMEOUT);
      session.commit(deletes.build(), TIMEOUT);
    }
    assertThat(sql("select kind, id from registrar_record"))
        .containsExactlyInAnyOrderElementsOf(spared);
  }

  @Test
  void aHolderThatIsSuspendedAfterAFailedStatementBlocksNoTakeover() throws Exception {
    try (TcpProxy network = TcpProxy.to(server.address());
        Storage far = server.open(server.url(database, network.address()));
        Storage near = open()) {
      StorageSession suspended = lead(far);
      suspended.commit(put("a", "1"), Duration.ofMinutes(1));
      sql("alter table registrar_record add constraint never check (id <> 'b')");
      network.hold(Direction.TO_CLIENT); // so it does not hear of the failure, and roll back
      CompletableFuture<Void> late =
          CompletableFuture.runAsync(
              () ->
                  assertThatThrownBy(() -> suspended.commit(put("b", "2"), Duration.ofMinutes(1)))
                      .isInstanceOf(StorageException.class));
      Deadline.after(TIMEOUT).await("it holds the head", this::headIsLocked);
      try (StorageSession next = near.acquire("next", Floor.NONE, Duration.ofSeconds(10))) {
        assertThat(next.snapshot().version()).isEqualTo(1);
      } finally {
        network.heal();
      }
      late.get(30, TimeUnit.SECONDS);
      assertThat(records(near)).isEqualTo(Map.of("a", "1"));
    }
  }

  @ParameterizedTest
  @CsvSource({"innodb_flush_log_at_trx_commit,2,1", "max_allowed_packet,1048576,default"})
  void anUnsafeSettingIsRefusedByName(String name, String unsafe, String safe) throws Exception {
    sql("set global " + name + " = " + unsafe);
    try {
      assertThatThrownBy(this::open)
          .isInstanceOf(IncompatibleException.class)
          .hasMessageContaining(name + " is ");
    } finally {
      sql("set global " + name + " = " + safe);
    }
  }

  @Test
  void syncsThatAreTurnedOffStopARunningLeader() throws Exception {
    try (Storage storage = open()) {
      StorageSession session = lead(storage);
      sql("set global innodb_flush_log_at_trx_commit = 0");
      assertThatThrownBy(() -> session.commit(put("a", "1"), TIMEOUT))
          .isInstanceOf(UnavailableException.class);
      assertThatThrownBy(() -> session.commit(put("a", "1"), TIMEOUT))
          .isInstanceOf(IncompatibleException.class)
          .hasMessageContaining("innodb_flush_log_at_trx_commit is 0");
      assertThat(sql("select version from registrar_head")).containsExactly("0");
    } finally {
      sql("set global innodb_flush_log_at_trx_commit = 1");
    }
  }

  @Test
  void aServerThatRecoversAsAReplicaIsUsedOnlyIfItSyncsEachCommit() throws Exception {
    String[] options = {"--log-bin=binlog", "--sync-binlog=1", "--init-rpl-role=SLAVE"};
    try (MySqlServer own = MySqlServer.startNew(MySqlServer.Flavour.MARIADB, options)) {
      String url = own.url(own.createDatabase());
      assertThatThrownBy(() -> own.open(url))
          .isInstanceOf(IncompatibleException.class)
          .hasMessageContaining("init_rpl_role is SLAVE");
      own.sql("", "set global innodb_flush_log_at_trx_commit = 3");
      try (Storage storage = own.open(url)) {
        StorageSession session = lead(storage);
        session.commit(put("a", "1"), TIMEOUT);
        own.sql("", "set global innodb_flush_log_at_trx_commit = 1");
        assertThatThrownBy(() -> session.commit(put("a", "2"), TIMEOUT))
            .isInstanceOf(UnavailableException.class);
      }
    }
  }

  @Test
  void theLargestBatchFitsTheSmallestPacket() throws Exception {
    sql("set global max_allowed_packet = 4194304");
    try (Storage storage = open()) {
      Batch.Builder batch = Batch.of(Header.of(new byte[4096]));
      for (long key = 0; key < storage.limits().maxBatchBytes() / (1 + 512 + 64); key++) {
        batch.delete(new RecordKey("k", "x".repeat(506) + (100_000 + key)));
      }
      assertThat(lead(storage).commit(batch.build(), TIMEOUT)).isEqualTo(1);
    } finally {
      sql("set global max_allowed_packet = default");
    }
  }

  @Test
  void otherEnginesAndNewerTablesAreRefused() throws Exception {
    open().close();
    sql("alter table registrar_record engine = MyISAM");
    assertThatThrownBy(this::open)
        .isInstanceOf(IncompatibleException.class)
        .hasMessageContaining("ALTER TABLE registrar_record ENGINE=InnoDB");
    sql("update registrar_schema set version = 2");
    assertThatThrownBy(this::open).hasMessageContaining("use the newer program");
  }

  @Test
  void missingRightsAreNamed() throws Exception {
    sql("create database reading; grant select on reading.* to registrar");
    assertThatThrownBy(() -> server.open(server.url("reading")))
        .isInstanceOf(IncompatibleException.class)
        .hasMessageContaining("ON `reading`.* TO 'registrar'@'%'");
    assertThatThrownBy(() -> server.open(server.url("absent")))
        .isInstanceOf(IncompatibleException.class);
  }

  @Test
  void concurrentFirstStartsAgree() throws Exception {
    ExecutorService starts = Executors.newFixedThreadPool(4);
    try {
      Set<Map<String, Long>> identities = new HashSet<>();
      for (Future<Storage> opened :
          starts.invokeAll(Collections.<Callable<Storage>>nCopies(4, this::open))) {
        try (Storage storage = opened.get()) {
          identities.add(storage.toRemember());
        }
      }
      assertThat(identities).hasSize(1).doesNotContain(Map.of());
    } finally {
      starts.shutdown();
    }
  }

  @Test
  void theServersClockCountsIfOnlyTheServerSeesTwoMachines() throws Exception {
    Dialect dialect = JdbcOptions.readUrl(server.url(database)).dialect();
    // Another address of the loopback interface stands for a proxy beside the master.
    try (Handle proxied = logIn("&localSocketAddress=" + SecondLoopback.address());
        Handle direct = logIn("")) {
      assertThat(dialect.clockElsewhere(proxied)).as("a server of this name").isEmpty();
      proxied.execute("set @machine = 'another'");
      direct.execute("set @machine = 'another'");
      assertThat(dialect.clockElsewhere(direct)).as("both ends see one machine").isEmpty();
      assertThat(dialect.clockElsewhere(proxied)).isPresent();
    }
  }

  @Test
  void theServersClockDoesNotCountIfADetourLeadsBackHere() throws Exception {
    Dialect dialect = JdbcOptions.readUrl(server.url(database)).dialect();
    try (Handle handle = logIn("")) {
      handle.execute("set @elsewhere = true");
      assertThat(dialect.clockElsewhere(handle)).isEmpty();
    }
  }

  private Handle logIn(String parameters) throws SQLException {
    assumeTrue(OS.LINUX.isCurrentOs(), "the machine's name is known only on Linux");
    Dialect dialect = JdbcOptions.readUrl(server.url(database) + parameters).dialect();
    Properties login = new Properties();
    login.setProperty("user", "registrar");
    login.setProperty("password", MySqlServer.PASSWORD);
    var deadline = io.registrar.spi.support.Deadline.after(TIMEOUT);
    return Jdbi.open(
        dialect.logIn(dialect.hosts().get(0), login, new RegistryName("clock"), deadline));
  }

  @Test
  void theServersClockCountsIfItIsElsewhere() throws Exception {
    Dialect dialect = JdbcOptions.readUrl(server.url(database)).dialect();
    try (Storage storage = open();
        Handle handle = Jdbi.open(server.connect(database))) {
      assertThat(storage.clockElsewhere(TIMEOUT)).isEmpty();
      handle.execute("set @elsewhere = true");
      Instant before = Instant.now().minusMillis(1);
      assertThat(
              Instant.ofEpochMilli(
                  handle.select(dialect.sql(Sql.READ_CLOCK)).mapTo(Long.class).one()))
          .isBetween(before, Instant.now());
    }
  }

  @Test
  void theViewsShowAgentsAndHistory() throws Exception {
    try (Storage storage = open()) {
      ViewsTest.fill(storage);
    }
    sql(
        "insert into registrar_record (name, kind, id, value) values ('registry', 'agent', 'b1', x'ff00'),"
            + " ('registry', 'agent', 'b2', '{\"since\": \"never\", \"resources\": []}')");
    assertThat(
            sql(
                "select id, hostname, port, state, deactivated, json_value(resources, '$.mem') from registrar_agent order by id"))
        .containsExactly(
            "a1|host1|5051|REGISTERED|1|1024.5",
            "a2|host2|5051|UNREACHABLE|0|1024.5",
            "a3|host3|5051|GONE|0|1024.5",
            "b1|null|null|null|0|null",
            "b2|null|null|null|0|null");
    assertThat(sql("select id from registrar_agent where since = '2026-11-01'")).contains("a2");
    assertThat(
            sql(
                "select principal, action from registrar_history where json_contains(subjects, '\"a3\"') and at > '2020-01-01' order by sequence"))
        .containsExactly("operator|agent gone");
    assertThat(sql("select action from registrar_full_history where decision"))
        .containsOnlyOnce("agent gone")
        .doesNotContain("agent admitted");
    TestDatabase postgres = TestDatabase.fresh();
    postgres.open().close();
    for (String view : List.of("agent", "history", "full_history", "record_text")) {
      String columns =
          "select column_name from information_schema.columns where table_name = 'registrar_"
              + view
              + "'";
      assertThat(sql(columns + " and table_schema = database()"))
          .containsExactlyInAnyOrderElementsOf(postgres.sql(columns));
    }
  }

  private boolean headIsLocked() {
    try {
      return sql("select name from registrar_head for update skip locked").isEmpty();
    } catch (SQLException e) {
      throw new AssertionError(e);
    }
  }

  private Storage open() throws StorageException {
    return server.open(server.url(database));
  }

  private List<String> sql(String sql) throws SQLException {
    return server.sql(database, sql);
  }
}

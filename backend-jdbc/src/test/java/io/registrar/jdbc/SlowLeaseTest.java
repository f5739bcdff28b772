package io.registrar.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.registrar.fixture.sql.MySqlServer;
import io.registrar.fixture.sql.PostgresServer;
import io.registrar.fixture.sql.SqlServer;
import io.registrar.spi.Candidate;
import io.registrar.spi.Election;
import io.registrar.spi.Leadership;
import io.registrar.spi.RegistryName;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageException;
import io.registrar.spi.StorageSettings;
import io.registrar.spi.UnavailableException;
import io.registrar.tck.fault.Deadline;
import io.registrar.tck.fault.TcpProxy;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Rule 8.2 when writes of the lease are slow, fail, or lose their reply. */
@Tag("slow")
@Timeout(180)
class SlowLeaseTest {
  private static final Duration SOON = Duration.ofSeconds(30);

  /** Shorter than a slow write. */
  private static final Duration ROUND = Duration.ofMillis(700);

  /** No test can wait for such a lease to expire. */
  private static final String ENDLESS = "600secs";

  private static final Candidate A = new Candidate("a", "http://a:5050");
  private static final Candidate B = new Candidate("b", "http://b:5050");

  enum Engine {
    POSTGRESQL,
    MARIADB,
    MYSQL
  }

  /** MySQL only where it is asked for, since the slow tests may skip nothing. */
  static Stream<Engine> engines() {
    return Stream.of(Engine.values())
        .filter(it -> it != Engine.MYSQL || System.getProperty("test.mysql.bin") != null);
  }

  @ParameterizedTest
  @MethodSource("engines")
  void aWinThatOutlastsItsCampaignGoesToTheNext(Engine engine) throws Exception {
    Site site = Site.of(engine);
    try (Storage storage = site.open(ENDLESS)) {
      site.slowDown(storage);
      Optional<Leadership> won = Optional.empty();
      for (Deadline end = Deadline.after(SOON); won.isEmpty() && !end.hasPassed(); ) {
        won = round(storage.election());
      }
      assertThat(won).isPresent();
      assertThat(storage.election().leader(SOON)).contains(A);
    }
  }

  @ParameterizedTest
  @MethodSource("engines")
  void aWinThatNobodyWaitsForIsReleased(Engine engine) throws Exception {
    Site site = Site.of(engine);
    try (Storage gone = site.open(ENDLESS);
        Storage other = site.open(ENDLESS)) {
      site.slowDown(gone);
      round(gone.election()).ifPresent(Leadership::resign);
      assertThat(other.election().campaign(B, SOON)).isPresent();
    }
  }

  @ParameterizedTest
  @MethodSource("engines")
  void aWinDuringWhichTheStorageIsClosedIsReleased(Engine engine) throws Exception {
    Site site = Site.of(engine);
    try (Storage other = site.open(ENDLESS)) {
      try (Storage closing = site.open(ENDLESS)) {
        site.slowDown(closing);
        campaignUntilItWrites(site, closing);
      }
      assertThat(other.election().campaign(B, SOON)).isPresent();
    }
  }

  @ParameterizedTest
  @MethodSource("engines")
  void aWinWhoseReplyIsLostDoesNotBlockItsAuthor(Engine engine) throws Exception {
    Site site = Site.of(engine);
    try (TcpProxy network = TcpProxy.to(site.address());
        Storage storage = site.open(ENDLESS, network.address());
        Storage other = site.open(ENDLESS)) {
      site.slowDown(storage);
      FutureTask<Optional<Leadership>> first = campaignUntilItWrites(site, storage);
      network.cut();
      assertThatThrownBy(first::get).hasCauseInstanceOf(UnavailableException.class);
      Deadline.after(SOON).await("the write has ended", () -> site.isAt(2));
      assertThat(other.election().leader(SOON)).contains(A);

      assertThat(storage.election().campaign(A, SOON)).isPresent();
    }
  }

  @ParameterizedTest
  @MethodSource("engines")
  void aReleaseThatFailsIsRememberedAfterReopening(Engine engine) throws Exception {
    Site site = Site.of(engine);
    try (Storage storage = site.open(ENDLESS)) {
      Leadership first = storage.election().campaign(A, SOON).orElseThrow();
      site.sql("alter table registrar_lease rename to away");
      first.resign();
      site.sql("alter table away rename to registrar_lease");
    }
    try (Storage reopened = site.open(ENDLESS)) {
      assertThat(reopened.election().campaign(A, SOON)).isPresent();
    }
  }

  @ParameterizedTest
  @MethodSource("engines")
  void aReleaseThatFailsDoesNotBlockItsAuthor(Engine engine) throws Exception {
    Site site = Site.of(engine);
    try (Storage storage = site.open(ENDLESS)) {
      Leadership first = storage.election().campaign(A, SOON).orElseThrow();
      site.sql("alter table registrar_lease rename to away");
      first.resign();
      site.sql("alter table away rename to registrar_lease");

      assertThat(storage.election().campaign(A, SOON)).isPresent();
    }
  }

  @ParameterizedTest
  @MethodSource("engines")
  void aLeaseInUseIsNotTakenUnderItsHoldersName(Engine engine) throws Exception {
    Site site = Site.of(engine);
    try (Storage twin = site.open(ENDLESS);
        Storage holder = site.open(ENDLESS)) {
      twin.election().campaign(A, SOON).orElseThrow().resign();
      holder.election().campaign(A, SOON).orElseThrow();

      assertThat(round(twin.election())).isEmpty();
      assertThat(round(holder.election())).isEmpty();
      assertThat(site.isAt(2)).isTrue();
    }
  }

  @ParameterizedTest
  @EnumSource(names = "POSTGRESQL")
  void aLeaseThatIsWonLateIsRenewedAtOnce(Engine engine) throws Exception {
    Site site = Site.of(engine);
    try (Storage storage = site.open("20secs")) {
      site.sql(
          "insert into registrar_lease values ('"
              + RegistryName.DEFAULT
              + "', 7, 'a', '', now() + interval '8 s')");
      Database database = ((JdbcStorage) storage).database();
      LeaseTable leases =
          new LeaseTable(database.dialect(), database.registry(), database.settings().lease());
      long asked = System.nanoTime() - Duration.ofSeconds(12).toNanos();
      try (LeaseLeadership late =
          new LeaseLeadership(database, leases, new Candidate("late", ""), 7, asked)) {
        late.start(ended -> {});
        assertThat(late.awaitEnd(Duration.ofSeconds(7))).isFalse();
      }
    }
  }

  private static Optional<Leadership> round(Election election) throws StorageException {
    try {
      return election.campaign(A, ROUND);
    } catch (UnavailableException tooBusyToAnswer) {
      return Optional.empty();
    }
  }

  private static FutureTask<Optional<Leadership>> campaignUntilItWrites(
      Site site, Storage storage) {
    var campaign = new FutureTask<>(() -> storage.election().campaign(A, SOON));
    new Thread(campaign, "campaign").start();
    Deadline.after(SOON).await("it writes", site::isWriting);
    return campaign;
  }

  /** A new database. */
  private record Site(SqlServer server, String name) {
    static Site of(Engine engine) throws Exception {
      SqlServer server =
          engine == Engine.POSTGRESQL
              ? PostgresServer.shared()
              : MySqlServer.shared(MySqlServer.Flavour.valueOf(engine.name()));
      return new Site(server, server.createDatabase());
    }

    InetSocketAddress address() {
      return server instanceof MySqlServer mysql
          ? mysql.address()
          : ((PostgresServer) server).address();
    }

    Storage open(String lease) throws StorageException {
      return open(lease, address());
    }

    Storage open(String lease, InetSocketAddress at) throws StorageException {
      if (server instanceof MySqlServer mysql) {
        Map<String, String> options = new HashMap<>(mysql.options(mysql.url(name, at)));
        options.put("jdbc_lease", lease);
        JdbcStorageProvider provider = new JdbcStorageProvider();
        return provider.open(
            StorageSettings.read(provider, RegistryName.DEFAULT, Path.of("."), options), SOON);
      }
      return new TestDatabase((PostgresServer) server, name)
          .open(Map.of("jdbc_lease", lease, "jdbc_url", PostgresServer.url(at, name)));
    }

    /** After a first term, each win takes two seconds that nothing cancels, like a slow sync. */
    void slowDown(Storage storage) throws StorageException {
      storage.election().campaign(A, SOON).orElseThrow().resign();
      sql(
          server instanceof MySqlServer
              ? """
              create trigger slow after update on registrar_lease for each row
              set @slept = if(new.term > old.term, sleep(2), 0)"""
              : """
              create function slow() returns trigger language plpgsql
                as 'begin perform pg_sleep(2); return null; end';
              create constraint trigger slow after update on registrar_lease initially deferred
                for each row when (new.term > old.term) execute function slow()""");
    }

    boolean isWriting() {
      String sleepers =
          server instanceof MySqlServer
              ? "select 1 from information_schema.processlist where state = 'User sleep' and db"
              : "select 1 from pg_stat_activity where wait_event = 'PgSleep' and datname";
      return !sql(sleepers + " = '" + name + "'").isEmpty();
    }

    boolean isAt(long term) {
      return !sql("select 1 from registrar_lease where term = " + term).isEmpty();
    }

    List<String> sql(String sql) {
      try {
        return server instanceof MySqlServer mysql
            ? mysql.sql(name, sql)
            : new TestDatabase((PostgresServer) server, name).sql(sql);
      } catch (SQLException e) {
        throw new AssertionError(e);
      }
    }
  }
}

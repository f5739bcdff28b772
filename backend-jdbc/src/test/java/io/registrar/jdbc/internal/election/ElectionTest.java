package io.registrar.jdbc.internal.election;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.fixture.sql.PostgresServer;
import io.registrar.jdbc.SecondLoopback;
import io.registrar.jdbc.TestDatabase;
import io.registrar.jdbc.internal.Dialect;
import io.registrar.jdbc.internal.connection.JdbcOptions;
import io.registrar.spi.Candidate;
import io.registrar.spi.IncompatibleException;
import io.registrar.spi.Leadership;
import io.registrar.spi.RegistryName;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageException;
import io.registrar.spi.UnavailableException;
import io.registrar.tck.fault.Deadline;
import io.registrar.tck.fault.Direction;
import io.registrar.tck.fault.TcpProxy;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.Jdbi;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Rules 8.1 to 8.3. */
@Execution(ExecutionMode.CONCURRENT)
class ElectionTest {
  private static final Duration SOON = Duration.ofSeconds(40);

  /** Long enough to be renewed in time by a process that stands still for some seconds. */
  private static final Duration LEASE = Duration.ofSeconds(15);

  private static final Map<String, String> LEASED = Map.of("jdbc_lease", "15secs");
  private static final Candidate A = new Candidate("a", "http://a:5050");
  private static final Candidate B = new Candidate("b", "http://b:5050");

  @Tag("slow")
  @Test
  void oneOfTwoLeadsAndTheOtherFollowsAtOnceWhenItResigns() throws Exception {
    TestDatabase database = TestDatabase.fresh();
    try (Storage one = database.open(LEASED);
        Storage two = database.open(LEASED)) {
      assertThat(one.election().leader(SOON)).isEmpty();
      Leadership first = one.election().campaign(A, SOON).orElseThrow();
      assertThat(two.election().leader(SOON)).contains(A);
      // Longer than a lease: it is renewed meanwhile.
      assertThat(two.election().campaign(B, LEASE.plusMillis(1000))).isEmpty();
      assertThat(first.awaitEnd(Duration.ZERO)).isFalse();

      first.resign();
      assertThat(first.awaitEnd(Duration.ZERO)).isTrue();
      long before = System.nanoTime();
      Optional<Leadership> second = two.election().campaign(B, SOON);
      assertThat(second).isPresent();
      assertThat(Duration.ofNanos(System.nanoTime() - before)).isLessThan(LEASE);
      assertThat(one.election().leader(SOON)).contains(B);
      first.resign();
      assertThat(one.election().leader(SOON)).contains(B);
    }
    try (Storage after = database.open(LEASED)) {
      assertThat(after.election().leader(SOON)).isEmpty();
    }
  }

  @Test
  void theServersClockIsReadUnlessItIsThisMachines() throws Exception {
    TestDatabase database = TestDatabase.fresh();
    try (Storage here = database.open()) {
      assertThat(here.clockElsewhere(SOON)).isEmpty();
    }
    String other = SecondLoopback.address();
    Files.writeString(
        database.server().data().resolve("pg_hba.conf"),
        "host all all " + other + "/32 scram-sha-256\n",
        StandardOpenOption.APPEND);
    database.sql("select pg_reload_conf()");
    String url = PostgresServer.url(database.server().address(), database.name());
    Map<String, String> elsewhere = Map.of("jdbc_url", url + "?localSocketAddress=" + other);
    Instant before = Instant.now().minusMillis(1);
    Deadline.after(SOON)
        .await("the server lets that address in", () -> clock(database, elsewhere).isPresent());
    assertThat(clock(database, elsewhere).orElseThrow()).isBetween(before, Instant.now());
  }

  @Test
  void theClockOfAServerBehindItsOwnPoolerIsReadOnlyFromElsewhere() throws Exception {
    TestDatabase database = TestDatabase.fresh();
    try (TcpProxy pooler = TcpProxy.to(database.server().address())) {
      String url = PostgresServer.url(pooler.address(), database.name());
      try (Storage here = database.open(Map.of("jdbc_url", url))) {
        assertThat(here.clockElsewhere(SOON)).isEmpty();
      }
      Instant before = Instant.now().minusMillis(1);
      assertThat(
              clock(
                  database,
                  Map.of("jdbc_url", url + "?localSocketAddress=" + SecondLoopback.address())))
          .hasValueSatisfying(time -> assertThat(time).isBetween(before, Instant.now()));
    }
  }

  private static Optional<Instant> clock(TestDatabase database, Map<String, String> from) {
    try (Storage storage = database.open(from)) {
      return storage.clockElsewhere(SOON);
    } catch (IncompatibleException e) {
      return Optional.empty(); // not let in yet
    } catch (Exception e) {
      throw new AssertionError(e);
    }
  }

  @Test
  @Tag("slow")
  void aLeaderThatIsCutOffLearnsItBeforeAnotherLeads() throws Exception {
    TestDatabase database = TestDatabase.fresh();
    try (TcpProxy network = TcpProxy.to(database.server().address());
        Storage far =
            database.open(
                Map.of(
                    "jdbc_lease",
                    "5secs",
                    "jdbc_url",
                    PostgresServer.url(network.address(), database.name())));
        Storage near = database.open(LEASED)) {
      Leadership lost = far.election().campaign(A, SOON).orElseThrow();
      network.hold(Direction.TO_SERVER);
      assertThat(near.election().campaign(B, SOON)).isPresent();
      assertThat(lost.awaitEnd(Duration.ZERO)).as("the earlier leader knows").isTrue();
      network.heal();
      assertThat(near.election().leader(SOON)).contains(B);
    }
  }

  @Test
  @Tag("slow")
  void unrenewedLeaseIsTakenOverAfterTheClockIsSetBack() throws Exception {
    TestDatabase database = TestDatabase.fresh();
    database.open().close();
    database.sql(
        "insert into registrar_lease values ('"
            + RegistryName.DEFAULT
            + "', 7, 'gone', 'http://gone', now() + interval '1 year')");
    Dialect dialect = JdbcOptions.readUrl(database.url()).dialect();
    LeaseTable shorter = new LeaseTable(dialect, RegistryName.DEFAULT, Duration.ofMillis(100));
    LeaseTable renewing = new LeaseTable(dialect, RegistryName.DEFAULT, Duration.ofHours(1));
    try (Handle handle = Jdbi.open(database.server().connect(database.name()))) {
      long end = System.nanoTime() + Duration.ofSeconds(2).toNanos();
      while (System.nanoTime() < end) {
        assertThat(renewing.renew(handle, 7)).isTrue();
        assertThat(shorter.read(handle).filter(shorter::isAbandoned))
            .as("another's longer lease")
            .isEmpty();
      }
      Optional<LeaseTable.Held> held = shorter.read(handle);
      Deadline.after(SOON).await("it is abandoned", () -> shorter.isAbandoned(held.get()));
      assertThat(shorter.take(handle, B, held)).isEqualTo(OptionalLong.of(8));
      assertThat(renewing.renew(handle, 7)).isFalse();
      assertThat(database.sql("select expires_at < now() + interval '1 s' from registrar_lease"))
          .containsExactly("t");
    }
  }

  @Tag("slow")
  @Test
  void aCampaignTakesAnAbandonedLease() throws Exception {
    TestDatabase database = TestDatabase.fresh();
    try (Storage storage = database.open(Map.of("jdbc_lease", "2secs"))) {
      database.sql(
          "insert into registrar_lease values ('"
              + RegistryName.DEFAULT
              + "', 7, 'gone', 'http://gone', now() + interval '1 year')");
      Deadline.after(SOON.multipliedBy(2)).await("b leads", () -> wins(storage));
    }
  }

  @Tag("slow")
  @Test
  void anAbandonedLeaseNamesNoLeader() throws Exception {
    TestDatabase database = TestDatabase.fresh();
    try (Storage storage = database.open(Map.of("jdbc_lease", "2secs"))) {
      database.sql(
          "insert into registrar_lease values ('"
              + RegistryName.DEFAULT
              + "', 7, 'gone', 'http://gone', now() + interval '1 year')");
      assertThat(storage.election().leader(SOON)).isPresent();
      Deadline.after(SOON.multipliedBy(2)).await("nobody leads", () -> isVacant(storage));
    }
  }

  private static boolean isVacant(Storage storage) {
    try {
      return storage.election().leader(SOON).isEmpty();
    } catch (StorageException e) {
      throw new AssertionError(e);
    }
  }

  private static boolean wins(Storage storage) {
    try {
      return storage.election().campaign(B, LEASE).isPresent();
    } catch (UnavailableException tooBusyForSoShortALease) {
      return false;
    } catch (StorageException e) {
      throw new AssertionError(e);
    }
  }

  @Test
  void failedCampaignSendsNoQueryAfterItsDeadline() {
    for (int millis = 0; millis <= 1000; millis++) {
      Duration left = Duration.ofMillis(millis);
      Duration forAnswer = left.minus(LeaseElection.pauseOf(left, LeaseElection.POLL_INTERVAL));
      assertThat(forAnswer.isZero() || forAnswer.compareTo(LeaseElection.POLL_INTERVAL) >= 0)
          .as("with %s left, the next question has %s", left, forAnswer)
          .isTrue();
    }
  }

  @Test
  void aCampaignEndsWhenItsStorageIsClosed() throws Exception {
    TestDatabase database = TestDatabase.fresh();
    try (Storage leading = database.open(LEASED)) {
      leading.election().campaign(A, SOON).orElseThrow();
      Storage waiting = database.open(LEASED);
      var election = waiting.election();
      Thread closer = new Thread(waiting::close);
      var call =
          java.util.concurrent.CompletableFuture.supplyAsync(
              () -> {
                closer.start();
                try {
                  return "ended in " + election.campaign(B, SOON);
                } catch (io.registrar.spi.StorageException e) {
                  return e.getClass().getSimpleName();
                }
              });
      assertThat(call.get(40, java.util.concurrent.TimeUnit.SECONDS)).isEqualTo("ClosedException");
      closer.join();
      assertThat(leading.election().leader(SOON)).contains(A);
    }
  }
}

package io.registrar.jdbc.internal.election;

import static io.registrar.jdbc.LeaseSite.A;
import static io.registrar.jdbc.LeaseSite.B;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.registrar.jdbc.LeaseSite;
import io.registrar.jdbc.LeaseSite.Engine;
import io.registrar.jdbc.internal.connection.Database;
import io.registrar.jdbc.internal.connection.OpenRegistry;
import io.registrar.spi.Candidate;
import io.registrar.spi.Election;
import io.registrar.spi.Leadership;
import io.registrar.spi.RegistryName;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageException;
import io.registrar.spi.UnavailableException;
import io.registrar.tck.fault.Deadline;
import io.registrar.tck.fault.TcpProxy;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Rule 8.2 when writes of the lease are slow, fail, or lose their reply. */
@Tag("slow")
@Timeout(180)
@Execution(ExecutionMode.CONCURRENT)
class SlowLeaseTest {
  private static final Duration SOON = Duration.ofSeconds(30);

  /** Shorter than a slow write. */
  private static final Duration ROUND = Duration.ofMillis(700);

  /** No test can wait for such a lease to expire. */
  private static final String ENDLESS = "600secs";

  @ParameterizedTest
  @MethodSource(LeaseSite.ENGINES)
  void aWinThatOutlastsItsCampaignGoesToTheNext(Engine engine) throws Exception {
    LeaseSite site = LeaseSite.of(engine);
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
  @MethodSource(LeaseSite.ENGINES)
  void aWinThatNobodyWaitsForIsReleased(Engine engine) throws Exception {
    LeaseSite site = LeaseSite.of(engine);
    try (Storage gone = site.open(ENDLESS);
        Storage other = site.open(ENDLESS)) {
      site.slowDown(gone);
      round(gone.election()).ifPresent(Leadership::resign);
      assertThat(other.election().campaign(B, SOON)).isPresent();
    }
  }

  @ParameterizedTest
  @MethodSource(LeaseSite.ENGINES)
  void aWinDuringWhichTheStorageIsClosedIsReleased(Engine engine) throws Exception {
    LeaseSite site = LeaseSite.of(engine);
    try (Storage other = site.open(ENDLESS)) {
      try (Storage closing = site.open(ENDLESS)) {
        site.slowDown(closing);
        campaignUntilItWrites(site, closing);
      }
      assertThat(other.election().campaign(B, SOON)).isPresent();
    }
  }

  @ParameterizedTest
  @MethodSource(LeaseSite.ENGINES)
  void aWinWhoseReplyIsLostDoesNotBlockItsAuthor(Engine engine) throws Exception {
    LeaseSite site = LeaseSite.of(engine);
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
  @MethodSource(LeaseSite.ENGINES)
  void aReleaseThatFailsIsRememberedAfterReopening(Engine engine) throws Exception {
    LeaseSite site = LeaseSite.of(engine);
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
  @MethodSource(LeaseSite.ENGINES)
  void aReleaseThatFailsDoesNotBlockItsAuthor(Engine engine) throws Exception {
    LeaseSite site = LeaseSite.of(engine);
    try (Storage storage = site.open(ENDLESS)) {
      Leadership first = storage.election().campaign(A, SOON).orElseThrow();
      site.sql("alter table registrar_lease rename to away");
      first.resign();
      site.sql("alter table away rename to registrar_lease");

      assertThat(storage.election().campaign(A, SOON)).isPresent();
    }
  }

  @ParameterizedTest
  @MethodSource(LeaseSite.ENGINES)
  void aLeaseInUseIsNotTakenUnderItsHoldersName(Engine engine) throws Exception {
    LeaseSite site = LeaseSite.of(engine);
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
    LeaseSite site = LeaseSite.of(engine);
    try (Storage storage = site.open("20secs")) {
      site.sql(
          "insert into registrar_lease values ('"
              + RegistryName.DEFAULT
              + "', 7, 'a', '', now() + interval '8 s')");
      Database database = ((OpenRegistry) storage).database();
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
      LeaseSite site, Storage storage) {
    var campaign = new FutureTask<>(() -> storage.election().campaign(A, SOON));
    new Thread(campaign, "campaign").start();
    Deadline.after(SOON).await("it writes", site::isWriting);
    return campaign;
  }
}

package io.registrar.jdbc.internal.election;

import static io.registrar.jdbc.LeaseSite.A;
import static io.registrar.jdbc.LeaseSite.B;
import static io.registrar.jdbc.LeaseSite.SOON;
import static java.time.Duration.ZERO;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.registrar.internal.base.thread.Daemons;
import io.registrar.jdbc.LeaseSite;
import io.registrar.jdbc.LeaseSite.Engine;
import io.registrar.jdbc.StatementHooks;
import io.registrar.jdbc.internal.Sql;
import io.registrar.jdbc.internal.connection.Database;
import io.registrar.jdbc.internal.connection.OpenRegistry;
import io.registrar.spi.Leadership;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageException;
import io.registrar.spi.support.Deadline;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The candidate's half of rule 8.1, which is the same for all dialects. */
@Tag("slow")
class LeaseHolderTest {
  private static final Duration LEASE = Duration.ofHours(1);
  private static final Duration OWN_PART = LEASE.multipliedBy(9).dividedBy(10);
  private static final Duration BRIEF = Duration.ofMillis(300);

  private final StatementHooks hooks = new StatementHooks();
  private LeaseSite site;
  @AutoClose private Storage own;
  @AutoClose private Storage other;

  @BeforeEach
  void open() throws Exception {
    site = LeaseSite.of(Engine.POSTGRESQL);
    own = site.open(LEASE.toSeconds() + "secs", site.address(), hooks.provider());
    other = site.open(LEASE.toSeconds() + "secs");
  }

  @Test
  void renewalsGoOnAfterAnError() throws Exception {
    Leadership won = own.election().campaign(A, SOON).orElseThrow();
    CompletableFuture<Object> again = new CompletableFuture<>();
    hooks.beforeNext(
        Sql.RENEW_LEASE,
        () -> {
          hooks.beforeNext(Sql.RENEW_LEASE, () -> again.complete(true));
          throw new OutOfMemoryError("as the test asks");
        });
    own.election().renew(won);
    for (Deadline end = Deadline.after(SOON);
        !again.isDone() && !end.hasPassed();
        won.awaitEnd(BRIEF)) {
      own.election().renew(won);
    }
    assertThat(again).isCompleted();
    assertThat(won.awaitEnd(ZERO)).isFalse();
  }

  @Test
  void aLeaseEndsATenthEarlyWithoutItsThread() throws Exception {
    assertThat(askedAgo(OWN_PART.minus(SOON)).awaitEnd(ZERO)).isFalse();
    assertThat(askedAgo(OWN_PART).awaitEnd(ZERO)).isTrue();

    Deadline wait = Deadline.after(SOON);
    assertThat(askedAgo(OWN_PART.minus(BRIEF)).awaitEnd(SOON)).isTrue();
    assertThat(wait.hasPassed()).as("the waiter slept through the end").isFalse();
  }

  @Test
  void anAnswerAfterTheEndRevivesNothing() throws Exception {
    other.election().campaign(A, SOON).orElseThrow();
    LeaseLeadership late = askedAgo(OWN_PART.minus(BRIEF));
    hooks.beforeNext(Sql.RENEW_LEASE, () -> late.awaitEnd(SOON));
    CompletableFuture<Object> stopped = new CompletableFuture<>();

    late.start(stopped::complete);

    assertThat(stopped).succeedsWithin(SOON);
    assertThat(late.awaitEnd(ZERO)).isTrue();
  }

  @Test
  void aRefusedRenewalEndsTheLease() throws Exception {
    Leadership won = own.election().campaign(A, SOON).orElseThrow();
    site.sql("update registrar_lease set term = term + 1");

    own.election().renew(won);

    assertThat(won.awaitEnd(SOON)).isTrue();
  }

  @Test
  void aLeaseEndsBeforeItIsReleased() throws Exception {
    for (Consumer<Leadership> end :
        List.<Consumer<Leadership>>of(Leadership::resign, any -> own.close())) {
      Leadership won = own.election().campaign(A, SOON).orElseThrow();
      CompletableFuture<Boolean> hadEnded = new CompletableFuture<>();
      hooks.beforeNext(Sql.RELEASE_LEASE, () -> hadEnded.complete(won.awaitEnd(ZERO)));

      end.accept(won);

      assertThat(hadEnded).succeedsWithin(SOON).isEqualTo(true);
    }
  }

  @Test
  void aBidThatIsOvertakenLoses() throws Exception {
    CompletableFuture<Object> overtaken = new CompletableFuture<>();
    hooks.beforeNext(Sql.WIN_LEASE, () -> overtaken.complete(other.election().campaign(B, SOON)));

    mustWait();

    assertThat(overtaken).isCompleted();
  }

  @Test
  void aWinThatHasRunOutIsNotHandedOver() throws Exception {
    LeaseBid bid = LeaseBid.start("bid", () -> Optional.of(askedAgo(OWN_PART)));
    bid.answered().await();

    assertThat(bid.collect()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aFailedBidGivesNoRightToALeaseInUse(boolean byItsOwnCandidate) throws Exception {
    hooks.beforeNext(Sql.WIN_LEASE, () -> site.sql("alter table registrar_lease rename to away"));
    assertThatThrownBy(() -> own.election().campaign(A, SOON)).isInstanceOf(StorageException.class);
    site.sql("alter table away rename to registrar_lease");
    if (byItsOwnCandidate) {
      own.election().campaign(A, SOON).orElseThrow();
    } else {
      other.election().campaign(B, SOON).orElseThrow();
    }

    mustWait();
  }

  @Test
  void aFailedReleaseGivesNoRightToANamesakesLaterTerm() throws Exception {
    Leadership won = own.election().campaign(A, SOON).orElseThrow();
    site.sql("alter table registrar_lease rename to away");
    won.resign();
    site.sql("update away set term = term + 1; alter table away rename to registrar_lease");

    mustWait();
  }

  /** A campaign that reads the lease again has done all that its first read led to. */
  private void mustWait() {
    CompletableFuture<String> outcome = new CompletableFuture<>();
    hooks.beforeNext(
        Sql.READ_LEASE, () -> hooks.beforeNext(Sql.READ_LEASE, () -> outcome.complete("waits")));
    Daemons.start(
        "campaign",
        () -> {
          try {
            outcome.complete("got " + own.election().campaign(A, SOON));
          } catch (StorageException e) {
            outcome.completeExceptionally(e);
          }
        });
    assertThat(outcome).succeedsWithin(SOON).isEqualTo("waits");
  }

  /** The first term, without a thread that renews it. */
  private LeaseLeadership askedAgo(Duration ago) {
    Database database = ((OpenRegistry) own).database();
    LeaseTable leases = new LeaseTable(database.dialect(), database.registry(), LEASE);
    return new LeaseLeadership(database, leases, A, 1, System.nanoTime() - ago.toNanos());
  }
}

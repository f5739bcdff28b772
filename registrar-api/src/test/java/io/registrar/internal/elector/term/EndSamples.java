package io.registrar.internal.elector.term;

import io.registrar.internal.registrar.commit.Ending;
import io.registrar.internal.registrar.commit.RegistrarEnd;
import io.registrar.internal.registrar.commit.SessionFailure;
import io.registrar.internal.registrar.witness.UnfitRegistryException;
import io.registrar.leader.AfterLostLead;
import io.registrar.spi.ClosedException;
import io.registrar.spi.CommitUnknownException;
import io.registrar.spi.DamagedException;
import io.registrar.spi.FencedException;
import io.registrar.spi.InUseException;
import io.registrar.spi.IncompatibleException;
import io.registrar.spi.StorageException;
import io.registrar.spi.UnavailableException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The ends that each row of the table in {@code registrar-api/docs/endings.md} stands for. */
final class EndSamples {
  /** The ends by the first words of their row. */
  final Map<String, List<EndReason>> byRow = new HashMap<>();

  private final StorageException closed = new ClosedException("closed");
  private final StorageException damaged = new DamagedException("damaged");
  private final StorageException away = new UnavailableException("away");
  private final EndReason fenced = failed(new FencedException("fenced"));
  private final EndReason moved = ended(Ending.MOVED);

  EndSamples() throws Exception {
    requested();
    ofTheStorage();
    ofAttempts();
    row(
        "A [callback]",
        EndReason.fault("here", new IllegalStateException()),
        EndReason.UNEXPLAINED,
        ended(Ending.FAULT));
    try (BareTerm bare = new BareTerm()) {
      Term unelected = bare.termWith(Optional.empty());
      unelected.end(fenced);
      row(
          "Another master takes over a storage",
          unelected.ending.over.join(),
          fenced.withoutElection());
      row(
          "A listener has not stopped",
          neverReturning(bare).stop(Duration.ofMillis(1), false).join().orElseThrow(),
          lateRun(bare));
    }
  }

  private void requested() {
    row("You call `close`", EndReason.CLOSED);
    row(
        "You call `handOver`",
        EndReason.HANDED_OVER,
        EndReason.SLOW_DISK,
        EndReason.ANOTHER_DIRECTORY);
    row("You call `move`", moved.as(Ending.MOVED_AND_FOLLOWS));
    row("You call `resign`", EndReason.RESIGNED, ended(Ending.REGISTRAR_CLOSED));
    row("Your code reaches", ended(Ending.AT_OPERATION_LIMIT));
  }

  private void ofTheStorage() {
    row("The lease is lost", EndReason.LEASE_LOST, EndReason.leaseLost("expired"), fenced);
    row("A commit's outcome", failed(new CommitUnknownException("unknown")));
    row(
        "The storage fails",
        failed(closed),
        ended(Ending.STORAGE_FAILED),
        EndReason.notElected(closed),
        notRecovered(closed),
        notRecovered(new CommitUnknownException("unknown")));
    row(
        "The storage is damaged",
        failed(damaged),
        moved,
        EndReason.notRecovered(new UnfitRegistryException("moved", null, null, true)),
        EndReason.notOpened(new IncompatibleException("newer")),
        EndReason.notElected(damaged),
        notRecovered(damaged));
  }

  private void ofAttempts() {
    var login = new IncompatibleException("login", away).asTurnedAway();
    var readOnly = new UnavailableException("read-only", away).asTurnedAway();
    row(
        "An opening or a takeover",
        EndReason.notOpened(away).atFirstOpening(),
        EndReason.notOpened(new InUseException("in use")),
        notRecovered(away),
        notRecovered(new FencedException("fenced")));
    row(
        "The first opening meets a refused",
        EndReason.notOpened(login).atFirstOpening(),
        EndReason.notElected(login).atFirstOpening());
    row("The first opening meets a database", EndReason.notOpened(readOnly).atFirstOpening());
    row("A later opening", EndReason.notOpened(login), EndReason.notOpened(readOnly));
    row("A takeover meets", EndReason.refused(Ending.TAKEOVER_AWAITS_REPAIR, unfit(null)));
    row("A takeover cannot write", EndReason.refused(Ending.TAKEOVER_MUST_WAIT, unfit(null)));
    row("The witness", notRecovered(null));
  }

  private void row(String firstWords, EndReason... ends) {
    byRow.put(firstWords, List.of(ends));
  }

  private static EndReason lateRun(BareTerm bare) {
    LateRuns runs = new LateRuns(Duration.ZERO);
    runs.note(List.of(neverReturning(bare)), Duration.ZERO);
    return runs.overdue().orElseThrow();
  }

  /** The thread is not started, so its listener does not return. */
  private static ListenerThread neverReturning(BareTerm bare) {
    return new ListenerThread("late", registrar -> {}, bare.term, () -> AfterLostLead.STANDBY);
  }

  private static EndReason ended(Ending ending) {
    return EndReason.of(RegistrarEnd.of(ending, "it has ended", Optional.empty()));
  }

  private static EndReason failed(StorageException cause) {
    return EndReason.of(SessionFailure.of(cause).end());
  }

  private static EndReason notRecovered(@Nullable Throwable cause) {
    return EndReason.notRecovered(unfit(cause));
  }

  private static UnfitRegistryException unfit(@Nullable Throwable cause) {
    return new UnfitRegistryException("unfit", cause);
  }
}

package io.registrar.internal.elector.term;

import io.registrar.Registrar;
import io.registrar.RegistrarOptions;
import io.registrar.internal.base.thread.Daemons;
import io.registrar.internal.elector.standing.Standing;
import io.registrar.internal.elector.standing.StandingCell;
import io.registrar.internal.registrar.leading.LeadingRegistrar;
import io.registrar.leader.AfterLostLead;
import io.registrar.leader.LeaderListener;
import io.registrar.memory.SharedMemory;
import io.registrar.record.MasterInfo;
import io.registrar.spi.Floor;
import io.registrar.spi.Leadership;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageException;
import io.registrar.spi.StorageSession;
import io.registrar.testing.ForwardingSession;
import io.registrar.testing.ForwardingStorage;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;

/** A term without an elector, whose own guards would hide the loss of the term's. */
public final class BareTerm implements AutoCloseable {
  public static final Duration LONG = Duration.ofMinutes(1);

  final SharedMemory memory = new SharedMemory();
  final CompletableFuture<Boolean> resigned = new CompletableFuture<>();
  final Registrar registrar;
  final Term term;
  volatile LeaseCheck leaseHasEnded = () -> false;
  volatile Runnable onSessionClose = () -> {};

  interface LeaseCheck {
    boolean answer() throws InterruptedException;
  }

  BareTerm() throws Exception {
    Storage storage =
        new ForwardingStorage(memory.open()) {
          @Override
          public StorageSession acquire(String owner, Floor floor, Duration timeout)
              throws StorageException {
            return new ForwardingSession(super.acquire(owner, floor, timeout)) {
              @Override
              public void close() {
                onSessionClose.run();
                super.close();
              }
            };
          }
        };
    registrar =
        Registrar.recover(
            storage, RegistrarOptions.leading(new MasterInfo("m", "", "", "")).build());
    Leadership won =
        new Leadership() {
          @Override
          public boolean awaitEnd(Duration timeout) throws InterruptedException {
            return leaseHasEnded.answer();
          }

          @Override
          public void resign() {
            resigned.complete(true);
          }
        };
    var lease =
        new LeaseKeeper(won, within -> Optional.empty(), Duration.ZERO, new PauseDetector(0));
    term = termWith(Optional.of(lease));
  }

  Term termWith(Optional<LeaseKeeper> lease) {
    var standing = new StandingCell(new Standing.Rules(LONG, true));
    return new Term(
        LeadingRegistrar.of(registrar), standing.reporter(), lease, () -> AfterLostLead.STANDBY);
  }

  Future<EndReason> serve(LeaderListener listener) {
    var end = new FutureTask<>(() -> term.serve(listener, new LateRuns(LateRuns.LIMIT)));
    Daemons.start("serving", end);
    return end;
  }

  void fence() throws StorageException {
    memory.open().acquire("another", Floor.NONE, LONG).close();
  }

  @Override
  public void close() {
    term.end(EndReason.CLOSED);
    registrar.close();
  }
}

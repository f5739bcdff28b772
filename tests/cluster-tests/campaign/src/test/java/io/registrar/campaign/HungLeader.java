package io.registrar.campaign;

import io.registrar.campaign.cluster.Cluster;
import io.registrar.campaign.cluster.Conversation;
import io.registrar.campaign.cluster.Engine;
import io.registrar.campaign.cluster.Machine;
import io.registrar.campaign.cluster.Master;
import io.registrar.campaign.cluster.TermEnd;
import io.registrar.tck.fault.Deadline;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Hangs the leader's own disk until its term is over, so that {@code DeposedLeaders} sees whether
 * the end of a lease waits for that disk.
 */
record HungLeader(Striker striker, Random random) {
  /** Longer than the period of the witness, so that a write of it hangs. */
  private static final int WITNESS_MILLIS = 1_500;

  /** Nobody can take over from a single master, so there is no end to wait for. */
  private static final int ALONE_MILLIS = 3_000;

  private static final Duration RETURN = Duration.ofSeconds(15);

  /** Blocks until all is healed. */
  void run(Master leader, Conversation term) {
    Optional<TermEnd> end = hang(leader, term);
    // The log hands over once in ten minutes, so a second hang can only end with the lease.
    if (end.filter(TermEnd::isHandOver).isPresent() && leadsAgain(leader)) {
      hang(leader, term);
    }
  }

  private Optional<TermEnd> hang(Master leader, Conversation term) {
    Cluster cluster = striker.cluster();
    Schedule schedule = striker.schedule();
    List<Machine> victim = List.of(leader.machine());
    boolean alone = cluster.masters().size() == 1;
    CompletableFuture<TermEnd> end = term.termEnd();
    CompletableFuture<?> over =
        end.copy()
            .completeOnTimeout(
                null, alone ? ALONE_MILLIS : Campaign.BOUND.toMillis(), TimeUnit.MILLISECONDS);
    CompletableFuture<Void> healed =
        striker.beside(Fault.HUNG_DISK, victim, random.nextLong(), over);
    if (!alone && cluster.engine() != Engine.LOG) {
      // The lease of a server needs no disk of its holder, and would be renewed for ever.
      Fault cut = random.nextBoolean() ? Fault.SILENCE : Fault.OUTAGE;
      long seed = random.nextLong();
      healed =
          CompletableFuture.allOf(
              healed,
              schedule
                  .after(WITNESS_MILLIS)
                  .thenCompose(it -> striker.beside(cut, victim, seed, over)));
    }
    try {
      while (!over.isDone()) {
        cluster.judges().history().requireNoViolation();
        schedule.after(100).join();
      }
    } finally {
      over.complete(null);
      healed.join();
    }
    return Optional.ofNullable(end.getNow(null));
  }

  private boolean leadsAgain(Master master) {
    for (Deadline end = Deadline.after(RETURN); !end.hasPassed(); ) {
      striker.schedule().after(500).join();
      if (master.conversation().filter(it -> !it.termEnd().isDone()).isPresent()) {
        return true;
      }
      striker
          .cluster()
          .leader()
          .filter(it -> it != master)
          .flatMap(Master::conversation)
          .ifPresent(
              it ->
                  Command.run(
                      striker.schedule(),
                      "leader",
                      "transfer",
                      Integer.toString(master.id()),
                      "--seconds=5",
                      "--master=" + it.adminPort()));
    }
    striker.schedule().note(master + " has not got the lead back");
    return false;
  }
}

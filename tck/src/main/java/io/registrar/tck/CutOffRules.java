package io.registrar.tck;

import static io.registrar.tck.ElectionRules.FIRST;
import static io.registrar.tck.ElectionRules.LONGEST_LEASE;
import static io.registrar.tck.ElectionRules.SECOND;

import io.registrar.spi.Capability;
import io.registrar.spi.Election;
import io.registrar.spi.Storage;
import io.registrar.tck.fault.ChildJvm;
import io.registrar.tck.fault.Deadline;
import io.registrar.tck.fault.Direction;
import io.registrar.tck.fault.TcpProxy;
import io.registrar.tck.fault.internal.TooLate;
import io.registrar.tck.history.PatientOpen;
import io.registrar.tck.history.TroubleReports;
import io.registrar.tck.network.HookFailed;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;

/** Rule 8.2: a leader that is suspended, or cannot reach its engine, while another is elected. */
interface CutOffRules extends RuleGroup {
  @Rule(
      value = "8.2",
      expects =
          "a leader that was suspended or cut off while another was elected finds out, and neither"
              + " its renewal nor its close harms the successor",
      lookAt =
          "renewals and releases that do not check whose lease it is, or how many rows they"
              + " changed; a lease that never ends while the engine is silent")
  default void rule_8_2_aLeaderThatIsCutOffFindsOut() throws Exception {
    underTest().requires(Capability.ELECTION, "there are no candidates");
    // Both wait for a lease to run out, so they do it at the same time, in two registries.
    try (Workers workers = new Workers()) {
      StorageTarget other = underTest().targetIn(underTest().directory("cut-off"));
      boolean uncut = Faults.CONNECTION.in(underTest().faults()).isEmpty();
      AtomicBoolean replaced = new AtomicBoolean();
      Future<Boolean> cut = workers.start(() -> !uncut && cutOff(other));
      Election here = underTest().open().election();
      Election there = underTest().open().election();
      ElectedCandidate.mustKeepTheLead(
          "after its predecessor woke", () -> suspend(here, there, replaced));
      Deadline.after(LONGEST_LEASE.multipliedBy(4)).await("the cut", cut::isDone);
      if (!Workers.result(cut) && !replaced.get()) {
        throw NotApplicable.notDecided("no living leader was replaced within " + LONGEST_LEASE);
      }
    }
  }

  private boolean suspend(Election here, Election there, AtomicBoolean replaced) throws Exception {
    try (ChildJvm child = underTest().child()) {
      TargetProcess.tell(child, "open", "opened");
      TargetProcess.tell(child, "campaign", "leads");
      child.stop();
      long began = System.nanoTime();
      Optional<ElectedCandidate> won = ElectedCandidate.within(LONGEST_LEASE, here, SECOND);
      Duration lease = Duration.ofNanos(System.nanoTime() - began);
      child.resume();
      if (won.isEmpty()) {
        // A lock that lasts as long as its process keeps the contract.
        underTest().found("a suspended leader", "is not replaced within " + LONGEST_LEASE);
        return true;
      }
      replaced.set(true);
      try (ElectedCandidate next = won.get()) {
        long millis = lease.plus(Deadline.scaled(OutcomeRules.MARGIN)).toMillis();
        String ended = TargetProcess.tell(child, "await-end " + millis, "ended ");
        TooLate.unless(
            ended.equals("ended true"),
            () -> "a leader that was replaced while suspended leads on");
        child.send("resign");
        TargetProcess.tell(child, "close", "closed");
        // Only here is the lease's length known; rule 8.1 does not outlast a long one.
        boolean isLong = lease.compareTo(Deadline.scaled(ElectionRules.HELD)) > 0;
        return next.outlasts(there, isLong ? lease.plusSeconds(2) : ElectionRules.A_MOMENT);
      }
    }
  }

  /** Returns whether the leader was replaced. */
  private boolean cutOff(StorageTarget target) throws Exception {
    Faults.Connection connection = underTest().offeredConnection();
    Election direct = underTest().open(target).election();
    try (TcpProxy proxy = TcpProxy.to(connection.engine());
        Storage far = PatientOpen.of(connection.detour().through(target, proxy.address()));
        ElectedCandidate first = ElectedCandidate.of(far.election(), FIRST)) {
      if (proxy.passed(Direction.TO_SERVER) == 0) {
        throw HookFailed.idleDetour();
      }
      // Hold traffic without an error, so that the leader must detect the expiry by its own clock.
      proxy.hold(Direction.TO_SERVER);
      proxy.hold(Direction.TO_CLIENT);
      Optional<ElectedCandidate> won = ElectedCandidate.within(LONGEST_LEASE, direct, SECOND);
      boolean knows = won.isEmpty() || first.leadership().awaitEnd(Deadline.scaled(LONGEST_LEASE));
      boolean ended = won.isPresent() && knows;
      if (ended) {
        TroubleReports.askWhyLost(first.leadership(), "while the engine is silent");
      }
      proxy.heal();
      won.ifPresent(ElectedCandidate::close);
      if (ended) {
        TroubleReports.askWhyLost(first.leadership(), "after the engine was silent");
      }
      TooLate.unless(knows, () -> "a leader whose engine is silent was replaced, and leads on");
      return won.isPresent();
    }
  }
}

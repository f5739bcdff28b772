package io.registrar.tck.network;

import static io.registrar.tck.network.ObservedElection.LEASE;

import io.registrar.spi.Candidate;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageException;
import io.registrar.tck.StorageTarget;
import io.registrar.tck.fault.Direction;
import io.registrar.tck.history.ObservedRegistry;
import io.registrar.tck.history.PatientOpen;
import io.registrar.tck.network.ObservedElection.Term;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/**
 * The last reply that a leader gets is late, and the engine never hears from it again. A lease that
 * counts from that reply outlasts the engine's. No single {@link Fate} shows this, because the next
 * renewal mends it. A storage that gives up on the reply passes.
 *
 * @param request the one after the win whose reply is late, from 1; 0 for all of the campaign
 */
record LateLeaseTrial(int request) {
  /** A client may check and set up its connection before it renews. */
  static final List<LateLeaseTrial> ALL =
      IntStream.rangeClosed(0, 3).mapToObj(LateLeaseTrial::new).toList();

  private static final Candidate FAR = new Candidate("far", "http://127.0.0.1:1");
  private static final Candidate RIVAL = new Candidate("rival", "http://127.0.0.1:2");

  /** More than the margin of a usual lease, and less than a short lease. */
  private static final Duration CAMPAIGN_DELAY = Duration.ofMillis(1750);

  private static final Duration LEAST_DELAY = Duration.ofSeconds(1);

  /** A storage that holds a lock never renews. */
  private static final Duration RENEWS_WITHIN = Duration.ofSeconds(6);

  /** Returns whether a leader got a late reply; if none did, the trial has shown nothing. */
  boolean play(ProxiedEngine engine, StorageTarget target) throws Exception {
    ObservedElection election = new ObservedElection(new ObservedRegistry());
    FaultInjector injector = FaultInjector.atRequest(request, Fate.REPLY_WAITS);
    try (FaultProxy replies = new FaultProxy(engine.address(), injector, Optional.empty());
        Storage near = PatientOpen.of(target);
        CutOffLeader far = CutOffLeader.open(engine.at(replies.address()), target)) {
      try {
        boolean late = request == 0 ? winsLate(election, far) : renewsLate(election, far, injector);
        if (late) {
          election.campaign(near, RIVAL, LEASE);
        }
        return late;
      } finally {
        replies.releaseAll();
      }
    }
  }

  private static boolean winsLate(ObservedElection election, CutOffLeader far)
      throws StorageException {
    // A first term leaves the second with fewer logins and checks to wait for.
    election.resign(election.mustWin(far.storage(), FAR));
    far.proxy().delay(Direction.TO_CLIENT, CAMPAIGN_DELAY);
    Optional<Term> won = election.campaign(far.storage(), FAR, LEASE);
    far.proxy().hold(Direction.TO_SERVER);
    return won.isPresent();
  }

  private static boolean renewsLate(
      ObservedElection election, CutOffLeader far, FaultInjector injector) {
    Term term = election.mustWin(far.storage(), FAR);
    long won = System.nanoTime();
    injector.arm();
    if (!injector
        .injected
        .copy()
        .completeOnTimeout(false, RENEWS_WITHIN.toMillis(), TimeUnit.MILLISECONDS)
        .join()) {
      return false;
    }
    far.proxy().hold(Direction.TO_SERVER);
    // The kit does not know the lease, but the pause before a renewal grows with it.
    long delay = Math.max(LEAST_DELAY.toNanos(), (System.nanoTime() - won) * 3 / 4);
    ObservedElection.leads(term, Duration.ofNanos(delay));
    injector.resumed.complete(true);
    return true;
  }

  String condition() {
    String late =
        request == 0
            ? "the replies to its campaign"
            : "the reply to request " + request + " of its term";
    return "a leader got " + late + " late, and was then cut off";
  }

  AssertionError failed(Throwable why) {
    return new AssertionError(
        condition()
            + (" (a lease must count from the sending of its request): " + why.getMessage()),
        why);
  }
}

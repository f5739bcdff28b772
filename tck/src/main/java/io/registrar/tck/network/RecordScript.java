package io.registrar.tck.network;

import io.registrar.spi.Capability;
import io.registrar.spi.Floor;
import io.registrar.spi.Storage;
import io.registrar.tck.fault.Deadline;
import io.registrar.tck.fault.internal.TooLate;
import io.registrar.tck.history.BatchKind;
import io.registrar.tck.history.EveryCall;
import io.registrar.tck.history.ObservedFeed;
import io.registrar.tck.history.ObservedRegistry;
import io.registrar.tck.history.ObservedSession;
import io.registrar.tck.history.TroubleReports;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The script of the calls that write or read records, or must leave them alone. */
final class RecordScript implements TrialScript {
  /** More than a feed must keep, so that a short journal wraps. */
  private static final int MANY = 110;

  private static final Floor FLOOR = new Floor(7, 50);

  private final Stage stage;
  private final ObservedRegistry registry;
  private final Combination combination;
  private final SpiCall call;
  private final Writers writers;
  private volatile @Nullable ObservedSession own;
  private volatile @Nullable ObservedFeed feed;
  private volatile @Nullable ObservedFeed bystander;

  /** The version that a waiting feed waits for. */
  private volatile long awaited;

  RecordScript(Stage stage, Combination combination) {
    this.stage = stage;
    this.registry = stage.registry;
    this.combination = combination;
    this.call = combination.call();
    this.writers = new Writers(stage);
  }

  @Override
  public boolean prepare() {
    if (combination.state() == StartState.NEVER_OPENED) {
      return true;
    }
    stage.near();
    if (call != SpiCall.OPEN) {
      stage.far();
    }
    if (combination.restartsTheEngine() && call != SpiCall.OPEN) {
      // Make every call once, so that the restart discards whatever the storage loads on first use.
      EveryCall.mustSucceed(registry, stage.far(), LONG_TIMEOUT);
    }
    if (call == SpiCall.FIRST_ACQUIRE) {
      return true;
    }
    writers.commitNear(call.isOfAFeed() || call.isACommit() ? BatchKind.SMALL : call.size());
    if (combination.state().followsAnUnknownOutcome()) {
      ObservedSession inDoubt = writers.lead(stage.far(), Floor.NONE);
      inDoubt.commit(BatchKind.SMALL, LONG_TIMEOUT);
      if (!stage.leaveInDoubt(inDoubt, combination.state().sizeInDoubt())) {
        return false;
      }
      // Shows the outcome, and lets the storage connect again.
      ObservedRegistry.patiently(
          "7.3", "a read", LONG_TIMEOUT, () -> registry.read(stage.far(), LONG_TIMEOUT));
      if (call == SpiCall.SESSION_CLOSE) {
        own = inDoubt;
      }
      if (!call.isOfAFeed() && (!call.isOfASession() || own != null)) {
        return true;
      }
    }
    if (call.isUnderLease()) {
      stage.electFar();
    }
    prepareTheCall();
    return true;
  }

  private void prepareTheCall() {
    if (call.isOfAFeed()) {
      prepareFeed();
    } else if (call == SpiCall.COMMIT_AFTER_FLOOR) {
      own = writers.lead(stage.far(), FLOOR);
    } else if (call.isOfASession()) {
      ObservedSession session = writers.lead(stage.far(), Floor.NONE);
      own = session;
      // Commit once, so that any state the backend keeps from its last commit is present.
      session.commit(BatchKind.SMALL, LONG_TIMEOUT);
      if (call == SpiCall.CONFIRM_FENCED || call == SpiCall.CONFIRM_FENCED_UNDER_LEASE) {
        writers.leadNear();
      } else if (call.isACommit() && combination.interference() != Interference.MANY_COMMITS) {
        prepareBystander(stage.near());
      }
    } else if (call != SpiCall.OPEN) {
      // Leaves behind what a backend may cache, and makes it stale.
      registry.read(stage.far(), LONG_TIMEOUT);
      writers.commitNear(BatchKind.SMALL);
    }
  }

  /**
   * Opens an extra feed, since a faulted commit may store correct records but publish wrong
   * changes.
   */
  private void prepareBystander(Storage near) {
    if (near.capabilities().contains(Capability.CHANGES)) {
      bystander =
          new ObservedFeed(registry, near, ObservedFeed.Kind.EACH_COMMIT, near, LONG_TIMEOUT);
    } else if (near.mergedFeed().isPresent()) {
      bystander = new ObservedFeed(registry, near, ObservedFeed.Kind.MERGED, near, LONG_TIMEOUT);
    }
  }

  private ObservedFeed newFeed() {
    boolean merged = call.compareTo(SpiCall.MERGED_LIVE) >= 0;
    ObservedFeed.Kind kind = merged ? ObservedFeed.Kind.MERGED : ObservedFeed.Kind.EACH_COMMIT;
    return new ObservedFeed(registry, stage.far(), kind, stage.near(), LONG_TIMEOUT);
  }

  private void prepareFeed() {
    ObservedFeed follower = newFeed();
    feed = follower;
    writers.commitNear(call.size());
    if (call.isALiveFeed()) {
      follower.mustReach(writers.committed(), call.size(), LONG_TIMEOUT);
      awaited = writers.committed() + 1;
    } else {
      writers.commitNear(BatchKind.SMALL);
      writers.commitNear(BatchKind.SMALL);
    }
  }

  @Override
  public Duration timeout() {
    if (combination.interference() == Interference.ENGINE_RESTARTS && feed == null) {
      return LONG_TIMEOUT;
    } else if (call == SpiCall.COMMIT_FULL) {
      // The backend must have time to encode the batch before it can block in sending it.
      return SHORT_TIMEOUT.multipliedBy(3);
    }
    // Long enough to connect again and resolve a lost reply, where that is possible.
    return combination.fault().cutsOff()
        ? SHORT_TIMEOUT
        : SHORT_TIMEOUT.multipliedBy(feed == null ? 6 : 2);
  }

  @Override
  public void call() {
    ObservedFeed follower = feed;
    if (follower != null && combination.state() == StartState.WAITING) {
      follower.follow(awaited, timeout());
    } else {
      call(timeout());
    }
  }

  @Override
  public void endTheWait() {
    writers.commitAsHolder();
  }

  private void call(Duration timeout) {
    ObservedSession session = own;
    ObservedFeed follower = feed;
    if (follower != null) {
      for (int n = 0; call.isALiveFeed() && n < 2; n++) {
        writers.commitAsHolder();
      }
      follower.follow(writers.committed(), timeout);
    } else if (session != null && call.isACommit()) {
      session.commit(call.size(), timeout);
    } else if (session != null && call == SpiCall.SESSION_CLOSE) {
      session.close();
    } else if (session != null) {
      session.confirm(timeout);
    } else if (call == SpiCall.OPEN) {
      stage.openFar(timeout);
    } else if (call == SpiCall.READ_HEAD) {
      registry.readHead(stage.far(), timeout);
    } else if (call == SpiCall.READ_PAGES || call == SpiCall.READ_LARGE_VALUES) {
      registry.read(stage.far(), timeout);
    } else {
      writers.tryToLeadFar(call == SpiCall.ACQUIRE_PAGES ? FLOOR : Floor.NONE, timeout);
    }
  }

  @Override
  public void interfere() throws Exception {
    switch (combination.interference()) {
      case NOTHING, ENGINE_RESTARTS -> {}
      case HOLDER_COMMITS -> writers.commitAsHolder();
      case RIVAL_ACQUIRES, THEN_RIVAL_ACQUIRES -> writers.leadNear();
      case RIVAL_COMMITS, THEN_RIVAL_COMMITS -> {
        writers.leadNear();
        writers.commitNear(feed == null ? call.size() : BatchKind.SMALL);
      }
      case MANY_COMMITS -> {
        writers.leadNear();
        Deadline enough = Deadline.after(Duration.ofSeconds(1));
        for (int n = 0; n < MANY && (n < 5 || !enough.hasPassed()); n++) {
          writers.commitNear(BatchKind.SMALL);
        }
      }
      case FORGETS, FORGETS_THEN_COMMITS -> {
        writers.leadNear();
        // Replaces the records that the call reads, so that there is something to forget.
        writers.commitNear(call.size());
        Stream.of(feed, bystander).filter(it -> it != null).forEach(ObservedFeed::mayGiveUp);
        stage.forget();
        if (combination.interference() == Interference.FORGETS_THEN_COMMITS) {
          // A history that is no longer empty can pass for a complete one.
          writers.commitNear(BatchKind.SMALL);
        }
      }
      case VISIT, THEN_VISIT -> stage.visit();
      case CLOSED -> registry.close(stage.far());
      case THEN_GOES_ON -> {
        ObservedSession session = own;
        if (session != null && session.hasEnded()) {
          writers.tryToLeadFar(Floor.NONE, SHORT_TIMEOUT);
        } else {
          call(SHORT_TIMEOUT);
        }
      }
    }
  }

  @Override
  public Duration longestPause() {
    Interference interference = combination.interference();
    if (interference == Interference.CLOSED) {
      // It may wait for the call.
      return SHORT_TIMEOUT.dividedBy(20);
    }
    // A session stalled in a commit must not block an acquire (rule 3.4), so wait longer for that
    // acquire. Other calls are allowed to block.
    boolean suspended = call.isACommit() && combination.fault().effect == Fate.Effect.WAITS;
    boolean slow = interference.forgets() || interference.visits() || call == SpiCall.OPEN;
    return SHORT_TIMEOUT.multipliedBy(
        suspended && interference.acquiresDuringTheCall() ? 25 : slow ? 4 : 2);
  }

  @Override
  public void verify() {
    if (combination.restartsTheEngine()) {
      Stream.of(feed, bystander)
          .filter(it -> it != null)
          .forEach(ObservedFeed::mayHaveLostItsJournal);
    }
    Storage far = stage.far();
    if (!registry.isClosed(far)) {
      mustSeeTheFaultGone(far);
    }
    ObservedFeed follower = registry.isClosed(far) ? null : feed;
    if (follower != null && combination.state() == StartState.WAITING) {
      mustWakeUp(follower);
    }
    ObservedSession caller = own;
    boolean retries = call.isACommit() && call != SpiCall.COMMIT_FULL && !registry.isClosed(far);
    if (caller != null && retries && caller.hasAFailedBatch()) {
      writers.tryAllAndRetry(combination.exchange().number(), caller, call.size());
    } else {
      writers.tryAll(combination.exchange().number());
    }
    if (call == SpiCall.OPEN) {
      // Test a write too, since a half-initialized registry may still be readable.
      writers.lead(far, Floor.NONE).commit(BatchKind.SMALL, LONG_TIMEOUT);
    }
    ObservedFeed fresh = null;
    if (combination.restartsTheEngine()) {
      EveryCall.mustSucceed(registry, far, LONG_TIMEOUT);
      // The earlier feed may have given up, and then a new one must take its place.
      fresh = follower == null ? null : newFeed();
    }
    writers.leadNear();
    writers.commitNear(BatchKind.SMALL);
    mustKeepUp(fresh);
    mustKeepUp(bystander);
    mustKeepUp(follower);
    if (!registry.isClosed(far)) {
      // A reply that was left on a connection would be taken for one of these.
      if (far.headLookup().isPresent()) {
        registry.readHead(far, SHORT_TIMEOUT);
      }
      registry.read(far, SHORT_TIMEOUT);
    }
    registry.mustBeExplained(stage.near(), LONG_TIMEOUT);
  }

  /** A storage may keep failing, so only a commit that succeeds proves its report wrong. */
  private void mustSeeTheFaultGone(Storage far) {
    String when = "after the network was restored";
    if (TroubleReports.lingering(far, when).isEmpty()) {
      return;
    }
    Optional<ObservedSession> live =
        Optional.ofNullable(own)
            .filter(it -> !it.hasEnded() && call != SpiCall.SESSION_CLOSE)
            .or(() -> registry.acquire(far, Floor.NONE, LONG_TIMEOUT));
    Optional<String> why = TroubleReports.ask(far, when);
    if (why.isPresent()
        && live.flatMap(it -> it.commit(BatchKind.SMALL, LONG_TIMEOUT)).isPresent()) {
      throw TroubleReports.outdated(why.get(), when);
    }
  }

  /** Checks that the feed catches up before another commit can hide a missed notification. */
  private void mustWakeUp(ObservedFeed follower) {
    try {
      mustKeepUp(follower);
    } catch (AssertionError failure) {
      if (TooLate.explains(failure)) {
        // Load may explain a late event, but not a lost one. Commit again to reveal any gap.
        writers.commitNear(BatchKind.SMALL);
        follower.follow(writers.committed(), LONG_TIMEOUT);
        registry.mustBeExplained(stage.near(), LONG_TIMEOUT);
      }
      throw failure;
    }
  }

  private void mustKeepUp(@Nullable ObservedFeed follower) {
    if (follower != null) {
      follower.mustReach(writers.committed(), call.size(), LONG_TIMEOUT);
    }
  }
}

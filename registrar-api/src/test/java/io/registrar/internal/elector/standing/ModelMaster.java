package io.registrar.internal.elector.standing;

import io.registrar.internal.elector.standing.Standing.Phase;
import io.registrar.internal.elector.standing.StandingEvent.Step;
import io.registrar.internal.elector.standing.Trouble.Kind;
import io.registrar.internal.registrar.witness.UnfitRegistryException;
import io.registrar.internal.registrar.witness.Unreadable;
import io.registrar.record.MasterInfo;
import io.registrar.spi.RecordKey;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** A master's threads without the threads: each method reports what one of them would find. */
final class ModelMaster {
  private static final Duration COPY_AGE = Duration.ofSeconds(5);

  /** What is really wrong, whatever the master thinks. */
  enum Cause {
    STORAGE_DOWN(Kind.OUTAGE),
    ELECTION_DOWN(Kind.ELECTION_UNREACHABLE),
    DISK_FULL(Kind.WITNESS_UNWRITABLE),
    BAD_RECORD(Kind.UNREADABLE),
    ROLLED_BACK(Kind.REGISTRY_REFUSED),
    BEHIND(Kind.NO_VOTE),
    STUCK_OPERATION(Kind.OPERATION_BLOCKED),
    STUCK_CALLBACK(Kind.CALLBACK_BLOCKED);

    final Kind shownAs;

    Cause(Kind shownAs) {
      this.shownAs = shownAs;
    }

    boolean isOfLeader() {
      return this == STUCK_OPERATION || this == STUCK_CALLBACK;
    }
  }

  final Set<Cause> causes = EnumSet.noneOf(Cause.class);
  final List<Object> history = new ArrayList<>();
  private final MasterInfo self;
  private Standing reported = Standing.atStart(new Standing.Rules(COPY_AGE, true));
  private boolean watching;
  private boolean storeFailed;
  private long now;
  private long stored = 1;
  private long held = -1;
  private Duration age = Duration.ZERO;

  ModelMaster(int number) {
    self = new MasterInfo("id" + number, "h", "address" + number, "");
    report(Step.ADDRESS_KNOWN);
    reopen();
  }

  Standing standing() {
    Standing now = withCopy();
    for (Cause cause : causes) {
      if (leads() && cause.isOfLeader()) {
        now = now.after(new StandingEvent.CallBlocked(cause.shownAs.of("20secs")));
      }
    }
    return now;
  }

  private Standing withCopy() {
    return held < 0
        ? reported
        : reported.after(new StandingEvent.CopySeen(held, age, false, Optional.of(self), self));
  }

  boolean leads() {
    return reported.phase() == Phase.LEADING;
  }

  boolean isWatching() {
    return watching;
  }

  void report(StandingEvent event) {
    history.add(event);
    reported = reported.after(event);
  }

  void begin(Cause cause) {
    history.add("+" + cause);
    causes.add(cause);
    stored += cause == Cause.BAD_RECORD ? 1 : 0;
  }

  void end(Cause cause) {
    history.add("-" + cause);
    causes.remove(cause);
    stored += cause == Cause.BAD_RECORD ? 1 : 0;
  }

  /** One second of the head watch and the follower. */
  void tick() {
    if (leads()) {
      return;
    }
    age = age.plusSeconds(1);
    if (!watching) {
      return;
    }
    long begun = ++now;
    report(new StandingEvent.VoteChecked(!causes.contains(Cause.BEHIND)));
    if (storeFailed || causes.contains(Cause.STORAGE_DOWN)) {
      report(new StandingEvent.HeadNotRead("down"));
    } else if (causes.contains(Cause.ROLLED_BACK)) {
      report(new StandingEvent.RegistryRefused(new UnfitRegistryException("back", null), ++now));
    } else {
      report(new StandingEvent.WitnessTried(when(Cause.DISK_FULL)));
      report(new StandingEvent.HeadAccepted(begun));
      follow();
    }
  }

  private void follow() {
    if (causes.contains(Cause.BAD_RECORD)) {
      var records = new Unreadable(List.of(new RecordKey("job", "j1")), "why", stored);
      report(new StandingEvent.RegistryRefused(new UnfitRegistryException(records, null), ++now));
    } else {
      held = stored;
      age = Duration.ZERO;
    }
  }

  /** As a log does on a full disk. Only a campaign finds out that it must be reopened. */
  void failStore() {
    history.add("the store fails");
    storeFailed = !leads();
  }

  void crashThread() {
    if (watching) {
      watching = false;
      report(new StandingEvent.ThreadEnded("registrar-head-watch"));
    }
  }

  /** One round of the elector; returns whether the election heard its bid. */
  boolean campaign() {
    if (standing().has(Kind.THREAD_ENDED)) {
      watch();
    }
    if (!standing().mayCampaign()) {
      return false;
    }
    if (storeFailed) {
      reopen();
      return false;
    }
    boolean down = causes.contains(Cause.ELECTION_DOWN);
    report(down ? new StandingEvent.ElectionNotReached("down") : Step.ELECTION_ANSWERED);
    return !down;
  }

  /** Returns whether it leads now. */
  boolean takeOver() {
    watching = false;
    report(Step.TAKEOVER_BEGUN);
    if (causes.stream().allMatch(it -> it.isOfLeader() || it == Cause.BEHIND)) {
      held = ++stored;
      report(Step.TERM_BEGUN);
    } else {
      standBy();
    }
    return leads();
  }

  void stepDown() {
    report(Step.TERM_ENDING);
    standBy();
  }

  void reopen() {
    storeFailed = false;
    report(Step.STORAGE_CLOSED);
    report(new StandingEvent.StorageOpened(true));
    watch();
    report(Step.CANDIDACY_BEGUN);
  }

  private void standBy() {
    report(new StandingEvent.AttemptEnded("it is over"));
    watch();
    report(Step.CANDIDACY_BEGUN);
  }

  private void watch() {
    report(Step.THREADS_RESTARTED);
    report(Step.CHECKS_BEGUN);
    watching = true;
  }

  private Optional<String> when(Cause cause) {
    return causes.contains(cause) ? Optional.of(cause.name()) : Optional.empty();
  }
}

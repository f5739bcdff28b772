package io.registrar.internal.elector.standing;

import io.registrar.internal.elector.standing.StandingEvent.CopySeen;
import io.registrar.internal.elector.standing.StandingEvent.Step;
import io.registrar.internal.elector.standing.Trouble.Effect;
import io.registrar.internal.elector.standing.Trouble.Kind;
import io.registrar.internal.registrar.witness.UnfitRegistryException;
import io.registrar.internal.registrar.witness.Unreadable;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * A master's phase and troubles, from which its health follows. Immutable; {@link #after} reads no
 * clock and touches nothing.
 *
 * <p>Health, "may serve" and "may campaign" all follow from this one value. The master's threads
 * decide none of them, and only report events to its {@link StandingCell}. Every report of health
 * and the log's election ask for its {@link Trouble}s. The gate of a rollout, {@code RolloutGate},
 * adds its own rules about the cluster as a whole.
 *
 * @param troubles one of each kind at most, in the order of the kinds
 * @param checkFailed whether the last check of the header failed
 * @param witnessWorked whether this process has ever been able to write its witness
 */
public record Standing(
    Rules rules, Phase phase, List<Trouble> troubles, boolean checkFailed, boolean witnessWorked) {
  /** How far beyond its maximum age a copy may be while a confirmation is under way. */
  public static final Duration CONFIRMED_WITHIN = Duration.ofSeconds(3);

  /**
   * @param awaitsRepair whether a master that cannot read a record stands by, rather than ends
   */
  public record Rules(Duration copyAge, boolean awaitsRepair) {}

  public enum Phase {
    STANDING_BY,
    TAKING_OVER,
    LEADING,
    STEPPING_DOWN,
    ENDED
  }

  public static Standing atStart(Rules rules) {
    return new Standing(rules, Phase.STANDING_BY, List.of(), false, false)
        .with(Kind.NO_ADDRESS.of(""))
        .with(Kind.NO_COPY.of(""))
        .with(Kind.STORAGE_CLOSED.of(""));
  }

  /** Why the master is not in order; empty if it is. */
  public Optional<Trouble> trouble() {
    return troubles.stream().findFirst();
  }

  /** Why it may not serve current reads; empty if it may. */
  public Optional<Trouble> againstServing() {
    return first(kind -> kind.has(Effect.STOPS_READS));
  }

  /** Why its watches get no changes; empty if they do. */
  public Optional<Trouble> againstFollowing() {
    return phase == Phase.LEADING ? Optional.empty() : first(kind -> kind.has(Effect.STALLS_COPY));
  }

  /**
   * Whether it stands by, and reason 3 of {@code Candidacy} does not apply; the caller allows for a
   * repair. That class lists all reasons not to campaign. The two troubles here can pass, whereas a
   * witness that has never worked counts as a wrong setting, which will not.
   */
  public boolean mayCampaign() {
    boolean wouldFail =
        (rules.awaitsRepair && has(Kind.UNREADABLE))
            || (witnessWorked && has(Kind.WITNESS_UNWRITABLE));
    return phase == Phase.STANDING_BY && (!wouldFail || has(Kind.OUTAGE));
  }

  /** Whether it must not lead now: reason 2 of {@code Candidacy}. */
  public boolean staysOut() {
    return has(Kind.LATE_RUN);
  }

  /** Whether its migrations do not fit the records, so that it can only vote. */
  public boolean isOutdated() {
    return refusal(Kind.REGISTRY_REFUSED).filter(UnfitRegistryException::isOutdated).isPresent();
  }

  /** Whether it gives other masters the first chance: reason 4 of {@code Candidacy}. */
  public boolean yields() {
    return first(kind -> kind.has(Effect.SPOILS_TAKEOVER)).isPresent();
  }

  /** The refusal that names the new location, if the registry has moved. */
  public Optional<UnfitRegistryException> move() {
    return refusal(Kind.MOVED);
  }

  /** The records that keep it from following and leading; empty if it knows of none. */
  public Optional<Unreadable> unreadable() {
    return refusal(Kind.UNREADABLE).flatMap(UnfitRegistryException::unreadable);
  }

  public boolean has(Kind kind) {
    return first(kind::equals).isPresent();
  }

  public Standing after(StandingEvent event) {
    if (event instanceof StandingEvent.ElectorEnded end) {
      return phase == Phase.ENDED
          ? this
          : in(Phase.ENDED).with(new Trouble(Kind.ENDED, end.why(), end.cause().orElse(null), 0));
    } else if (event instanceof Step step) {
      return afterStep(step);
    } else if (event instanceof StandingEvent.ThreadEnded thread) {
      return with(Kind.THREAD_ENDED.of(thread.name()));
    } else if (event instanceof StandingEvent.CallBlocked call) {
      return with(call.trouble());
    } else if (event instanceof StandingEvent.Declared declared) {
      return with(Kind.DECLARED.of(declared.why()));
    } else if (event instanceof StandingEvent.OtherApplication other) {
      return with(Kind.OTHER_APPLICATION.of(other.why()));
    } else if (event instanceof StandingEvent.FilesChanged files) {
      return with(files.trouble());
    }
    return phase == Phase.LEADING || phase == Phase.STEPPING_DOWN
        ? asLeader(event)
        : asStandby(event);
  }

  private Standing afterStep(Step step) {
    return switch (step) {
      case ADDRESS_KNOWN -> without(Kind.NO_ADDRESS);
      case STORAGE_CLOSED -> unchecked().with(Kind.STORAGE_CLOSED.of(""));
      case CHECKS_BEGUN -> without(Kind.OUTAGE).with(Kind.NOT_REACHED.of("")).failed(true);
      case THREADS_RESTARTED -> without(Kind.THREAD_ENDED);
      case CANDIDACY_BEGUN -> without(Kind.LAST_ATTEMPT_FAILED);
      case ELECTION_ANSWERED -> without(Kind.ELECTION_UNREACHABLE);
      case TAKEOVER_BEGUN -> unchecked().in(Phase.TAKING_OVER);
      case TERM_BEGUN -> anew(Phase.LEADING);
      case TERM_ENDING ->
          phase == Phase.LEADING ? in(Phase.STEPPING_DOWN).with(Kind.TERM_ENDING.of("")) : this;
      case TERM_LOST ->
          phase == Phase.LEADING || phase == Phase.STEPPING_DOWN
              ? afterStep(Step.TERM_ENDING).with(Kind.TERM_LOST.of(""))
              : this;
    };
  }

  private Standing asLeader(StandingEvent event) {
    return event instanceof StandingEvent.AttemptEnded
        ? anew(Phase.STANDING_BY).after(event)
        : this;
  }

  private Standing asStandby(StandingEvent event) {
    if (event instanceof StandingEvent.StorageOpened opened) {
      return unchecked()
          .without(Kind.STORAGE_CLOSED, Kind.MOVED, Kind.UNREADABLE)
          .set(Kind.NO_VOTE, opened.hasMembers());
    } else if (event instanceof StandingEvent.HeadAccepted head) {
      return reached().without(Kind.REGISTRY_REFUSED).disproved(Kind.MOVED, head.begunAt());
    } else if (event instanceof StandingEvent.HeadNotRead head) {
      // A storage that fails over misses one check, so only the second in a row is an outage.
      return checkFailed
          ? without(Kind.NOT_REACHED, Kind.WITNESS_UNWRITABLE).with(Kind.OUTAGE.of(head.why()))
          : failed(true);
    } else if (event instanceof StandingEvent.RecordsRead read) {
      return disproved(Kind.MOVED, read.begunAt()).disproved(Kind.UNREADABLE, read.begunAt());
    } else if (event instanceof StandingEvent.RegistryRefused refused) {
      return afterRefusal(refused.why(), refused.at());
    } else if (event instanceof StandingEvent.CopyRefused copy) {
      return with(Kind.NO_COPY.of(": " + copy.why()));
    } else if (event instanceof StandingEvent.WitnessTried tried) {
      return new Standing(
              rules, phase, troubles, checkFailed, witnessWorked || tried.failure().isEmpty())
          .set(Kind.WITNESS_UNWRITABLE, tried.failure());
    } else if (event instanceof StandingEvent.VoteChecked vote) {
      return set(Kind.NO_VOTE, !vote.votes());
    } else if (event instanceof CopySeen copy) {
      return afterCopySeen(copy);
    } else if (event instanceof StandingEvent.ElectionNotReached election) {
      return with(Kind.ELECTION_UNREACHABLE.of(election.why()));
    } else if (event instanceof StandingEvent.AttemptEnded attempt) {
      return in(Phase.STANDING_BY).with(Kind.LAST_ATTEMPT_FAILED.of(attempt.why()));
    }
    return this;
  }

  private Standing afterRefusal(UnfitRegistryException why, long at) {
    Optional<Unreadable> records = why.unreadable();
    Kind kind =
        records.isPresent() ? Kind.UNREADABLE : why.hasMoved() ? Kind.MOVED : Kind.REGISTRY_REFUSED;
    Trouble found = new Trouble(kind, String.valueOf(why.getMessage()), why, at);
    if (records.isEmpty()) { // the check no longer gets as far as the witness
      return without(Kind.WITNESS_UNWRITABLE).with(found);
    }
    long version = records.get().version();
    return unreadable().filter(known -> known.version() > version).isPresent() ? this : with(found);
  }

  private Standing afterCopySeen(CopySeen copy) {
    // Without a feed the copy is read only on demand, so it is not stale while reads succeed.
    boolean stale =
        !copy.readsWork() && copy.age().compareTo(rules.copyAge.plus(CONFIRMED_WITHIN)) >= 0;
    String address = copy.self().address();
    Optional<String> shared =
        copy.lastLeader()
            .filter(last -> !last.id().equals(copy.self().id()))
            .map(last -> last.address())
            .filter(other -> !address.isEmpty() && other.equals(address));
    boolean readSince = unreadable().filter(it -> it.version() <= copy.version()).isPresent();
    return (readSince ? without(Kind.UNREADABLE) : this)
        .without(Kind.NO_COPY)
        .set(Kind.STALE_COPY, stale)
        .set(Kind.SAME_ADDRESS, shared);
  }

  /** Drops the troubles that only the standby's running checks could confirm or clear. */
  private Standing unchecked() {
    return reached()
        .without(
            Kind.REGISTRY_REFUSED,
            Kind.WITNESS_UNWRITABLE,
            Kind.ELECTION_UNREACHABLE,
            Kind.THREAD_ENDED);
  }

  private Standing reached() {
    return without(Kind.NOT_REACHED, Kind.OUTAGE).failed(false);
  }

  /** Clears a trouble, but only if the successful read began after the trouble was found. */
  private Standing disproved(Kind kind, long begunAt) {
    return first(kind::equals).filter(it -> begunAt - it.foundAt() > 0).isPresent()
        ? without(kind)
        : this;
  }

  /** Clears all troubles: a term's start disproves the standby's, and its end ends its own. */
  private Standing anew(Phase next) {
    return phase == Phase.ENDED ? this : new Standing(rules, next, List.of(), false, true);
  }

  private Standing in(Phase next) {
    return phase == Phase.ENDED
        ? this
        : new Standing(rules, next, troubles, checkFailed, witnessWorked);
  }

  private Standing failed(boolean lastCheck) {
    return new Standing(rules, phase, troubles, lastCheck, witnessWorked);
  }

  private Standing set(Kind kind, boolean present) {
    return present ? with(kind.of("")) : without(kind);
  }

  private Standing set(Kind kind, Optional<String> detail) {
    return detail.isPresent() ? with(kind.of(detail.get())) : without(kind);
  }

  private Standing with(Trouble found) {
    return having(
        Stream.concat(without(found.kind()).troubles.stream(), Stream.of(found))
            .sorted(Comparator.comparing(Trouble::kind)));
  }

  private Standing without(Kind... gone) {
    return having(troubles.stream().filter(it -> !List.of(gone).contains(it.kind())));
  }

  private Standing having(Stream<Trouble> next) {
    return new Standing(rules, phase, next.toList(), checkFailed, witnessWorked);
  }

  private Optional<Trouble> first(Predicate<Kind> wanted) {
    return troubles.stream().filter(it -> wanted.test(it.kind())).findFirst();
  }

  private Optional<UnfitRegistryException> refusal(Kind kind) {
    return first(kind::equals).map(it -> (UnfitRegistryException) it.cause());
  }
}

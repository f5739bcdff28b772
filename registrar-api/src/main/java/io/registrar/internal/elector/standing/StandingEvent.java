package io.registrar.internal.elector.standing;

import io.registrar.internal.registrar.witness.UnfitRegistryException;
import io.registrar.record.MasterInfo;
import java.time.Duration;
import java.util.Optional;

/** What one of a master's threads has seen or done. Times are by {@link System#nanoTime}. */
public sealed interface StandingEvent {
  /** The events that carry nothing. */
  enum Step implements StandingEvent {
    ADDRESS_KNOWN,
    STORAGE_CLOSED,
    /** The standby begins to check its storage each second. */
    CHECKS_BEGUN,
    /** It starts anew those of its threads that have ended. */
    THREADS_RESTARTED,
    /** It stands for election again. */
    CANDIDACY_BEGUN,
    ELECTION_ANSWERED,
    /** It is elected, or needs no election, and recovers the registry. */
    TAKEOVER_BEGUN,
    TERM_BEGUN,
    TERM_ENDING,
    /** The storage has failed, or the lease was lost and not released. */
    TERM_LOST
  }

  record StorageOpened(boolean hasMembers) implements StandingEvent {}

  /** The header is that of a registry that this master may lead. */
  record HeadAccepted(long begunAt) implements StandingEvent {}

  record HeadNotRead(String why) implements StandingEvent {}

  /** All records are there, and can be read. */
  record RecordsRead(long begunAt) implements StandingEvent {}

  /** The header is not acceptable, the registry has moved, or a record cannot be read. */
  record RegistryRefused(UnfitRegistryException why, long at) implements StandingEvent {}

  /** Why there is no copy: the records are damaged, or an unopened storage is set up oddly. */
  record CopyRefused(String why) implements StandingEvent {}

  record WitnessTried(Optional<String> failure) implements StandingEvent {}

  record VoteChecked(boolean votes) implements StandingEvent {}

  /**
   * The state of the copy of the records at the moment when the standing is asked for.
   *
   * @param readsWork whether the storage has no feed, and was read without trouble when last asked
   * @param lastLeader as the copy has it
   */
  record CopySeen(
      long version,
      Duration age,
      boolean readsWork,
      Optional<MasterInfo> lastLeader,
      MasterInfo self)
      implements StandingEvent {}

  record ElectionNotReached(String why) implements StandingEvent {}

  /** An opening, a takeover or a term has ended, and the master stands by. */
  record AttemptEnded(String why) implements StandingEvent {}

  /** A call of code that is not ours has blocked, and keeps this master from serving. */
  record CallBlocked(Trouble trouble) implements StandingEvent {}

  /** The embedder has declared this master out of order. */
  record Declared(String why) implements StandingEvent {}

  /** A file was deleted, or another directory is at a path. */
  record FilesChanged(Trouble trouble) implements StandingEvent {}

  /** Another application has led the registry last. */
  record OtherApplication(String why) implements StandingEvent {}

  /** One of this master's threads has ended unexpectedly. */
  record ThreadEnded(String name) implements StandingEvent {}

  record ElectorEnded(String why, Optional<Throwable> cause) implements StandingEvent {}
}

package io.registrar.spi;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;

/**
 * [For embedders and backend authors] Membership administration for a replicated {@link Storage}
 * whose members can change at runtime. Optional: callers check whether a storage implements it.
 * Calls block, each with a timeout. Thread-safe.
 */
public interface MembershipAdmin {
  /** A member's role in consensus. */
  enum Role {
    /** The leader: the voter that currently proposes entries. */
    COORDINATOR,
    /** A voting member. */
    VOTER,
    /** A member that replicates entries but does not vote. */
    LEARNER
  }

  /** A member's health. */
  enum State {
    /** In recent contact and up to date. */
    HEALTHY,
    /** In contact, but catching up or unable to write to its disk. Do not stop another member. */
    BEHIND,
    /** No recent contact, or none since this process started. The member may be down. */
    SILENT
  }

  /**
   * A member's health as seen by this process.
   *
   * @param state the overall assessment
   * @param lastHeard the time since the last contact; empty if there was none since this process
   *     started
   * @param lag how many positions it was behind when last seen
   */
  record Health(State state, Optional<Duration> lastHeard, long lag) {}

  /**
   * A member as seen by this process.
   *
   * @param id the member id
   * @param role its role in consensus
   * @param address its peer address, if known
   * @param position its last observed log position, retained while it is down
   * @param health empty if the storage cannot determine it
   * @param master the address of its master, if known
   */
  record MemberReport(
      int id,
      Role role,
      Optional<String> address,
      OptionalLong position,
      Optional<Health> health,
      Optional<String> master) {
    /** A report with unknown health and master address. */
    public MemberReport(int id, Role role, Optional<String> address, OptionalLong position) {
      this(id, role, address, position, Optional.empty(), Optional.empty());
    }
  }

  /** The voters and learners, ordered by id. */
  List<MemberReport> members();

  /**
   * Announces a new member's address. Once the operator starts it, it catches up as a learner, and
   * votes only after promotion.
   *
   * @param address {@code host:port}
   * @return the flags that the new member and, from their next start on, all others need
   * @throws UnavailableException the id is taken, or the membership is not known here yet
   * @throws IllegalArgumentException the id or the address is malformed
   */
  String addMember(int id, String address, Duration timeout) throws StorageException;

  /**
   * Makes a learner a voter once it has caught up, and returns when the change is committed.
   *
   * @param progress receives a sentence whenever the reason for waiting changes
   * @throws UnavailableException it did not catch up in time, or no majority was reached; the
   *     message says which. The promotion may still happen if it was proposed already
   */
  void promoteMember(int id, Duration timeout, Consumer<String> progress) throws StorageException;

  /**
   * Removes a voter, and returns when the change is committed.
   *
   * @param progress as in {@link #promoteMember}
   * @throws UnavailableException too few other members are reachable, or no majority was reached;
   *     the message says which. The removal may still happen if it was proposed already
   */
  void removeMember(int id, Duration timeout, Consumer<String> progress) throws StorageException;

  /**
   * Announces a member's new or future address to all members. The member need not be running, and
   * no majority is needed.
   *
   * @param address {@code host:port}, where the others reach it
   * @return the flags that it needs at its next start
   * @throws UnavailableException there is no such member, or the membership is not known here yet
   * @throws NotSupportedException this storage cannot change addresses
   * @throws IllegalArgumentException the id or the address is malformed
   */
  default String moveMember(int id, String address, Duration timeout) throws StorageException {
    throw new NotSupportedException("the addresses of these members cannot be changed here");
  }
}

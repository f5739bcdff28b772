package io.registrar.spi;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * [For embedders and backend authors] An open registry in a storage engine.
 *
 * <p>The rules that every implementation keeps are numbered; this Javadoc cites them and {@code
 * docs/storage-contract.md} explains each. Calls block, each with a timeout; {@code acquire},
 * {@code read} and {@code close} may be called by any thread, at the same time.
 *
 * <p><b>For implementers.</b> The central structure is the <em>head</em>: a small record that holds
 * the epoch, the version and the header, and that changes only in one atomic step together with the
 * records of a batch. {@code acquire} raises the epoch in the head; {@code commit} changes the head
 * only if the epoch and the version are still the ones that its session knows. Worked example: A
 * acquires (epoch 7) and reads version 41. B acquires (epoch 8). A's commit finds 8 in the head,
 * writes nothing, and throws {@link FencedException}. B commits version 42. If B's connection is
 * cut after the commit was sent, B must neither retry it (it would find 42 instead of 41 and
 * mistake its own batch for a conflict) nor report it as failed. It first updates the head so that
 * the delayed commit can no longer succeed, then reads whether version 42 carries its batch (rule
 * 5.2).
 */
public interface Storage extends AutoCloseable {
  /** The largest value and batch. Constant while the storage is open; does not block. */
  Limits limits();

  /**
   * The target size for a batch of several operations; a single operation may still use the full
   * limits. Override this if large batches have extra requirements, such as every server being up,
   * so that commits wait for those only when necessary. Constant while the storage is open; does
   * not block.
   *
   * @return the largest batch by default
   */
  default BatchSize usualBatch() {
    return BatchSize.largest(limits());
  }

  /** The optional guarantees of this storage. Constant; does not block. */
  Set<Capability> capabilities();

  /**
   * Takes over the registry: gives a session with an epoch greater than every earlier one and than
   * the floor's (rule 3.1). Once it has returned, no commit of an earlier session takes effect,
   * whatever was in flight, however late it arrives (rule 3.2). Needs no help from the earlier
   * holder, and is not blocked by one that was stopped in the middle of a commit (rule 3.4).
   *
   * @param owner a human-readable label of 1 to 256 characters, never used as an identity
   * @param floor the position to exceed
   * @param timeout the call's time limit, more than zero; later also the longest time that the
   *     session's snapshot may make no progress
   * @throws UnavailableException no session; earlier ones may have been fenced nevertheless. A
   *     failed call may still reach the engine later, and must not then fence a session acquired
   *     after it
   * @throws DamagedException if the stored bytes were found changed or lost (rule 7.1)
   * @throws IncompatibleException if another format or setting forbids it (rules 7.2, 7.4)
   * @throws ClosedException if the storage was closed, or has failed and must be reopened
   */
  StorageSession acquire(String owner, Floor floor, Duration timeout) throws StorageException;

  /**
   * Reads a snapshot that includes every commit acknowledged before the call by any process (rule
   * 4.2). Fences no session, and ends in bounded time while others commit.
   *
   * @param timeout the call's time limit, and the longest time that the snapshot may make no
   *     progress; more than zero
   * @throws UnavailableException if it could not be read in time
   * @throws DamagedException if the stored bytes were found changed or lost (rule 7.1)
   * @throws IncompatibleException if another format or setting forbids it (rules 7.2, 7.4)
   * @throws ClosedException if the storage was closed, or has failed and must be reopened
   */
  Snapshot read(Duration timeout) throws StorageException;

  /**
   * The election among the masters that share this registry.
   *
   * @throws NotSupportedException if {@link Capability#ELECTION} is not declared
   */
  Election election() throws StorageException;

  /**
   * Follows the commits after a version: each once, in order (rule 9).
   *
   * @param afterVersion 0 or more; one beyond the storage's current version is answered by {@link
   *     ChangeEvent.StartFromSnapshot}, because it implies that the storage was rolled back
   * @throws NotSupportedException if {@link Capability#CHANGES} is not declared
   */
  ChangeFeed changes(long afterVersion) throws StorageException;

  /**
   * How to learn which records have changed, if the storage can tell. Constant; does not block.
   *
   * @return by default this storage, if it implements that interface
   * @since 2.0.0
   */
  default Optional<MergedChanges> mergedFeed() {
    return this instanceof MergedChanges own ? Optional.of(own) : Optional.empty();
  }

  /**
   * How to read the head without the records, if that is cheaper. Constant; does not block.
   *
   * @return by default this storage, if it implements that interface
   * @since 2.0.0
   */
  default Optional<HeadLookup> headLookup() {
    return this instanceof HeadLookup own ? Optional.of(own) : Optional.empty();
  }

  /**
   * How to list and change the members, if the storage has any. Constant; does not block.
   *
   * @return by default this storage, if it implements that interface
   * @since 2.0.0
   */
  default Optional<MembershipAdmin> membershipAdmin() {
    return this instanceof MembershipAdmin own ? Optional.of(own) : Optional.empty();
  }

  /**
   * The members known to run an older release, which a new format would lock out. Each is described
   * by the start of a sentence for the operator, such as {@code member 3 speaks version 1 of the
   * protocol}. Does not block; may be called by any thread.
   *
   * @return empty by default
   */
  default List<String> olderMembers() {
    return List.of();
  }

  /**
   * Upgrades the stored data to the newest format of a registry feature level, if necessary. A
   * storage with only one format does nothing. Until this call, the storage writes a format that
   * older releases can read.
   *
   * <p>The level is already durable in the header. This is called when the operator finishes an
   * upgrade, and by every leader before it starts leading, to complete an interrupted one. Each
   * step must be atomic or idempotent, even if two processes run it concurrently. Open sessions
   * remain usable. May be called by any thread.
   *
   * @param level 1 or more
   * @param timeout the call's time limit, more than zero
   * @throws StorageException if the upgrade is not possible now; the registry continues in its
   *     current format, and the message tells the operator what to do
   */
  default void upgrade(int level, Duration timeout) throws StorageException {}

  /**
   * Engine metrics by name, such as {@code timeline}. Names match {@code [a-z][a-z0-9_]*} and are
   * fixed while the storage is open. Reads from memory, does not block, and also works after {@link
   * #close()}. May be called by any thread.
   *
   * @return empty by default
   */
  default Map<String, Long> gauges() {
    return Map.of();
  }

  /**
   * The expiry times of the certificates that this storage presents, keyed by the option that names
   * the file, such as {@code log_tls_cert}. Does not block; may be called by any thread.
   *
   * @return empty by default
   */
  default Map<String, Instant> certificates() {
    return Map.of();
  }

  /**
   * What an operator should change in the engine, although the storage works: for example, a
   * setting under which a failover could lose commits. Each names the place, the cause and the
   * remedy, and holds no secret. {@code registrar status} shows them. Reads from memory and does
   * not block; may be called by any thread.
   *
   * @return empty by default
   */
  default List<String> warnings() {
    return List.of();
  }

  /**
   * A file that this storage uses, and that somebody has deleted. Writes to such a file still
   * succeed, but are gone at the next start. While the result is present, the master is out of
   * order and its log names the file. So never report a file that the engine has removed itself, or
   * has not created yet. A program finds the file in the explanation of its elector's health.
   *
   * <p>The result may also be a file or directory that exists, but has taken the place of the one
   * that this storage opened, as after a mount. An elector then does not lead this storage anew,
   * does not open it again, and does not end by itself, until the result is empty again.
   *
   * <p>A master asks about once a second, on any thread, and possibly during another call or after
   * {@link #close()}. The method may block on the disk, but must not hold up commits meanwhile. It
   * does not throw; if it does, the master warns and asks again. An {@link
   * UnsupportedOperationException} counts as an empty result.
   *
   * @return empty by default
   * @since 1.7.0
   */
  default Optional<Path> deletedFile() {
    return Optional.empty();
  }

  /**
   * Why even the smallest commit would be refused now, as on a full disk, although the session goes
   * on. While the result is present, the master is out of order. It must become empty again without
   * a commit. The text has no full stop. Called as {@link #deletedFile} is.
   *
   * @return empty by default
   * @since 2.0.0
   */
  default Optional<String> whyUnwritable() {
    return Optional.empty();
  }

  /**
   * High-water marks: a few numbers to persist outside the engine, so that the storage can detect a
   * stale copy of the engine replacing the one last used. Names follow the rules of {@link
   * #gauges}. The leading registrar saves them with the version in the witness file. Reads from
   * memory, does not block, and also works after {@link #close()}. May be called by any thread.
   *
   * @return empty by default
   */
  default Map<String, Long> toRemember() {
    return Map.of();
  }

  /**
   * Restores the high-water marks that {@link #toRemember} returned in an earlier run on this
   * machine, possibly of another release. Called before the registry is recovered or read, possibly
   * several times. Does not block. If the storage then detects a stale copy of the engine, its
   * calls fail with {@link UnavailableException} until it reaches the current one.
   */
  default void recall(Map<String, Long> remembered) {}

  /**
   * Reads the clock of another machine in this storage: an engine server or another member, but not
   * a client. If there are several, returns the earliest time. The leader checks its own clock
   * against this before it expires anything by age. Blocks. May be called by any thread.
   *
   * @param timeout the call's time limit, more than zero
   * @return empty if no other machine's clock is available; processes on this machine do not count
   * @throws StorageException if the clock cannot be read now; timers wait for the first answer
   */
  default Optional<Instant> clockElsewhere(Duration timeout) throws StorageException {
    return Optional.empty();
  }

  /**
   * Waits for any commit in flight, closes open snapshots and sessions cleanly, and releases every
   * thread, file, lock and connection. Idempotent. Calls after it fail with {@link ClosedException}
   * (rule 6.1).
   *
   * <p>Waits for at most 10 seconds: if a call into the engine hangs longer, its resources stay
   * allocated until it returns, and the storage logs this.
   */
  @Override
  void close();
}

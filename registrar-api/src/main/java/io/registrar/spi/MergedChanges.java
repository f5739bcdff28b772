package io.registrar.spi;

/**
 * [For backend authors] Optionally implemented by a {@link Storage} that cannot replay each commit
 * ({@link Capability#CHANGES}), but can tell which records have changed since a version. Standbys
 * then keep a current copy at the cost of the changes, and take over with it.
 */
public interface MergedChanges {
  /**
   * Follows the registry after a version (rules 9.3 to 9.5). Does not block.
   *
   * <p>Each {@link ChangeEvent.Committed} leads from the version before it to a later durable one,
   * and may stand for several commits. Its batch has that version's header, and every record that
   * has changed in between, as of that version. It may also name records that have not changed, and
   * may exceed the storage's limits. Its epoch is the one that a {@link Snapshot} would have.
   *
   * <p>If the storage cannot tell what has changed, or is now at an earlier version, the answer is
   * {@link ChangeEvent.StartFromSnapshot}. While nothing changes, waiting costs the engine little.
   *
   * @param afterVersion 0 or more
   * @throws ClosedException if the storage was closed
   */
  ChangeFeed mergedChanges(long afterVersion) throws StorageException;
}

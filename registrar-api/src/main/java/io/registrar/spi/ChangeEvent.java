package io.registrar.spi;

/** [For backend authors] An event from a {@link ChangeFeed}. */
public sealed interface ChangeEvent {
  /**
   * The next durable commit after the last one that the feed returned (rule 9.1).
   *
   * @param version the resulting version
   * @param epoch the epoch of the committing session
   * @param batch the changes; shared by all feeds, so its arrays must not be modified
   */
  record Committed(long version, long epoch, Batch batch) implements ChangeEvent {}

  /** Nothing was committed before the timeout. */
  record Quiet() implements ChangeEvent {}

  /**
   * The commits after the requested version are no longer retained, so start from a snapshot (rule
   * 9.2). Every later call returns the same event.
   *
   * @param oldestVersion the oldest version after which a feed could start now
   */
  record StartFromSnapshot(long oldestVersion) implements ChangeEvent {}
}

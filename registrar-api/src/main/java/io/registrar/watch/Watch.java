package io.registrar.watch;

import io.registrar.record.Registry;
import io.registrar.spi.RecordKey;
import java.util.List;
import java.util.Optional;

/**
 * [For embedders] A listener's subscription to records, from {@code LeaderElector.watch} or {@code
 * Registrar.watch}.
 *
 * <pre>{@code
 * Watch watch = elector.watch(Shard.TYPE, update -> {
 *   for (Watch.Change<Shard> change : update.changes()) {
 *     change.after().ifPresentOrElse(this::route, () -> unroute(change.id()));
 *   }
 * });
 * }</pre>
 *
 * <p>The first update has every record as new, and comes even if there is none. Each later one has
 * the difference from the update before it, so applying them in order gives the latest state. An
 * update shows only what is durable, and never a part of a commit.
 *
 * <p>The listener runs on a thread of its own, and may block: commits go on, nothing queues up, and
 * its next update has the changes merged. A value that came and went meanwhile is not seen. If it
 * throws, that is logged, and after a second it gets the same records again with their latest
 * values, and any newer changes. A record that has changed back then has equal values.
 *
 * <p>The elector also returns this type as a plain handle, from {@code holdLead}, {@code observe}
 * and {@code outOfOrder}. Closing it releases the hold, removes the observer or withdraws the
 * reported problem. The {@link #trouble} of such a handle is always empty.
 */
public interface Watch extends AutoCloseable {
  /**
   * Stops the updates, except one that is under way, or releases whatever else this handle stands
   * for. Does not block. Idempotent.
   */
  @Override
  void close();

  /**
   * Why the listener gets no changes now, although there may be some; empty while it is served. The
   * storage may be out of reach, a record of any type unreadable, the listener failing, or the
   * master behind the position to resume at. The listener is not told when the watch has ended, but
   * this says so. Does not block.
   */
  default Optional<String> trouble() {
    return Optional.empty();
  }

  /**
   * What has changed since the listener's last update.
   *
   * @param registry the state after the changes, with the records of all types
   * @param changes in the order of their keys; values are decoded when they are read
   * @param wentBack whether the storage was rolled back, so that these changes undo commits and the
   *     version may be lower than before. A master with a witness refuses such a storage until the
   *     loss is accepted. Without one, a rollback shows only until new commits have passed the lost
   *     version.
   * @param <V> the type of the values
   */
  record Update<V>(Registry registry, List<Change<V>> changes, boolean wentBack) {
    /** The version of the last commit that this update includes. */
    public long version() {
      return registry.version();
    }
  }

  /**
   * An update of {@code LeaderElector.watchAfter}, with what a client needs in order to resume.
   * While only other types change, one without changes comes every five seconds, so that the
   * client's position stays recent. While nothing changes, none comes.
   *
   * @param update the changes. In a watch's first event, each has an empty {@code before}, and some
   *     may repeat what the client has
   * @param position where to resume once the client has applied the whole update
   * @param reset whether the update has all records, and replaces those that the client has
   * @param <V> the type of the values
   * @since 1.2.0
   */
  record Event<V>(Update<V> update, String position, boolean reset) {}

  /**
   * One record that was added, changed or removed.
   *
   * @param key the record's kind and id
   * @param before its value in the listener's last update; empty if it was added
   * @param after its value now; empty if it was removed
   * @param <V> the type of the values
   */
  record Change<V>(RecordKey key, Optional<V> before, Optional<V> after) {
    /** The record's id. */
    public String id() {
      return key.id();
    }
  }
}

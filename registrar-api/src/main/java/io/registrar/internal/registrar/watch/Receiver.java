package io.registrar.internal.registrar.watch;

import io.registrar.internal.registrar.watch.LatestRegistry.State;
import io.registrar.spi.RecordKey;
import io.registrar.watch.Watch.Update;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;

/** What a {@link WatchLoop} delivers to. Only the loop's thread calls it. */
public interface Receiver<V> {
  /** Whether to ask {@link #beginsAt} now. If not, the loop soon asks again. Must not block. */
  default boolean mayBeginAt(State first) {
    return true;
  }

  /** Decides whether the first update shows this state. May block briefly. */
  default boolean beginsAt(State first) throws InterruptedException {
    return true;
  }

  /** The keys that the first update must cover, as just decided; empty for all records. */
  default Optional<List<RecordKey>> missed() {
    return Optional.empty();
  }

  /**
   * @param news whether it is the first update, has a change, or has gone back
   */
  void receive(State now, Update<V> update, boolean news);

  /** Tells a listener of all records, and then of each change. */
  static <V> Receiver<V> of(Consumer<Update<V>> listener) {
    Objects.requireNonNull(listener, "listener");
    return (now, update, news) -> {
      if (news) {
        listener.accept(update);
      }
    };
  }
}

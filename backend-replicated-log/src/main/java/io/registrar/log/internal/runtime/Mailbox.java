package io.registrar.log.internal.runtime;

import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * The work queue of the replica's thread: many producers, one consumer.
 *
 * <p>Frames from peers are bounded in bytes; the excess is dropped, and the protocol retries. Local
 * requests are bounded by their callers, each of which waits for a result.
 */
final class Mailbox {
  /** A task for the replica's thread. */
  @FunctionalInterface
  interface Step {
    void take() throws IOException;
  }

  private record Item(Step step, int bytes) {}

  private static final long MAX_BYTES = 64L << 20;

  /** Overhead counted per item, so that empty frames are bounded too. */
  private static final int ITEM_BYTES = 256;

  private final ConcurrentLinkedQueue<Item> items = new ConcurrentLinkedQueue<>();
  private final AtomicLong frameBytes = new AtomicLong();
  private final AtomicLong dropped = new AtomicLong();
  private volatile @Nullable Thread sleeper;

  /** Queues a local task, which is never dropped. */
  void put(Step step) {
    items.add(new Item(step, 0));
    wake();
  }

  /** Ends the consumer's current or next wait. */
  void nudge() {
    put(() -> {});
  }

  /** Queues the task for a peer's frame of this size, or drops it if the queue is full. */
  void offer(Step step, int size) {
    int weight = size + ITEM_BYTES;
    if (frameBytes.addAndGet(weight) > MAX_BYTES) {
      frameBytes.addAndGet(-weight);
      dropped.incrementAndGet();
      return;
    }
    items.add(new Item(step, weight));
    wake();
  }

  /** The number of peer frames dropped because the queue was full. */
  long dropped() {
    return dropped.get();
  }

  Optional<Step> poll() {
    Item item = items.poll();
    if (item == null) {
      return Optional.empty();
    }
    frameBytes.addAndGet(-item.bytes());
    return Optional.of(item.step());
  }

  /** Waits at most {@code nanos} for an item; may return early. */
  void await(long nanos) {
    sleeper = Thread.currentThread();
    try {
      // Recheck after publishing this thread: any later producer will unpark it.
      if (items.isEmpty() && nanos > 0) {
        LockSupport.parkNanos(this, nanos);
      }
    } finally {
      sleeper = null;
    }
  }

  private void wake() {
    Thread asleep = sleeper;
    if (asleep != null) {
      LockSupport.unpark(asleep);
    }
  }
}

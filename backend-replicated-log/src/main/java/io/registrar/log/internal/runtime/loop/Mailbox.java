package io.registrar.log.internal.runtime.loop;

import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * The work queue of the {@link ReplicaThreads}. A new item wakes one of the two only if neither is
 * about to look for it.
 *
 * <p>Frames from peers are bounded in bytes; the excess is dropped, and the protocol retries. Local
 * requests are bounded by their callers, each of which waits for a result.
 */
final class Mailbox {
  /** A task for the thread whose turn it is. */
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
  private final AtomicReferenceArray<@Nullable Thread> sleepers =
      new AtomicReferenceArray<>(ReplicaThreads.COUNT);
  private final AtomicInteger attending = new AtomicInteger(ReplicaThreads.COUNT);
  private volatile boolean closed;
  private volatile boolean ended;

  /** Queues a local task, which is dropped only after {@link #end}. */
  void put(Step step) {
    add(new Item(step, 0));
  }

  private void add(Item item) {
    items.add(item);
    if (ended) { // checked afterwards: either this sees the end, or the end sees the item
      items.clear();
    }
    wake();
  }

  /** Closes it, and drops every current and later item, because nobody takes them any more. */
  void end() {
    ended = true;
    items.clear();
    close();
  }

  /** Ends every current and later wait. */
  void close() {
    closed = true;
    for (int i = 0; i < sleepers.length(); i++) {
      LockSupport.unpark(sleepers.get(i));
    }
  }

  boolean isClosed() {
    return closed;
  }

  /** Queues the task for a peer's frame of this size, or drops it if the queue is full. */
  void offer(Step step, int size) {
    int weight = size + ITEM_BYTES;
    if (frameBytes.addAndGet(weight) > MAX_BYTES) {
      frameBytes.addAndGet(-weight);
      dropped.incrementAndGet();
      return;
    }
    add(new Item(step, weight));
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

  /** Lets the consumer with this number wait at most {@code nanos}; it may return early. */
  void await(int consumer, long nanos) {
    sleepers.set(consumer, Thread.currentThread());
    attending.decrementAndGet();
    try {
      // Recheck after publishing this thread: any later producer will wake a sleeper.
      if (items.isEmpty() && !closed && nanos > 0) {
        LockSupport.parkNanos(this, nanos);
      }
    } finally {
      attending.incrementAndGet();
      sleepers.set(consumer, null);
    }
  }

  /** Leaves the items to the other consumer while this one runs a task that may block. */
  void leaveFor(Runnable task) {
    attending.decrementAndGet();
    try {
      if (!items.isEmpty()) {
        wake();
      }
      task.run();
    } finally {
      attending.incrementAndGet();
    }
  }

  private void wake() {
    for (int i = 0; i < sleepers.length() && attending.get() == 0; i++) {
      Thread asleep = sleepers.get(i);
      if (asleep != null) {
        LockSupport.unpark(asleep);
        return;
      }
    }
  }
}

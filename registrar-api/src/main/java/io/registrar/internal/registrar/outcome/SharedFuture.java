package io.registrar.internal.registrar.outcome;

import java.lang.ref.WeakReference;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Gives each caller a copy of a long-lived future, and forgets the copies that were only polled.
 * {@link CompletableFuture#copy} keeps every one until the source completes. Thread-safe.
 *
 * <p>A copy is held strongly at first, and for good once a stage depends on it. Otherwise a sweep
 * leaves it to its caller: it still completes if the caller has kept it. A copy cannot notice the
 * static {@code allOf} and {@code anyOf}, so a sweep counts its dependents, and spares the newest
 * copies that nobody has looked at, which may be on their way there.
 */
public final class SharedFuture<T> {
  private static final int SWEEP_EVERY = 256;
  private static final int UNSEEN_SPARED = 256;

  private final CompletableFuture<T> source;
  private final Runnable beforeWait = this::beforeWait;

  // Guarded by this. The copies of one sweep share a weak reference, so that what remains of them
  // until the next sweep is negligible. Each keeps its group alive.
  private final Deque<Copy> held = new ArrayDeque<>();
  private final List<WeakReference<List<Copy>>> released = new ArrayList<>();
  private int sweepAt = SWEEP_EVERY;
  private volatile @Nullable T value;

  /**
   * @param source completes neither exceptionally nor with null
   */
  public SharedFuture(CompletableFuture<T> source) {
    this.source = source;
    source.thenAccept(this::completed);
  }

  /** A future that its caller may complete or cancel without disturbing others. */
  public synchronized CompletableFuture<T> copy() {
    if (source.isDone()) {
      return source.copy();
    }
    if (held.size() >= sweepAt) {
      sweep();
    }
    Copy copy = new Copy();
    held.add(copy);
    return copy;
  }

  /**
   * Completes the remaining copies, if the source has completed. A second thread may thereby get
   * past a callback that blocks the first.
   */
  public void deliver() {
    T result = value;
    if (result != null) {
      for (Copy next = takeNewest(); next != null; next = takeNewest()) {
        next.complete(result);
      }
    }
  }

  private void completed(T result) {
    value = result;
    deliver();
  }

  private void beforeWait() {
    if (source instanceof OutcomeFuture<T> outcome) {
      outcome.beforeWaitForStage();
    }
    deliver(); // the waiting thread may be the one that delivers
  }

  private synchronized @Nullable Copy takeNewest() {
    while (held.isEmpty() && !released.isEmpty()) {
      List<Copy> group = released.remove(released.size() - 1).get();
      if (group != null) {
        held.addAll(group);
      }
    }
    return held.pollLast();
  }

  private void sweep() {
    List<Copy> group = new ArrayList<>();
    int unseen = 0;
    for (Iterator<Copy> newestFirst = held.descendingIterator(); newestFirst.hasNext(); ) {
      Copy copy = newestFirst.next();
      if (copy.isComplete()) {
        newestFirst.remove();
      } else if (!copy.isNeeded() && (copy.seen || ++unseen > UNSEEN_SPARED)) {
        group.add(copy);
        copy.group = group;
        newestFirst.remove();
      }
    }
    released.removeIf(earlier -> earlier.refersTo(null));
    released.add(new WeakReference<>(group));
    sweepAt = held.size() + Math.max(SWEEP_EVERY, held.size() / 2);
  }

  /** Treats a copy as new, since a stage is about to depend on it. */
  private synchronized void hold(Copy copy) {
    copy.seen = false;
    if (copy.group != null) {
      copy.group = null;
      held.add(copy);
    }
  }

  private final class Copy extends OutcomeStage<T> {
    private volatile boolean seen;
    private volatile boolean kept;
    private @Nullable List<Copy> group; // guarded by the SharedFuture

    Copy() {
      super(beforeWait);
    }

    boolean isComplete() {
      return super.isDone();
    }

    boolean isNeeded() {
      return kept || getNumberOfDependents() > 0;
    }

    @Override
    public boolean isDone() {
      seen = true;
      return super.isDone();
    }

    @Override
    public T getNow(T absent) {
      seen = true;
      return super.getNow(absent);
    }

    /** Every method that adds a stage to this future calls this first. */
    @Override
    public <U> CompletableFuture<U> newIncompleteFuture() {
      kept = true;
      hold(this);
      return super.newIncompleteFuture();
    }

    /** Another future's method calls this, if its stage depends on this one too. */
    @Override
    public CompletableFuture<T> toCompletableFuture() {
      hold(this);
      return this;
    }
  }
}

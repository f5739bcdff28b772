package io.registrar.simulation.kernel;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The product's monitors. Each exists only while it is held or waited for, so there are few. */
final class Monitors {
  private final List<Monitor> all = new ArrayList<>();

  Monitor of(Object lock) {
    for (int i = all.size() - 1; i >= 0; i--) {
      if (all.get(i).lock == lock) {
        return all.get(i);
      }
    }
    Monitor monitor = new Monitor(lock);
    all.add(monitor);
    return monitor;
  }

  boolean isHeld(Object lock, Fiber by) {
    return all.stream().anyMatch(it -> it.lock == lock && it.owner == by);
  }

  /** A static monitor is shared here, and must not stay with a process that was killed. */
  void releaseAll(VirtualProcess killed) {
    for (Monitor monitor : List.copyOf(all)) {
      monitor.entering.removeIf(it -> it.process == killed);
      monitor.waiting.removeIf(it -> it.process == killed);
      Fiber owner = monitor.owner;
      if (owner != null && owner.process == killed) {
        monitor.exit(owner, monitor.depth);
      }
    }
    all.removeIf(Monitor::isUnused);
  }

  final class Monitor {
    private final Object lock;
    private final List<Fiber> entering = new ArrayList<>(0);
    private final List<Fiber> waiting = new ArrayList<>(0);
    private @Nullable Fiber owner;
    private int depth;

    private Monitor(Object lock) {
      this.lock = lock;
    }

    void enter(Fiber me, int times) {
      while (owner != null && owner != me) {
        entering.add(me);
        me.block(Long.MAX_VALUE);
        entering.remove(me);
      }
      owner = me;
      depth += times;
    }

    void exit(Fiber me, int times) {
      if (owner != me) {
        throw new IllegalMonitorStateException();
      }
      depth -= times;
      if (depth == 0) {
        owner = null;
        entering.forEach(Fiber::wake);
        if (isUnused()) {
          all.remove(all.lastIndexOf(this));
        }
      }
    }

    void await(Fiber me, long nanos) throws InterruptedException {
      int times = depth;
      waiting.add(me);
      exit(me, times);
      try {
        me.await(() -> !waiting.contains(me), nanos);
      } finally {
        waiting.remove(me);
        of(lock).enter(me, times); // this one may be gone by now
      }
    }

    void signal(int most) {
      for (int left = Math.min(most, waiting.size()); left > 0; left--) {
        waiting.remove(0).wake();
      }
    }

    private boolean isUnused() {
      return owner == null && entering.isEmpty() && waiting.isEmpty();
    }
  }
}

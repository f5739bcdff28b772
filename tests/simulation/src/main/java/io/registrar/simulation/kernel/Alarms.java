package io.registrar.simulation.kernel;

import java.util.Arrays;

/** A heap of what is to happen later. Most waits end early, so an alarm can be taken out. */
final class Alarms {
  /** May be set again once it has rung or been cancelled. */
  static final class Alarm {
    final Runnable action;
    long at;
    private long order;
    private int place = -1;

    Alarm(Runnable action) {
      this.action = action;
    }

    private boolean isBefore(Alarm other) {
      return at != other.at ? at < other.at : order < other.order;
    }
  }

  private Alarm[] heap = new Alarm[256];
  private int size;
  private long set;

  /** {@link Long#MAX_VALUE} if there is none. */
  long nextAt() {
    return size == 0 ? Long.MAX_VALUE : heap[0].at;
  }

  Alarm takeNext() {
    Alarm next = heap[0];
    cancel(next);
    return next;
  }

  void set(Alarm alarm, long at) {
    alarm.at = at;
    alarm.order = set++;
    heap = size == heap.length ? Arrays.copyOf(heap, 2 * size) : heap;
    settle(alarm, size++);
  }

  void cancel(Alarm alarm) {
    int place = alarm.place;
    alarm.place = -1;
    if (place >= 0 && place < --size) {
      settle(heap[size], place);
    }
  }

  private void settle(Alarm alarm, int from) {
    int place = from;
    for (; place > 0 && alarm.isBefore(heap[(place - 1) / 2]); place = (place - 1) / 2) {
      put(heap[(place - 1) / 2], place);
    }
    for (int child = 2 * place + 1; child < size; place = child, child = 2 * place + 1) {
      child += child + 1 < size && heap[child + 1].isBefore(heap[child]) ? 1 : 0;
      if (!heap[child].isBefore(alarm)) {
        break;
      }
      put(heap[child], place);
    }
    put(alarm, place);
  }

  private void put(Alarm alarm, int place) {
    heap[place] = alarm;
    alarm.place = place;
  }
}

package io.registrar.internal.registrar.expiry;

import java.util.List;
import java.util.Random;
import java.util.function.LongConsumer;

/** The times within a term in which its leader can take no writes. */
record SimulatedStalls(
    Random random,
    Timeline time,
    SimulatedWriter writer,
    long line,
    LongConsumer endsIn,
    LeasePromise promise) {
  private enum Kind {
    PAUSE,
    BLOCKED_OPERATION,
    OUTAGE,
    FULL_QUEUE
  }

  /** Stalls of any length, which may overlap, and outages that come and go. */
  void anyAtAll() {
    time.repeat(
        () -> random.nextLong(25_000),
        () -> {
          if (random.nextInt(4) == 0) {
            flap(random.nextInt(60));
          } else {
            stall(random.nextLong(1, random.nextBoolean() ? 5 * line : 30_000));
          }
        });
  }

  /** Stalls that stay below the line, more often than once in each grace. */
  void hiccups() {
    time.after(
        random.nextLong(5 * line / 2, 3 * line),
        () -> {
          Kind kind = pick();
          boolean waits = kind == Kind.PAUSE || kind == Kind.BLOCKED_OPERATION;
          stall(kind, random.nextLong(1, waits ? line - 300 : line / 8));
          hiccups();
        });
  }

  void bursts() {
    time.repeat(
        () -> random.nextLong(20_000, 30_000),
        () -> {
          for (int i = random.nextInt(300); i > 0; i--) {
            writer.submitIfRoom(writer.taking(50));
          }
        });
  }

  void longQueue() {
    queue(line + 500, 100, Integer.MAX_VALUE);
  }

  /** A queue that is in turn empty, near a quarter of the line, near the line, and far above it. */
  void changingQueue() {
    long near = Seeds.pick(random, List.of(0L, line / 4, line / 2, line, 3 * line));
    long lasting = random.nextLong(1_000, random.nextBoolean() ? 8_000 : 60_000);
    queue(near * random.nextLong(60, 141) / 100, random.nextLong(30, 130), lasting);
    time.after(lasting, this::changingQueue);
  }

  /** Callers keep so much work in the queue. */
  void queue(long millis, long eachMillis, long lastingMillis) {
    for (long queued = 0; queued < millis; queued += eachMillis) {
      keepCalling(eachMillis, time.now() + lastingMillis);
    }
  }

  private void keepCalling(long millis, long until) {
    if (time.now() < until) {
      writer
          .submitAndWait(writer.taking(millis))
          .whenComplete(
              (outcome, failure) ->
                  time.after(failure == null ? 0 : 500, () -> keepCalling(millis, until)));
    }
  }

  void outage(long millis) {
    stall(Kind.OUTAGE, millis);
  }

  private void flap(int times) {
    if (times > 0) {
      long millis = random.nextLong(1, line);
      stall(Kind.OUTAGE, millis);
      time.after(millis + random.nextLong(1, 100), () -> flap(times - 1));
    }
  }

  private void stall(long millis) {
    stall(pick(), millis);
  }

  private void stall(Kind kind, long millis) {
    endsIn.accept(millis);
    if (kind == Kind.PAUSE || kind == Kind.BLOCKED_OPERATION) {
      promise.writesWait(millis);
    }
    switch (kind) {
      case PAUSE -> time.freeze(millis);
      case BLOCKED_OPERATION -> writer.block(millis);
      case OUTAGE -> writer.failFor(millis);
      case FULL_QUEUE -> writer.refuseFor(millis);
    }
  }

  private Kind pick() {
    return Kind.values()[random.nextInt(Kind.values().length)];
  }
}

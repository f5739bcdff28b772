package io.registrar.internal;

import java.time.Duration;
import java.util.Set;

/** One running call of code that is not ours. {@link ForeignCalls} makes and checks them. */
public final class ForeignCall implements AutoCloseable {
  /** Whose code it is. */
  public enum Place {
    OPERATION("an operation"),
    CALLBACK("a callback on an outcome"),
    OBSERVER("a RegistrarObserver"),
    CODEC("the decoding of a record"),
    STAMP("the stamp function or codec of an expiring type"),
    ON_EXPIRY("an operation on expiry"),
    LEADER_LISTENER("the LeaderListener"),
    FAILOVER_LISTENER("the FailoverListener"),
    WATCH_LISTENER("a watch's listener"),
    STORAGE("the storage"),
    ELECTION("the election");

    private final String words;

    Place(String words) {
      this.words = words;
    }

    @Override
    public String toString() {
      return words;
    }
  }

  private final Set<ForeignCall> running;
  final Place place;
  final Thread thread;
  final long period;
  final long allowedSeconds;

  // Counted in checks, so that a pause of the whole process does not count. The first check may
  // come at once, and so counts for nothing.
  volatile long seconds = -1;
  volatile boolean blocked;
  long loggedAt;

  ForeignCall(Set<ForeignCall> running, Place place, Thread thread, long period, Duration allowed) {
    this.running = running;
    this.place = place;
    this.thread = thread;
    this.period = period;
    this.allowedSeconds = allowed.toSeconds();
  }

  public Place place() {
    return place;
  }

  public boolean hasLasted(Duration time) {
    return Duration.ofSeconds(seconds).compareTo(time) >= 0;
  }

  /** What is wrong, if it is blocked. The words stay the same while it is. */
  public String describe() {
    return "a call of " + place + " has not returned on the thread " + thread.getName();
  }

  /** A throwable whose stack is that of a thread which is stuck. */
  public static Throwable where(Thread stuck, long seconds) {
    Throwable where =
        new Throwable(
            "the thread " + stuck.getName() + " has been here for about " + seconds + " seconds");
    where.setStackTrace(stuck.getStackTrace());
    return where;
  }

  @Override
  public void close() {
    running.remove(this);
  }
}

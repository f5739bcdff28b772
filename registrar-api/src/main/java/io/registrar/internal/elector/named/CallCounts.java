package io.registrar.internal.elector.named;

import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicLongArray;

/** What has become of the calls that this instance has made. Thread-safe. */
public final class CallCounts {
  private final AtomicLongArray ended = new AtomicLongArray(End.values().length);
  final AtomicLong settles = new AtomicLong();

  /** The names are labels of a metric. */
  public enum End {
    APPLIED,
    UNCHANGED,
    REFUSED,
    /** With an exception that says that nothing was changed. */
    FAILED,
    UNKNOWN
  }

  CallCounts() {}

  @SuppressWarnings("EnumOrdinal") // only an index in memory
  void add(End end) {
    ended.incrementAndGet(end.ordinal());
  }

  @SuppressWarnings("EnumOrdinal")
  public long ended(End end) {
    return ended.get(end.ordinal());
  }

  /** The runs whose answer was lost. */
  public long settles() {
    return settles.get();
  }
}

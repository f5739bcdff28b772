package io.registrar.admin.internal.call;

import java.time.Duration;
import java.util.Optional;

/** Tells a standby that cannot call the leader from one that waits out a failover or a start. */
final class CallWarning {
  /** A dead leader is still named until its lease has run out. */
  static final Duration PATIENCE = Duration.ofSeconds(30);

  private Optional<String> failing = Optional.empty();
  private long sinceNanos;
  private volatile String shown = "";

  /** For any thread. The other methods are the probe's. */
  Optional<String> text() {
    return Optional.of(shown)
        .filter(why -> !why.isEmpty())
        .map(why -> "this master cannot call the leader: " + why);
  }

  /** The leader's port has answered, so waiting would not help. */
  void refused(String why) {
    failing = Optional.empty();
    shown = why;
  }

  /**
   * @param why empty if nothing is wrong
   */
  void probed(String leader, String why, long nanos) {
    if (why.isEmpty() || !failing.equals(Optional.of(leader))) {
      sinceNanos = nanos;
    }
    failing = why.isEmpty() ? Optional.empty() : Optional.of(leader);
    shown = nanos - sinceNanos >= PATIENCE.toNanos() ? why : "";
  }
}

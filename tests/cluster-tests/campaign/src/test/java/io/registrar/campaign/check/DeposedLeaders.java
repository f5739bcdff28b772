package io.registrar.campaign.check;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * A master must soon stop believing that it leads once another does. The proof of that is a write
 * which was sent after this master's term began, and which another acknowledged. The order in which
 * terms begin proves nothing, because a master may be paused between its election and its term.
 * Times are in microseconds. Thread-safe.
 *
 * <p>Both the master's listener and its health must say so within its lease, the elector's patience
 * of 5 s and a margin of 3 s. That makes 9 s on a log of three and 18 s elsewhere, not counting the
 * time for which its process stood still. This holds during all faults.
 */
public final class DeposedLeaders {
  /** The elector's default. */
  private static final Duration PATIENCE = Duration.ofSeconds(5);

  private static final Duration MARGIN = Duration.ofSeconds(3);

  private final long limit;
  private final Consumer<Violation> violations;
  private final Map<String, Term> terms = new HashMap<>();
  private long longest;

  private static final class Term {
    final long began;
    long deposed = Long.MAX_VALUE;
    String successor = "";
    long outlived;

    Term(long began) {
      this.began = began;
    }
  }

  public DeposedLeaders(Duration lease, Consumer<Violation> violations) {
    limit = TimeUnit.MICROSECONDS.convert(lease.plus(PATIENCE).plus(MARGIN));
    this.violations = violations;
  }

  public synchronized void begins(String master, long at) {
    terms.put(master, new Term(at));
  }

  public synchronized void ends(String master) {
    terms.remove(master);
  }

  public synchronized void acknowledged(String master, long sent, long at) {
    terms.forEach(
        (other, term) -> {
          if (!other.equals(master) && term.began < sent && at < term.deposed) {
            term.deposed = at;
            term.successor = master;
          }
        });
  }

  /** The master's process has run for this long, up to this time. */
  public synchronized void ran(String master, long length, long until) {
    Term term = terms.get(master);
    if (term == null || until - length < term.deposed) {
      return;
    }
    term.outlived += length;
    longest = Math.max(longest, term.outlived);
    if (term.outlived > limit) {
      terms.remove(master);
      violations.accept(
          new Violation(
              master + " still believes that it leads, although " + term.successor + " does",
              term.successor + " acknowledged a write at " + term.deposed / 1000 + " ms",
              master + " has run for more than " + limit / 1000 + " ms since"));
    }
  }

  public synchronized String summary() {
    return "a deposed master led on for " + longest / 1000 + " of " + limit / 1000 + " ms at most";
  }
}

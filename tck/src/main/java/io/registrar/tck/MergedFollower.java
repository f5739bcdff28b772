package io.registrar.tck;

import io.registrar.spi.ChangeEvent;
import io.registrar.spi.ChangeFeed;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageException;
import io.registrar.tck.fault.Deadline;
import io.registrar.tck.fault.internal.TooLate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Assertions;

/** Collects the steps of a feed of either kind, and compares them with what was committed. */
final class MergedFollower implements AutoCloseable {
  final ChangeFeed feed;
  final List<ChangeEvent.Committed> steps = new ArrayList<>();
  private final long start;
  private final FeedKind kind;
  private long at;

  MergedFollower(FeedKind kind, ChangeFeed feed, long start) {
    this.kind = kind;
    this.feed = feed;
    this.start = start;
    this.at = start;
  }

  static MergedFollower of(FeedKind kind, Storage own, long start) throws StorageException {
    return new MergedFollower(kind, kind.open(own, start), start);
  }

  /** Follows up to a version; false if the feed answers {@code StartFromSnapshot} instead. */
  boolean reaches(long version) throws StorageException {
    Deadline end = Deadline.after(ConnectionRules.WORKS);
    // A call that runs out of time must not lose the step that it was fetching.
    for (Duration wait = Duration.ofMillis(1); at < version; wait = Duration.ofSeconds(1)) {
      TooLate.unless(!end.hasPassed(), () -> "the feed does not get beyond version " + at);
      ChangeEvent event = FeedReplay.poll(feed, wait);
      if (event instanceof ChangeEvent.StartFromSnapshot) {
        return false;
      } else if (event instanceof ChangeEvent.Committed step) {
        Assertions.assertTrue(step.version() > at, "a step from " + at + " to " + step.version());
        steps.add(step);
        end = Deadline.after(ConnectionRules.WORKS);
        at = step.version();
      }
    }
    return true;
  }

  /** Takes the next step if one comes in this time; none has to. */
  void listen(Duration time) throws StorageException {
    Deadline end = Deadline.after(time);
    ChangeEvent event = new ChangeEvent.Quiet();
    while (event instanceof ChangeEvent.Quiet && !end.hasPassed()) {
      event = FeedReplay.poll(feed, Duration.ofSeconds(1));
    }
    if (event instanceof ChangeEvent.Committed step) {
      steps.add(step);
      at = step.version();
    }
  }

  /** Fails unless the feed arrives at the latest version, by correct steps. */
  void mustKeepUp(FeedReplay replay, String who) throws StorageException {
    Assertions.assertTrue(reaches(replay.version()), () -> who + " gave up at version " + at);
    mustBeRight(replay, who);
  }

  /** Fails unless each step so far is correct. */
  void mustBeRight(FeedReplay replay, String who) {
    replay.mustMatch(start, steps, who, kind == FeedKind.MERGED);
  }

  @Override
  public void close() {
    feed.close();
  }
}

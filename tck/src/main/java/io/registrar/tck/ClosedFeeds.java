package io.registrar.tck;

import io.registrar.spi.Capability;
import io.registrar.spi.ChangeEvent;
import io.registrar.spi.ChangeFeed;
import io.registrar.spi.ClosedException;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageException;
import io.registrar.spi.StorageSession;
import io.registrar.tck.fault.Deadline;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Assertions;

/** Ends the waits of a feed of either kind, as a standby does at each takeover (6.1, 9.5). */
final class ClosedFeeds {
  private static final Duration BRIEF = Duration.ofMillis(200);

  private ClosedFeeds() {}

  /** Closes feeds and then the storage, each beside a call that waits; returns it reopened. */
  static Storage mustEndAndHarmNothing(RegistryUnderTest underTest, FeedKind kind)
      throws Exception {
    Storage own = kind.required(underTest);
    Survivor survivor = new Survivor(underTest.steady(own), RegistryContents.EMPTY);
    ChangeFeed starting = kind.open(own, 0);
    try (Workers workers = new Workers()) {
      mustEnd(starting, workers.startAndAwait(refusal(starting)), starting::close);
    }
    survivor.mustWorkAfter("a feed was closed as it started");

    ChangeFeed waiting = kind.open(own, survivor.contents().version());
    mustEndItsWait(waiting, waiting::close);
    StorageSession session = survivor.mustWorkAfter("a waiting feed was closed");

    ChangeFeed beside = kind.open(own, survivor.contents().version());
    mustEndItsWait(beside, beside::close);
    survivor.mustGoOnAfter("a waiting feed was closed beside a session", session);

    try (MergedFollower idle = MergedFollower.of(kind, own, survivor.contents().version())) {
      FeedReplay.poll(idle.feed, BRIEF);
      survivor.mustWorkAfter("a feed's next timed out");
      Assertions.assertTrue(
          idle.reaches(survivor.contents().version()), "a feed gave up one commit behind");
    }

    mustEndItsWait(kind.open(own, survivor.contents().version()), own::close);
    ExpectedFailures.refused(
        ClosedException.class, "a new feed, after close", () -> kind.open(own, 0));
    Storage again = kind.required(underTest);
    boolean durable = again.capabilities().contains(Capability.DURABLE);
    Storage steady = underTest.steady(again);
    (durable ? new Survivor(steady, survivor.contents()) : Survivor.of(steady))
        .mustWorkAfter("it was closed beside a waiting feed");
    return again;
  }

  private static void mustEndItsWait(ChangeFeed feed, Runnable close) throws Exception {
    FeedReplay.poll(feed, BRIEF);
    try (Workers workers = new Workers()) {
      mustEnd(feed, workers.startWaiting(refusal(feed)), close);
    }
  }

  private static void mustEnd(ChangeFeed feed, Future<?> call, Runnable close) throws Exception {
    long began = System.nanoTime();
    close.run();
    Workers.result(call);
    OutcomeRules.mustBeInTime("next, beside a close,", Duration.ZERO, began);
    feed.close();
    ExpectedFailures.refused(
        ClosedException.class, "next, after a close", () -> feed.next(RegistryUnderTest.timeout()));
  }

  private static Callable<ClosedException> refusal(ChangeFeed feed) {
    return () ->
        ExpectedFailures.refused(
            ClosedException.class, "next, beside a close", () -> untilItFails(feed));
  }

  /** A feed that ends the wait with Quiet must fail on the next call. */
  private static void untilItFails(ChangeFeed feed) throws StorageException {
    Assertions.assertInstanceOf(
        ChangeEvent.Quiet.class, feed.next(Deadline.scaled(Workers.WAIT)), "of no commit");
    feed.next(RegistryUnderTest.timeout());
  }
}

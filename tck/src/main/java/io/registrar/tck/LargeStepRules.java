package io.registrar.tck;

import io.registrar.spi.Batch;
import io.registrar.spi.Header;
import io.registrar.spi.Limits;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageSession;
import java.nio.file.Path;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.parallel.ResourceLock;

/** Rules 9.1 and 9.3 for steps as large as a batch may be, while commits go on. */
interface LargeStepRules extends RuleGroup {
  /** The most commits beside one step; the pauses between them double. */
  int COMMITS_BESIDE = 12;

  @Rule(
      value = "9.1",
      expects = "the largest batches are delivered whole, while their records are changed again",
      lookAt = "message sizes of the feed; a step that begins anew whenever next runs out of time")
  @ResourceLock(FullBatch.ONE_AT_A_TIME)
  default void rule_9_1_theLargestCommitsAreToldBesideOthers() throws Exception {
    followsFullBatches(FeedKind.EACH_COMMIT);
  }

  @Rule(
      value = "9.3",
      expects = "the largest steps are of one version, while their records are changed again",
      lookAt = "pages of a step that are read at different versions, or anew after each timeout")
  @ResourceLock(FullBatch.ONE_AT_A_TIME)
  default void rule_9_3_theLargestStepsAreOfOneVersion() throws Exception {
    followsFullBatches(FeedKind.MERGED);
  }

  private void followsFullBatches(FeedKind kind) throws Exception {
    Limits declared = kind.required(underTest()).limits();
    boolean any = false;
    for (FullBatch shape : FullBatch.values()) {
      // A feed may give up on large commits (9.4). Try the minimum limits first, and the declared
      // limits only if the feed delivered that step.
      boolean delivered = delivers(kind, shape, "least", own -> Limits.LEAST);
      any |= delivered;
      if (delivered && !declared.equals(Limits.LEAST)) {
        // Limits may depend on the location, as ZooKeeper's do on the length of its path.
        delivers(kind, shape, "declared", Storage::limits);
      }
    }
    if (!any) {
      throw NotApplicable.notDecided("the feed answered StartFromSnapshot to every full batch");
    }
  }

  private boolean delivers(
      FeedKind kind, FullBatch shape, String name, Function<Storage, Limits> limits)
      throws Exception {
    Path directory = underTest().directory(shape.name() + "-" + name);
    try (Storage own = underTest().openUnwrapped(underTest().targetIn(directory))) {
      return follows(kind, own, shape.within(limits.apply(own)), "a feed of " + shape);
    }
  }

  /** False if the feed has answered {@code StartFromSnapshot} instead of the large step. */
  private boolean follows(FeedKind kind, Storage own, Batch full, String who) throws Exception {
    StorageSession session = RegistryUnderTest.lead(underTest().steady(own));
    FeedReplay replay = new FeedReplay();
    replay.commit(session, full);
    long large = replay.version();
    boolean delivered;
    CountDownLatch arrived = new CountDownLatch(1);
    try (MergedFollower follower = MergedFollower.of(kind, own, 0);
        Workers workers = new Workers()) {
      Future<Boolean> following =
          workers.startAndAwait(
              () -> {
                try {
                  return follower.reaches(large);
                } finally {
                  arrived.countDown();
                }
              });
      int n = 0;
      do {
        replay.commit(session, changing(full, n));
      } while (++n < COMMITS_BESIDE && !arrived.await(1L << n, TimeUnit.MILLISECONDS));
      delivered = Workers.result(following);
      if (delivered) {
        follower.reaches(replay.version());
      }
      follower.mustBeRight(replay, who);
    }
    try (MergedFollower anew = MergedFollower.of(kind, own, replay.version())) {
      replay.commit(session, Samples.put("afterwards", "small"));
      anew.mustKeepUp(replay, "a new feed after " + full);
    }
    return delivered;
  }

  /** Changes records at both ends and in the middle, so that any two pages of a step disagree. */
  private static Batch changing(Batch full, int n) {
    Batch.Builder batch = Batch.of(Header.of(Samples.bytes(8, n)));
    int last = full.puts().size() - 1;
    IntStream.of(0, last / 2, last)
        .distinct()
        .forEach(at -> batch.put(full.puts().get(at).key(), Samples.bytes(16, n)));
    return batch.build();
  }
}

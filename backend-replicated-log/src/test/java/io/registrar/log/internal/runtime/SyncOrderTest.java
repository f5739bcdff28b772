package io.registrar.log.internal.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.fixture.junit.Search;
import io.registrar.fixture.junit.ThisRun;
import io.registrar.log.internal.runtime.loop.SyncHistory;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * No vote, promise or answer leaves a replica before what it depends on is synced.
 *
 * <p>The test runs the real {@code ReplicaDriver} and {@code StoreWriter} of one to five members on
 * stores in memory. A seed decides how long each append, sync, segment roll and truncation is held,
 * and what happens meanwhile: messages, requests, failed writes, power losses, a lost disk or a
 * shutdown. In the end every member must vote and apply a new entry. The test gives the ticks
 * itself and keeps the number of voters fixed, so it sees nothing of {@code ReplicaThreads} or the
 * real clock.
 */
class SyncOrderTest {
  private static final int FEW = 50;
  private static final long FROM = ThisRun.seed(1);
  private static final int SEEDS = ThisRun.cases(200, 500);

  @Tag("slow")
  @Search
  @Test
  @Timeout(600)
  void nothingLeavesBeforeItsSync() {
    Set<String> judged = new TreeSet<>();
    for (long seed = FROM; seed < FROM + SEEDS; seed++) {
      try {
        new SyncHistory(seed, judged).play();
      } catch (Exception | AssertionError e) {
        throw new AssertionError("-Dtest.seed=" + seed + " -Dtest.cases=1 fails: " + e, e);
      }
    }
    if (SEEDS >= FEW) {
      assertThat(judged)
          .as("what the histories have reached")
          .contains("sent Promise", "sent Accepted", "sent Rejected", "sent EndIs", "sent Entries")
          .contains("sent Holding", "sent Begin", "sent PromiseIs", "checkpoint", "truncation")
          .contains("answered Taken", "answered Acquired", "answered Readable")
          .contains("stored Installed", "stored Joined", "stored VotesAfter");
    }
  }
}

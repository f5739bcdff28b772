package io.registrar.campaign.embedder;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import io.registrar.Registrar;
import io.registrar.campaign.cluster.Moment;
import io.registrar.leader.LeaderElector;
import io.registrar.memory.SharedMemory;
import io.registrar.record.RecordType;
import io.registrar.tck.fault.Deadline;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/** The lookout goes by words that the product does not promise. Without them it would be blind. */
@Tag("slow")
class LookoutTest {
  private static final Duration PATIENCE = Duration.ofMinutes(1);

  /** Their sum is well above the length at which the log takes its first snapshot. */
  private static final int WRITES = 48;

  private static final String FILLING = "x".repeat(256 << 10);

  record Page(String id, String text) {
    static final RecordType<Page> TYPE = RecordType.json("page", Page.class, Page::id);
  }

  private final Set<Moment> seen = ConcurrentHashMap.newKeySet();
  private final Lookout lookout = new Lookout(this::see);

  @TempDir Path work;

  @BeforeEach
  void readTheLog() {
    lookout.readLog();
  }

  @AfterEach
  void leaveTheLog() {
    ((Logger) LoggerFactory.getLogger("io.registrar")).detachAppender(lookout);
  }

  @Test
  void anElectionIsLogged() throws Exception {
    SharedMemory memory = new SharedMemory();
    try (LeaderElector elector = LeaderElector.on("memory", work, memory::open).start()) {
      elector.awaitLead(Deadline.scaled(PATIENCE));
      assertThat(seen).containsExactly(Moment.LEASE_WON);
    }
  }

  @Test
  void aSnapshotShowsInAStackAndInTheLog() throws Exception {
    try (LeaderElector elector =
        LeaderElector.on("replicated_log", work, Map.of()).types(Page.TYPE).start()) {
      Registrar registrar = elector.awaitLead(Deadline.scaled(PATIENCE));
      for (int i = 0; i < WRITES; i++) {
        Page page = new Page("only", i + FILLING);
        registrar
            .applyAndWait(
                edit -> {
                  edit.put(Page.TYPE, page);
                  return page.id();
                })
            .result();
      }
      Deadline.after(PATIENCE).await("a snapshot ends", () -> seen.contains(Moment.SNAPSHOT_ENDED));
      assertThat(seen).contains(Moment.SNAPSHOT_BEGUN);
    }
  }

  /**
   * The snapshot's thread waits here while it logs, so a look at its stack cannot come too late.
   */
  private void see(Moment moment) {
    if (moment == Moment.SNAPSHOT_ENDED) {
      lookout.awaitSnapshot(Duration.ofSeconds(1));
    }
    seen.add(moment);
  }
}

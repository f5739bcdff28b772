package io.registrar.internal.elector.candidacy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.registrar.CapturedLog;
import io.registrar.internal.elector.candidacy.HoldBackLog.Reason;
import io.registrar.internal.elector.standing.Standing;
import io.registrar.internal.elector.standing.StandingCell;
import io.registrar.leader.FaultInjectingStorage;
import io.registrar.leader.LeaderElector;
import io.registrar.memory.SharedMemory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HoldBackLogTest {
  private static final Duration SOON = Duration.ofMinutes(2);

  @Test
  void aTroubleIsLoggedAgainAfterACampaignButABusyMachineIsNot() {
    Standing now = new StandingCell(new Standing.Rules(Duration.ofSeconds(1), false)).get();
    try (var log = new CapturedLog(Candidacy.class.getName())) {
      HoldBackLog holdBacks = new HoldBackLog();
      for (int round = 0; round < 2; round++) {
        for (int poll = 0; poll < 3; poll++) {
          holdBacks.holdsBack(Reason.BUSY, now);
          holdBacks.holdsBack(Reason.WOULD_FAIL, now);
        }
        holdBacks.campaigns();
      }
      assertThat(log.lines()).filteredOn(line -> line.contains("is busy")).hasSize(1);
      assertThat(log.lines())
          .filteredOn(
              line -> line.contains("and then fail: " + now.trouble().orElseThrow().words()))
          .hasSize(2);
    }
  }

  @Test
  void anInstanceThatNeverLeadsSaysSoOnce(@TempDir Path work) {
    var storage = new FaultInjectingStorage(new SharedMemory()::open);
    try (var log = new CapturedLog(Candidacy.class.getName());
        var web = LeaderElector.on("memory", work, storage).neverLead().start()) {
      await().atMost(SOON).until(() -> Collections.frequency(storage.calls, "leader") >= 2);
      assertThat(log.lines()).singleElement().asString().contains("holds back", "never to lead");
    }
  }
}

package io.registrar.server.master;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.leader.LeaderEnd;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ExitReasonTest {
  @Test
  void onlyADamagedStorageNeedsARepair() {
    ExitReason passing = storageFailed(LeaderEnd.Next.START_AGAIN);
    assertThat(passing.code()).isEqualTo(ExitCode.STORAGE_FAILED);
    assertThat(passing.lastLine()).contains("start this master again").doesNotContain("repair");
    assertThat(storageFailed(LeaderEnd.Next.REPAIR).lastLine()).contains("repair the storage");
  }

  private static ExitReason storageFailed(LeaderEnd.Next next) {
    var end = new LeaderEnd(LeaderEnd.Reason.STORAGE_FAILED, "it failed", next, Optional.empty());
    return ExitReason.of(end, "replicated_log");
  }
}

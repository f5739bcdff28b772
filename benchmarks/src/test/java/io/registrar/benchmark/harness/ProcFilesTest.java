package io.registrar.benchmark.harness;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.Test;

class ProcFilesTest {
  @Test
  void processorTimeCountsKernelAndEndedChildrenWhateverTheName() {
    String stat = "7 (a) b) S 1 7 7 0 -1 4194304 81 82 83 84 1000 200 30 4 20 0 1 0 555";
    assertThat(ProcFiles.processorTicks(stat)).isEqualTo(1234);
  }

  @Test
  void compilerTimeCountsOnlyTheCompilersOwnThreads() {
    String times = " S 1 7 7 0 -1 4194304 81 82 83 84 1000 200 30 4 20 0 1 0 555";
    assertThat(ProcFiles.compilerTicks("7 (C2 CompilerThre)" + times)).isEqualTo(1200);
    assertThat(ProcFiles.compilerTicks("7 (GC Thread#0)" + times)).isZero();
  }

  @Test
  void theCompilersOfThisProcessAreFound() throws IOException {
    assertThat(ProcFiles.compilerSecondsOfTree(ProcessHandle.current())).isPositive();
  }
}

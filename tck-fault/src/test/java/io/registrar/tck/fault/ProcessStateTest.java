package io.registrar.tck.fault;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.registrar.tck.fault.internal.MachineTooBusy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ProcessStateTest {
  @TempDir private Path proc;

  @Test
  void onlyASystemWithoutProcLacksTheFault() throws Exception {
    Process process = new ProcessBuilder("cat").start();
    try {
      assertThatThrownBy(() -> stateOf(process)).isInstanceOf(FaultNotAvailable.class);
      Files.createDirectory(proc.resolve("self"));
      assertThatThrownBy(() -> stateOf(process)).isInstanceOf(MachineTooBusy.class);
    } finally {
      process.destroyForcibly().waitFor();
    }
    assertThatThrownBy(() -> stateOf(process)).hasMessageContaining("has ended");
  }

  private char stateOf(Process process) {
    return ProcessState.of(process, proc, Deadline.after(Duration.ofMillis(30)));
  }
}

package io.registrar.example.jobs;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.Registrar;
import io.registrar.RegistrarOptions;
import io.registrar.leader.LeaderElector;
import io.registrar.memory.SharedMemory;
import io.registrar.record.MasterInfo;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class JobReadsTest {
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aDeposedLeaderShowsItsSuccessorsJob(boolean listed, @TempDir Path work) throws Exception {
    SharedMemory memory = new SharedMemory();
    Job job = new Job("a", "backup", Optional.empty());
    try (var deposed = LeaderElector.on("memory", work, memory::open).types(Job.TYPE).start()) {
      deposed.awaitLead(Duration.ofMinutes(1));
      var options =
          RegistrarOptions.leading(new MasterInfo("next", "", "", ""))
              .types(List.of(Job.TYPE))
              .build();
      try (Registrar next = Registrar.recover(memory.open(), options)) {
        next.applyAndWait(
                edit -> {
                  edit.put(Job.TYPE, job);
                  return true;
                })
            .result();
      }
      JobController controller = new JobController(deposed);
      if (listed) {
        assertThat(controller.jobs()).containsExactly(job);
      } else {
        assertThat(controller.job("a").getBody()).isEqualTo(job);
      }
    }
  }
}

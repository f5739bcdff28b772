package io.registrar.example.jobs;

import io.registrar.Refusal;
import io.registrar.Registrar;
import io.registrar.RegistryEdit;
import io.registrar.leader.LeaderListener;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Periodic work on the leader alone: it marks waiting jobs as finished, and runs nothing. */
@Configuration
class JobFinisher {
  private static final int AT_A_TIME = 100;

  @Bean
  LeaderListener finishJobs() {
    return LeaderListener.every(Duration.ofSeconds(1), JobFinisher::finishWaiting);
  }

  private static void finishWaiting(Registrar registrar) throws Exception {
    List<Job> waiting =
        registrar
            .registry()
            .all(Job.TYPE)
            .filter(job -> job.finished().isEmpty())
            .limit(AT_A_TIME)
            .toList();
    if (!waiting.isEmpty()) {
      registrar.applyAndWait(edit -> finish(waiting, edit)).result();
    }
  }

  private static int finish(List<Job> jobs, RegistryEdit edit) throws Refusal {
    for (Job job : jobs) {
      edit.put(Job.TYPE, new Job(job.id(), job.command(), Optional.of(edit.now())));
    }
    return jobs.size();
  }
}

package io.registrar.example.jobs;

import io.registrar.Refusal;
import io.registrar.Registrar;
import io.registrar.RegistrarException;
import io.registrar.RegistryEdit;
import io.registrar.leader.LeaderListener;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;

/** Periodic work on the leader alone: it marks waiting jobs as finished, and runs nothing. */
@Component
class JobFinisher implements LeaderListener {
  private static final Logger LOG = LoggerFactory.getLogger(JobFinisher.class);
  private static final int AT_A_TIME = 100;

  @Override
  public void startLeading(Registrar registrar) throws InterruptedException {
    while (true) {
      TimeUnit.SECONDS.sleep(1); // interrupted when the term ends
      List<Job> waiting =
          registrar
              .registry()
              .all(Job.TYPE)
              .filter(job -> job.finished().isEmpty())
              .limit(AT_A_TIME)
              .toList();
      try {
        if (!waiting.isEmpty()) {
          registrar.applyAndWait(edit -> finish(waiting, edit));
        }
      } catch (RegistrarException e) { // thrown from here, it would end the elector
        LOG.info("the jobs wait for the next round or leader: {}", e.getMessage());
      }
    }
  }

  private static int finish(List<Job> jobs, RegistryEdit edit) throws Refusal {
    for (Job job : jobs) {
      edit.put(Job.TYPE, new Job(job.id(), job.command(), Optional.of(edit.now())));
    }
    return jobs.size();
  }
}

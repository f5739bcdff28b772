package io.registrar.example.flags;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.Outcome;
import io.registrar.Principal;
import io.registrar.RequestKey;
import io.registrar.leader.LeaderElector;
import io.registrar.leader.NamedOperation;
import io.registrar.memory.SharedMemory;
import io.registrar.record.RecordType;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the manual shows for named operations. */
class NamedOperationsTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(60);

  record Job(String id, String command) {
    static final RecordType<Job> TYPE = RecordType.json("job", Job.class, Job::id);
  }

  record Submit(String user, String key, String command) {}

  static final NamedOperation<Submit, String> SUBMIT =
      NamedOperation.of(
          "submit",
          Submit.class,
          String.class,
          submit ->
              RequestKey.of(submit.user(), submit.key(), RequestKey.fingerprintOf(submit))
                  .once(
                      String.class,
                      edit -> {
                        Job job = new Job("job-" + edit.fencingToken(), submit.command());
                        edit.put(Job.TYPE, job);
                        return job.id();
                      }));

  private final SharedMemory storage = new SharedMemory();
  @TempDir private Path directory;

  @Test
  void aStandbyReadsItsWriteAndAnotherMasterKnowsTheRepeat() throws Exception {
    try (LeaderElector leader = start("leader")) {
      leader.awaitLead(TIMEOUT);
      try (LeaderElector elector = start("standby")) {
        Submit submit = new Submit("ada", "key-1", "make");
        String id = elector.applyAndWait(SUBMIT, submit, new Principal("ada"), TIMEOUT).result();
        Job job = elector.current(TIMEOUT).get(Job.TYPE, id).orElseThrow();
        assertThat(job.command()).isEqualTo("make");

        Outcome<String> repeat = leader.applyAndWait(SUBMIT, submit, TIMEOUT);
        assertThat(repeat).isInstanceOf(Outcome.Unchanged.class);
        assertThat(repeat.result()).isEqualTo(id);

        Submit other = new Submit("ada", "key-1", "make clean");
        assertThat(elector.applyAndWait(SUBMIT, other, TIMEOUT))
            .isInstanceOfSatisfying(
                Outcome.Refused.class, refused -> assertThat(refused.keyWasUsed()).isTrue());
        assertThat(elector.current(TIMEOUT).all(Job.TYPE)).containsExactly(job);
      }
    }
  }

  private LeaderElector start(String name) {
    return LeaderElector.on("memory", directory.resolve(name), storage::open)
        .types(Job.TYPE)
        .operations(SUBMIT)
        .start();
  }
}

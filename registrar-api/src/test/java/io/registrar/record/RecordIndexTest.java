package io.registrar.record;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class RecordIndexTest {
  record Job(String id, Set<String> tags) {}

  private static final RecordType<Job> JOB = RecordType.json("job", Job.class, Job::id);
  private static final Job A = new Job("a", Set.of("red", "blue"));
  private static final Job B = new Job("b", Set.of("red"));

  private final Records records = Records.EMPTY.with(JOB, B).with(JOB, A);
  private final List<Job> indexed = new ArrayList<>();
  private final RecordIndex<Job> byTag =
      RecordIndex.of(
          JOB,
          job -> {
            indexed.add(job);
            return job.tags();
          });

  @Test
  void eachVersionFindsItsOwnRecordsInOrder() {
    Records later = records.with(JOB, new Job("a", Set.of()));

    assertThat(records.lookUp(byTag, "red")).containsExactly(A, B);
    assertThat(later.lookUp(byTag, "red")).containsExactly(B);
    assertThat(later.lookUp(byTag, "blue")).isEmpty();
    assertThat(records.lookUp(byTag, "blue")).containsExactly(A);
    assertThat(Records.EMPTY.lookUp(byTag, "red")).isEmpty();
  }

  @Test
  void aChangeToAnotherTypeDoesNotRebuildIt() {
    records.lookUp(byTag, "red");
    records.with(RecordType.json("other", Job.class, Job::id), A).lookUp(byTag, "blue");

    assertThat(indexed).containsExactly(A, B);
  }
}

package io.registrar.record;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.annotation.JsonIgnore;
import io.registrar.testing.TestRegistrar;
import io.registrar.watch.Watch;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Unequal values whose stored bytes are the same, and equal ones whose bytes are not. */
class SameBytesTest {
  record Job(String id, @JsonIgnore @Nullable String worker) {}

  private static final RecordType<Job> JOB = RecordType.json("job", Job.class, Job::id);
  private static final Job OLD = new Job("a", "old");
  private static final Job NEW = new Job("a", "new");
  private static final Job OTHER = new Job("b", "other");

  private record Tags(String id, Set<String> tags) {}

  private record Name(String id, String text) {
    @Override
    public boolean equals(@Nullable Object other) {
      return other instanceof Name name && text.equalsIgnoreCase(name.text);
    }

    @Override
    public int hashCode() {
      return text.length();
    }
  }

  @Test
  void anIndexSeesOnlyWhatIsStored() {
    RecordIndex<Job> byWorker = RecordIndex.of(JOB, job -> Set.of(String.valueOf(job.worker())));
    Records records = Records.EMPTY.with(JOB, OLD);
    assertThat(records.with(JOB, NEW)).isSameAs(records);
    assertThat(records.lookUp(byWorker, "old")).isEmpty();
    assertThat(records.lookUp(byWorker, "null")).containsExactly(new Job("a", null));
  }

  @Test
  void aSetWithoutAnOrderIsNoChangeButOtherTextOfTheSameLettersIs() {
    RecordType<Tags> type = RecordType.json("tags", Tags.class, Tags::id);
    Records records = Records.EMPTY.with(type, tags("ab", "c"));
    assertThat(records.with(type, tags("c", "ab"))).isSameAs(records);
    assertThat(records.with(type, tags("ba", "c")).all(type)).containsExactly(tags("ba", "c"));
  }

  private static Tags tags(String... tags) {
    return new Tags("a", Set.of(tags));
  }

  @Test
  void aRecordsOwnEqualsHidesNoChange() {
    RecordType<Name> type = RecordType.json("name", Name.class, Name::id);
    Records records = Records.EMPTY.with(type, new Name("a", "x")).with(type, new Name("b", "y"));
    assertThat(records.with(type, new Name("b", "Y")).get(type, "b")).map(Name::text).contains("Y");
  }

  @Test
  void aWatchIsToldOnlyOfWhatIsStored() throws Exception {
    BlockingQueue<List<Watch.Change<Job>>> told = new LinkedBlockingQueue<>();
    try (TestRegistrar test = TestRegistrar.of(JOB)) {
      put(test, OLD);
      test.registrar().watch(JOB, update -> told.add(List.copyOf(update.changes())));
      assertThat(told.poll(1, TimeUnit.MINUTES)).hasSize(1);

      put(test, NEW, OTHER);

      assertThat(told.poll(1, TimeUnit.MINUTES))
          .containsExactly(
              new Watch.Change<>(JOB.key("b"), Optional.empty(), Optional.of(new Job("b", null))));
    }
  }

  private static void put(TestRegistrar test, Job... jobs) {
    test.apply(
        edit -> {
          for (Job job : jobs) {
            edit.put(JOB, job);
          }
          return jobs.length;
        });
  }
}

package io.registrar.record;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNullPointerException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.registrar.testing.TestRegistrar;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** What {@code range} and {@code backwards} cost, and what they refuse. */
class OrderedReadsTest {
  record Job(String id, String queue) {}

  private static final RecordType<Job> JOB = RecordType.json("job", Job.class, Job::id);
  private static final Job A = new Job("a", "web");
  private static final Job B = new Job("b", "db");

  private final List<Job> indexed = new ArrayList<>();
  private final RecordIndex<Job> byQueue =
      RecordIndex.of(
          JOB,
          job -> {
            indexed.add(job);
            return Set.of(job.queue());
          });

  private static Records withJobs(Records records, RecordType<Job> type, String prefix) {
    Records more = records;
    for (int i = 100; i < 300; i++) {
      more = more.with(type, new Job(prefix + i, "web"));
    }
    return more;
  }

  @Test
  void aReaderOfAnOldViewCostsTheWriterNothing() {
    Records old = Records.EMPTY.with(JOB, A);
    Records latest = withJobs(old, JOB, "j");
    assertThat(latest.range(byQueue, "", "").count()).isEqualTo(201);
    assertThat(old.range(byQueue, "", "")).containsExactly(A);
    indexed.clear();

    assertThat(latest.with(JOB, B).range(byQueue, "", "").findFirst()).contains(B);
    assertThat(indexed).containsExactly(B);
  }

  @Test
  void theHeadOfManyRecordsDecodesOne() {
    List<Job> decoded = new ArrayList<>();
    Codec<Job> counting =
        new Codec<>() {
          @Override
          public Job decode(byte[] bytes) {
            Job job = JOB.codec().decode(bytes);
            decoded.add(job);
            return job;
          }

          @Override
          public byte[] encode(Job value, byte @Nullable [] previous) {
            return JOB.codec().encode(value, previous);
          }
        };
    RecordType<Job> type = RecordType.of("job", counting, Job::id).heldAsBytes();
    RecordIndex<Job> index = RecordIndex.of(type, job -> Set.of(job.queue()));
    try (TestRegistrar test = TestRegistrar.of(type)) {
      Registry registry = new Registry(1, 1, withJobs(Records.EMPTY, type, "j"));
      test.apply(
          edit -> {
            for (Job job : registry.all(type).toList()) {
              edit.put(type, job);
            }
            for (RegistryView<?> view : List.<RegistryView<?>>of(registry, edit)) {
              assertThat(view.lookUp(index, "web")).hasSize(200);
              decoded.clear();
              Job first = view.range(index, "", "").iterator().next();
              Job last = view.backwards(type, "j", "").iterator().next();
              assertThat(decoded).containsExactly(first, last);
            }
            return true;
          });
    }
  }

  @Test
  void aStreamKeepsItsRecordsThroughLaterPutsAndTheEndOfItsOperation() {
    try (TestRegistrar test = TestRegistrar.of(JOB)) {
      List<Stream<Job>> streams = new ArrayList<>();
      test.apply(
          edit -> {
            edit.put(JOB, A);
            streams.add(edit.range(byQueue, "", ""));
            streams.add(edit.backwards(JOB, "", ""));
            edit.put(JOB, B);
            edit.remove(JOB, "a");
            return true;
          });

      assertThat(streams.stream().map(Stream::toList)).containsExactly(List.of(A), List.of(A));
    }
  }

  @Test
  void aKeyFunctionThatFailsLeavesTheIndexWhole() {
    RecordIndex<Job> third = RecordIndex.of(JOB, job -> Set.of(job.queue().substring(3)));
    Records good = Records.EMPTY.with(JOB, A);
    Records bad = good.with(JOB, B);
    assertThat(good.range(third, "", "")).containsExactly(A);

    assertThatThrownBy(() -> bad.range(third, "", ""))
        .isInstanceOf(IndexOutOfBoundsException.class);
    assertThat(bad.without(JOB.key("b")).range(third, "", "")).containsExactly(A);
  }

  @Test
  @SuppressWarnings("NullAway") // as a program without that check would
  void nullIsRefusedWithAdvice() {
    Records records = Records.EMPTY.with(JOB, A);
    for (RecordIndex<Job> index :
        List.of(
            RecordIndex.of(JOB, job -> null),
            RecordIndex.of(JOB, job -> Collections.singleton(null)))) {
      assertThatNullPointerException()
          .isThrownBy(() -> records.range(index, "", ""))
          .withMessageContainingAll("job/a", "return an empty set");
    }
    assertThatNullPointerException()
        .isThrownBy(() -> Records.EMPTY.range(byQueue, "", null))
        .withMessageContaining("pass \"\"");
    assertThatNullPointerException()
        .isThrownBy(() -> Records.EMPTY.backwards(JOB, "", null))
        .withMessageContaining("pass \"\"");
  }
}

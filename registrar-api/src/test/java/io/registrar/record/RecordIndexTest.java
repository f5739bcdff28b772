package io.registrar.record;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.fixture.junit.Ids;
import io.registrar.fixture.junit.Search;
import io.registrar.fixture.junit.ThisRun;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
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
  void aPageBeginsAfterItsId() {
    assertThat(records.lookUpAfter(byTag, "red", "")).containsExactly(A, B);
    assertThat(records.lookUpAfter(byTag, "red", "a")).containsExactly(B);
    assertThat(records.lookUpAfter(byTag, "blue", "a")).isEmpty();
    assertThat(Records.EMPTY.lookUpAfter(byTag, "red", "")).isEmpty();
  }

  @Test
  void aChangeToAnotherTypeDoesNotRebuildIt() {
    records.lookUp(byTag, "red");
    records.with(RecordType.json("other", Job.class, Job::id), A).lookUp(byTag, "blue");

    assertThat(indexed).containsExactly(A, B);
  }

  @Test
  void aLookupReadsOnlyWhatHasChanged() {
    records.lookUp(byTag, "red");
    indexed.clear();
    Job changed = new Job("b", Set.of("blue"));

    assertThat(records.with(JOB, changed).lookUp(byTag, "blue")).containsExactly(A, changed);
    assertThat(indexed).containsExactlyInAnyOrder(B, changed);
  }

  /** Going on from an old view is what a refused operation makes the writer do. */
  @Test
  @Search
  void lookupsAndPrefixesMatchAScanInEveryView() {
    long seed = ThisRun.seed(35);
    Random random = new Random(seed);
    List<Records> views = new ArrayList<>(List.of(Records.EMPTY));
    for (int step = 0; step < ThisRun.cases(300, 5_000); step++) {
      Records from = views.get(Math.max(0, views.size() - 1 - random.nextInt(21) / 20 * 7));
      String id = Ids.of(random.nextInt(step < 100 ? 2 : 400));
      Set<String> tags = Set.of("a" + random.nextInt(3), "b" + random.nextInt(200));
      views.add(
          random.nextInt(3) == 0 ? from.without(JOB.key(id)) : from.with(JOB, new Job(id, tags)));

      Records view = views.get(random.nextInt(9) > 0 ? step + 1 : random.nextInt(views.size()));
      for (String tag : tags) {
        assertThat(view.lookUp(byTag, tag))
            .as("seed %d, step %d", seed, step)
            .isEqualTo(view.all(JOB).filter(job -> job.tags().contains(tag)).toList());
        assertThat(view.lookUpAfter(byTag, tag, id))
            .as("seed %d, step %d", seed, step)
            .isEqualTo(
                view.lookUp(byTag, tag).stream()
                    .filter(job -> Ids.ORDER.compare(job.id(), id) > 0)
                    .toList());
      }
      int letters = id.codePointCount(0, id.length());
      String prefix = id.substring(0, id.offsetByCodePoints(0, random.nextInt(letters + 1)));
      assertThat(view.withPrefix(JOB, prefix).toList())
          .as("seed %d, step %d", seed, step)
          .isEqualTo(view.all(JOB).filter(job -> job.id().startsWith(prefix)).toList());
    }
  }
}

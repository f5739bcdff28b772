package io.registrar.record;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.RegistryEdit;
import io.registrar.fixture.junit.Ids;
import io.registrar.fixture.junit.Search;
import io.registrar.fixture.junit.ThisRun;
import io.registrar.spi.Batch;
import io.registrar.spi.Header;
import io.registrar.spi.StoredRecord;
import io.registrar.testing.TestRegistrar;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The quick {@code range} and {@code backwards} give what their default methods give. */
class OrderedReadsSearchTest {
  record Job(String id, List<String> tags) {}

  private static final RecordType<Job> JOB = RecordType.json("job", Job.class, Job::id);
  private static final RecordType<Job> TASK = RecordType.json("task", Job.class, Job::id);
  private static final RecordIndex<Job> BY_TAG = RecordIndex.of(JOB, job -> Set.copyOf(job.tags()));

  /** The highest code point, which ends with the char that sorts last. */
  private static final String HIGHEST = Character.toString(Character.MAX_CODE_POINT);

  private final long seed = ThisRun.seed(37);
  private final Random random = new Random(seed);

  /** A user's fake, with the methods of 2.0.0 alone. */
  private record Fake(Records records) implements RegistryView<RuntimeException> {
    @Override
    public <V> Optional<V> get(RecordType<V> type, String id) {
      return records.get(type, id);
    }

    @Override
    public <V> Stream<V> all(RecordType<V> type) {
      return records.all(type);
    }

    @Override
    public <V> Stream<V> after(RecordType<V> type, String id) {
      return records.after(type, id);
    }

    @Override
    public <V> Stream<V> withPrefix(RecordType<V> type, String prefix) {
      return records.withPrefix(type, prefix);
    }

    @Override
    public <V> List<V> lookUp(RecordIndex<V> index, String key) {
      return records.lookUp(index, key);
    }

    @Override
    public int count(RecordType<?> type) {
      return records.count(type.kind());
    }
  }

  @Test
  void aFakeOfAnEditNeedsNeitherRead() {
    assertThat(RegistryEdit.class.getMethods())
        .filteredOn(method -> Modifier.isAbstract(method.getModifiers()))
        .extracting(Method::getName)
        .contains("put")
        .doesNotContain("range", "backwards");
  }

  @Test
  @Search
  void insideOperationsAndOnOldViews() {
    try (TestRegistrar test = TestRegistrar.of(JOB)) {
      List<Registry> views = new ArrayList<>();
      for (int step = 0; step < ThisRun.cases(40, 150); step++) {
        test.apply(
            edit -> {
              for (int i = 0; i < 10; i++) {
                edit.put(JOB, job());
                edit.remove(JOB, text());
              }
              List<StoredRecord> stored =
                  edit.all(JOB)
                      .map(job -> new StoredRecord(JOB.keyOf(job), JOB.codec().encode(job, null)))
                      .toList();
              compare(edit, Records.load(stored, List.of(JOB)));
              return true;
            });
        views.add(test.registry());
        compare(views.get(random.nextInt(views.size())).records());
      }
    }
  }

  @Test
  @Search
  void inAStandbysCopyAndInItsViewBeforeAMigration() {
    RecordsFollower follower = new RecordsFollower(List.of(JOB), Runnable::run);
    Migration renaming =
        Migration.of(1, "tasks become jobs")
            .convert(TASK, JOB, task -> new Job(task.id() + "~", task.tags()));
    Conversion conversion = new Conversion(List.of(renaming), List.of(JOB), Runnable::run);
    MigratedView migrated =
        MigratedView.ofNothing(conversion, ConversionLimits.ANY_SIZE, new TreeSet<>());
    Records copy = Records.EMPTY;
    for (int step = 0; step < ThisRun.cases(150, 600); step++) {
      RecordType<Job> type = random.nextBoolean() ? JOB : TASK;
      Job job = job();
      Batch.Builder batch = Batch.of(Header.of(new byte[] {1}));
      if (random.nextInt(4) == 0) {
        batch.delete(type.keyOf(job));
      } else {
        batch.put(type.keyOf(job), type.codec().encode(job, null));
      }
      copy = follower.after(copy, batch.build());
      migrated = migrated.of(copy);
      compare(copy);
      compare(migrated.view());
    }
    assertThat(migrated.view().count("job")).isGreaterThan(copy.count("job"));
  }

  private void compare(Records records) {
    compare(new Registry(1, 1, records), records);
  }

  private void compare(RegistryView<?> view, Records records) {
    Fake fake = new Fake(records);
    for (int i = 0; i < 6; i++) {
      String prefix = start(text(), 3); // may end within a surrogate pair
      String from = random.nextBoolean() ? start(text(), 9) : prefix + start(text(), 3);
      String where = "seed " + seed + ", prefix '" + prefix + "', from '" + from + "'";
      assertThat(view.range(BY_TAG, prefix, from).toList())
          .as(where)
          .isEqualTo(fake.range(BY_TAG, prefix, from).toList());
      assertThat(view.backwards(JOB, prefix, from).toList())
          .as(where)
          .isEqualTo(fake.backwards(JOB, prefix, from).toList());
    }
  }

  private Job job() {
    return new Job(
        text(), Stream.of(text(), Ids.of(0), "").filter(it -> random.nextBoolean()).toList());
  }

  private String text() {
    return (random.nextInt(5) == 0 ? HIGHEST : "") + Ids.of(random.nextInt(300));
  }

  private String start(String text, int longest) {
    return text.substring(0, Math.min(text.length(), random.nextInt(longest + 1)));
  }
}

package io.registrar.record;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.type.TypeFactory;
import io.registrar.Operation;
import io.registrar.Outcome;
import io.registrar.Registrar;
import io.registrar.RegistrarOptions;
import io.registrar.RequestKey;
import io.registrar.fixture.junit.Search;
import io.registrar.fixture.junit.ThisRun;
import io.registrar.memory.SharedMemory;
import io.registrar.record.GeneratedTypes.Computed;
import io.registrar.record.GeneratedTypes.ComputedWithin;
import io.registrar.record.GeneratedTypes.Exact;
import io.registrar.record.GeneratedTypes.Listed;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/**
 * A class loses nothing of what it has written itself, with or without computed getters. So it
 * serves as a migration's former type, and as a result that is repeated after a migration.
 */
class GeneratedMigratedValuesTest {
  private static final List<Class<?>> TYPES =
      List.of(Computed.class, ComputedWithin.class, Exact.class, Listed.class);
  private static final RequestKey KEY = RequestKey.of("ann", "k", "any");

  record Text(String text) {}

  private static final RecordType<Text> TEXT = RecordType.json("any", Text.class, any -> "a");
  private static final RecordType<Text> OTHER = RecordType.json("other", Text.class, any -> "a");

  @Test
  @Search
  void whatAClassHasWrittenPassesAMigration() throws Exception {
    int cases = ThisRun.cases(40, 1_000);
    int stored = 0;
    for (int i = 0; i < cases; i++) {
      stored += check(TYPES.get(i % TYPES.size()), ThisRun.seed(1) + i) ? 1 : 0;
    }
    assertThat(stored).isGreaterThan(cases / 2);
  }

  /** False if the value cannot be stored at all. */
  private static <V> boolean check(Class<V> type, long seed) throws Exception {
    GeneratedValues values = new GeneratedValues(new Random(new SplittableRandom(seed).nextLong()));
    V value = type.cast(values.value(TypeFactory.defaultInstance().constructType(type), 0));
    RecordType<V> former = RecordType.json("any", type, any -> "a");
    SharedMemory asRecord = new SharedMemory();
    Operation<Boolean> put =
        edit -> {
          edit.put(former, value);
          return true;
        };
    if (run(asRecord, former, List.of(), put) instanceof Outcome.Refused) {
      return false; // as for a map with a comparator
    }
    Migration fromIt =
        Migration.of(1, "text").convert(former, TEXT, it -> new Text("equal: " + it.equals(value)));
    assertThat(run(asRecord, TEXT, List.of(fromIt), edit -> edit.get(TEXT, "a")).result())
        .as("seed %d", seed)
        .contains(new Text("equal: true"));

    SharedMemory asResult = new SharedMemory();
    run(asResult, OTHER, List.of(), KEY.once(type, edit -> value)).result();
    Migration beside = Migration.of(1, "beside").convert(OTHER, OTHER, it -> it);
    Operation<V> repeat =
        KEY.once(
            type,
            edit -> {
              throw new AssertionError("it runs again");
            });
    assertThat(run(asResult, OTHER, List.of(beside), repeat).result())
        .as("seed %d", seed)
        .isEqualTo(value);
    return true;
  }

  private static <R> Outcome<R> run(
      SharedMemory memory, RecordType<?> type, List<Migration> migrations, Operation<R> operation)
      throws Exception {
    RegistrarOptions options =
        RegistrarOptions.leading(new MasterInfo("m", "", "", ""))
            .types(List.of(type))
            .migrations(migrations)
            .build();
    try (Registrar leader = Registrar.recover(memory.open(), options)) {
      return leader.applyAndWait(operation);
    }
  }
}

package io.registrar;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.registrar.fixture.junit.Ids;
import io.registrar.fixture.junit.ThisRun;
import io.registrar.internal.registrar.header.RegistryHeader;
import io.registrar.internal.registrar.recovery.RegistrarSetup;
import io.registrar.internal.registrar.recovery.VerifyingReader;
import io.registrar.memory.InMemoryStorage;
import io.registrar.record.MasterInfo;
import io.registrar.record.Migration;
import io.registrar.record.RecordType;
import io.registrar.record.Registry;
import io.registrar.spi.Snapshot;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Generates migrations, cuts their conversion off after every commit, and compares what readers see
 * with a plain function's result. {@code -Dtest.cases=N} runs more seeds.
 */
@Tag("slow")
class GeneratedMigrationsTest {
  private static final int RECORDS = 40;
  private static final int SHAPES = 11;

  /** So that a conversion takes several commits. */
  private static final String PADDING = "x".repeat(20_000);

  /**
   * The trail shows each conversion that a record has had, so one too many or too few stands out.
   */
  record Item(int number, String trail, String padding) {}

  private static final Map<String, RecordType<Item>> TYPES = new TreeMap<>();

  static {
    for (String kind : List.of("a", "b", "c", "d", "e", "f", "g", "h")) {
      TYPES.put(kind, RecordType.json(kind, Item.class, it -> Ids.of(it.number())));
    }
  }

  /**
   * @param to empty for a drop
   */
  private record Step(String from, String to, Function<Item, List<Item>> function) {}

  private final List<Migration> migrations = new ArrayList<>();

  /** By the number of migrations, the records by kind, each as its number and trail. */
  private final List<Map<String, List<Item>>> expected = new ArrayList<>();

  static IntStream seeds() {
    return IntStream.range(0, ThisRun.cases(SHAPES));
  }

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  void everyStateShowsTheFinalRecords(int seed) throws Exception {
    Random random = new Random(seed);
    Map<String, List<Item>> first = new TreeMap<>();
    for (String kind : List.of("c", "f")) {
      first.put(
          kind, IntStream.range(0, RECORDS).mapToObj(i -> new Item(i, kind, PADDING)).toList());
    }
    expected.add(first);
    for (int number = 1; number <= 3; number++) {
      // So that the fewest seeds have each shape, on the first records.
      generate(number, number == 1 ? seed % SHAPES : random.nextInt(SHAPES), random);
    }
    InMemoryStorage storage = new InMemoryStorage();
    try (Registrar old = Registrar.recover(storage, options(0))) {
      for (var kind : first.entrySet()) {
        for (Item item : kind.getValue()) {
          old.applyAndWait(
                  edit -> {
                    edit.put(TYPES.get(kind.getKey()), item);
                    return true;
                  })
              .result();
        }
      }
    }

    int known = 1 + random.nextInt(3);
    // Unlike a fresh reader, a standby updates its view from one state to the next.
    RegistrarSetup standby = RegistrarSetup.withoutElector(options(3), UpgradeStatus.newestLevel());
    assertShows(shownBy(standby, storage), 3);
    int cuts = 0;
    for (; header(storage).migrated().done() < 3; cuts++) {
      RegistrarOptions program = options(known);
      assertThatThrownBy(() -> Registrar.recover(new CutOffStorage(storage, 1), program))
          .hasMessageContaining("it was cut off");
      for (int reader = known; reader <= 3; reader++) {
        assertShows(new RegistryReader(storage, options(reader)).read(), reader);
      }
      assertShows(shownBy(standby, storage), 3);
      assertThatThrownBy(() -> Registrar.recover(storage, options(0)))
          .hasMessageContaining("knows no migration");
      // A later program may take over in the middle.
      boolean finished = header(storage).migrated().done() == known;
      known = Math.min(3, known + (finished || random.nextInt(6) == 0 ? 1 : 0));
    }

    assertThat(cuts).isGreaterThan(2);
    try (Registrar last = Registrar.recover(storage, options(3))) {
      assertShows(last.registry(), 3);
      assertThat(last.registry().records().kinds())
          .noneMatch(it -> it.startsWith("registrar-parked"));
    }
  }

  private void generate(int number, int shape, Random random) {
    Map<String, List<Item>> before = expected.get(number - 1);
    List<String> used = List.copyOf(before.keySet());
    List<String> free = TYPES.keySet().stream().filter(it -> !used.contains(it)).toList();
    String one = used.get(random.nextInt(used.size()));
    String other = used.get((used.indexOf(one) + 1) % used.size());
    String fresh = free.get(random.nextInt(free.size()));
    int by = random.nextInt(1, RECORDS);
    // These map different ids to different ids, however large.
    IntUnaryOperator rotated = i -> i / RECORDS * RECORDS + (i + by) % RECORDS;
    IntUnaryOperator mirrored = i -> i / RECORDS * RECORDS + RECORDS - 1 - i % RECORDS;
    IntFunction<IntStream> upToThree = i -> IntStream.range(3 * i, 3 * i + (i + by) % 4);
    List<Step> steps =
        switch (used.size() > 1 ? shape : 2) { // a last kind is split, because some shapes need two
          case 0 -> List.of(step(one, fresh, i -> i));
          case 1 -> List.of(step(one, one, rotated));
          case 2 -> List.of(step(one, one, mirrored), step(one, fresh, i -> i));
          case 3 -> List.of(step(one, one, i -> i ^ 1));
          case 4 -> List.of(step(one, other, i -> i), step(other, one, rotated));
          case 5 -> List.of(drop(one), step(other, other, rotated));
          case 6 -> List.of(drop(one), step(other, one, mirrored));
          case 7 -> List.of(each(one, one, upToThree));
          case 8 -> List.of(each(one, fresh, upToThree));
          case 9 -> List.of(each(one, other, upToThree), drop(other));
          default ->
              List.of(
                  each(one, one, i -> IntStream.of(i).filter(it -> it % 3 == 0)),
                  each(one, fresh, i -> IntStream.of(i).filter(it -> it % 3 == 1)));
        };
    Migration migration = Migration.of(number, "generated");
    Map<String, List<Item>> after = new TreeMap<>(before);
    steps.forEach(step -> after.remove(step.from));
    for (Step step : steps) {
      if (step.to.isEmpty()) {
        migration = migration.drop(TYPES.get(step.from));
      } else {
        migration = migration.convertEach(TYPES.get(step.from), TYPES.get(step.to), step.function);
        after.put(
            step.to,
            before.get(step.from).stream().map(step.function).flatMap(List::stream).toList());
      }
    }
    migrations.add(migration);
    expected.add(after);
  }

  private static Step drop(String kind) {
    return new Step(kind, "", any -> List.of());
  }

  private static Step step(String from, String to, IntUnaryOperator id) {
    return each(from, to, i -> IntStream.of(id.applyAsInt(i)));
  }

  private static Step each(String from, String to, IntFunction<IntStream> ids) {
    return new Step(
        from,
        to,
        it ->
            ids.apply(it.number)
                .mapToObj(id -> new Item(id, it.trail + it.number + to, it.padding))
                .toList());
  }

  private static Registry shownBy(RegistrarSetup standby, Storage storage) throws Exception {
    VerifyingReader reader = new VerifyingReader(storage, standby);
    return standby.latest().shown(reader.read(Duration.ofMinutes(1), any -> Optional.empty()));
  }

  private void assertShows(Registry registry, int migrated) {
    TYPES.forEach(
        (kind, type) ->
            assertThat(registry.all(type).map(GeneratedMigrationsTest::brief))
                .as("%s after %d migrations", kind, migrated)
                .containsExactlyInAnyOrderElementsOf(
                    expected.get(migrated).getOrDefault(kind, List.of()).stream()
                        .map(GeneratedMigrationsTest::brief)
                        .toList()));
  }

  private static String brief(Item item) {
    return item.number + " " + item.trail + " " + item.padding.length();
  }

  private static RegistryHeader header(Storage storage) throws StorageException {
    try (Snapshot snapshot = storage.read(Duration.ofMinutes(1))) {
      return RegistryHeader.of(snapshot.header());
    }
  }

  private RegistrarOptions options(int known) {
    return RegistrarOptions.leading(new MasterInfo("m", "", "", ""))
        .types(List.copyOf(TYPES.values()))
        .migrations(migrations.subList(0, known))
        .build();
  }
}

package io.registrar.record;

import io.registrar.internal.records.failure.DecodingFailure;
import io.registrar.spi.StoredRecord;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * [Internal] Tells what the migrations mean for a request's stored result. Thread-safe.
 *
 * @hidden
 */
public final class FormerResults {
  private final FormerValues former;
  private final List<RecordType<?>> types;
  private final Map<Class<?>, Optional<String>> kinds = new HashMap<>();

  FormerResults(FormerValues former, List<RecordType<?>> types) {
    this.former = former;
    this.types = types;
    for (RecordType<?> type : types) {
      if (type.codec() instanceof JsonCodec<?> json && isOwn(json.type())) {
        // With modules, the type's bytes are not those of a result that is named by its class.
        Optional<String> kind = Optional.of(type.kind()).filter(any -> !json.hasModules());
        kinds.merge(json.type(), kind, (one, other) -> Optional.empty());
      }
    }
  }

  /** A map or a text is no record merely because some kind is stored as one. */
  private static boolean isOwn(Class<?> type) {
    return !type.getName().startsWith("java.");
  }

  /** The kind of the one registered type that has this codec's class. */
  public Optional<String> kindOf(JsonCodec<?> result) {
    return kinds.getOrDefault(result.type(), Optional.empty());
  }

  public boolean isRegistered(String kind) {
    return types.stream().anyMatch(it -> it.kind().equals(kind));
  }

  /**
   * What a result of this kind has become. Empty if no migration has converted that kind, or if the
   * program still asks for the former type.
   *
   * @throws IllegalArgumentException if it gives no single record; the message names the migration
   */
  public Optional<StoredRecord> converted(
      Records records, String kind, byte[] result, int after, JsonCodec<?> asked) {
    OptionalInt first = former.firstChange(records, kind, after, former.newest());
    if (first.isEmpty() || isFormerType(asked, kind, first.getAsInt())) {
      return Optional.empty();
    }
    try {
      return Optional.of(former.single(kind, result, first.getAsInt(), former.newest()));
    } catch (DecodingFailure e) {
      throw new IllegalArgumentException(
          former.name(records, first.getAsInt()) + ": " + DecodingFailure.causeOf(e));
    }
  }

  private boolean isFormerType(JsonCodec<?> asked, String kind, int migration) {
    Stream<RecordType<?>> later =
        Stream.concat(
            types.stream(),
            former.conversion.steps(migration - 1, former.newest()).map(Migration.Step::to));
    return former.typeBefore(migration, kind).filter(it -> isOf(it, asked)).isPresent()
        && later.noneMatch(it -> isOf(it, asked));
  }

  private static boolean isOf(RecordType<?> type, JsonCodec<?> asked) {
    return type.codec() instanceof JsonCodec<?> json && json.type() == asked.type();
  }

  /** The first later migration that makes records of this result's class, or of one within it. */
  public <R> Optional<String> migrationOf(
      Records records, JsonCodec<R> codec, R result, int after) {
    Set<Class<?>> held = new HashSet<>(codec.classesWithin(result));
    held.add(result.getClass());
    return making(records, held, after);
  }

  /** As {@link #migrationOf}, without the result's own class. */
  public <R> Optional<String> migrationWithin(
      Records records, JsonCodec<R> codec, R result, int after) {
    return making(records, codec.classesWithin(result), after);
  }

  private Optional<String> making(Records records, Set<Class<?>> held, int after) {
    return IntStream.rangeClosed(after + 1, former.newest())
        .filter(
            number ->
                classesMadeBy(records, number)
                    .anyMatch(made -> held.stream().anyMatch(made::isAssignableFrom)))
        .mapToObj(number -> former.name(records, number))
        .findFirst();
  }

  /** The last migration that makes records which these declared classes can hold; 0 if none. */
  public int lastMaking(Set<Class<?>> declared) {
    return IntStream.rangeClosed(1, former.newest())
        .filter(
            number ->
                classesMadeBy(Records.EMPTY, number)
                    .anyMatch(made -> declared.stream().anyMatch(it -> areRelated(it, made))))
        .max()
        .orElse(0);
  }

  private static boolean areRelated(Class<?> one, Class<?> other) {
    return one.isAssignableFrom(other) || other.isAssignableFrom(one);
  }

  private Stream<Class<?>> classesMadeBy(Records records, int number) {
    return madeBy(records, number)
        .flatMap(type -> classOf(type, records).stream())
        .filter(FormerResults::isOwn);
  }

  /** A migration keeps the types of its day, so today's are found by their kinds. */
  private Stream<RecordType<?>> madeBy(Records records, int number) {
    Optional<MigrationNote> note = former.note(records, number);
    return Stream.concat(
        former.conversion.steps(number - 1, number).map(Migration.Step::to),
        types.stream()
            .filter(
                type -> note.map(it -> it.targets().anyMatch(type.kind()::equals)).orElse(true)));
  }

  /** A codec of the program's own names no class, but a stored record shows it. */
  private Optional<Class<?>> classOf(RecordType<?> type, Records records) {
    return type.codec() instanceof JsonCodec<?> json
        ? Optional.of(json.type())
        : types.contains(type)
            ? records.all(type).findFirst().map(Object::getClass)
            : Optional.empty();
  }

  /** Names the first migration after this number. */
  public String nameOfNext(Records records, int after) {
    return former.name(records, after + 1);
  }
}

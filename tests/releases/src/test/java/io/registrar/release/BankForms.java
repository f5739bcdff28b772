package io.registrar.release;

import io.registrar.record.Migration;
import io.registrar.record.RecordType;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * The records of {@link Bank} after each of its migrations. Each form has another unit, so a
 * misread shows. Receipts in the baseline name these classes: never rename one.
 */
final class BankForms {
  record Euros(String id, long euros) {}

  record Dimes(String id, long dimes) {}

  record Cents(String id, long cents) {}

  record Mills(String id, long mills) {}

  record Hours(String id, long hours) {}

  record Minutes(String id, long minutes) {}

  /**
   * @param of makes a record from an amount in the first form's unit
   */
  record Form<V>(RecordType<V> type, Class<V> valueClass, BiFunction<String, Long, V> of) {}

  private static final Form<Euros> EUROS = form("account", Euros.class, Euros::id, Euros::new);
  private static final Form<Dimes> DIMES =
      form("account", Dimes.class, Dimes::id, (id, n) -> new Dimes(id, n * 10));
  private static final Form<Cents> CENTS =
      form("account", Cents.class, Cents::id, (id, n) -> new Cents(id, n * 100));
  private static final Form<Mills> MILLS =
      form("account", Mills.class, Mills::id, (id, n) -> new Mills(id, n * 1000));
  private static final Form<Hours> HOURS = form("shift", Hours.class, Hours::id, Hours::new);
  private static final Form<Minutes> MINUTES =
      form("shift", Minutes.class, Minutes::id, (id, n) -> new Minutes(id, n * 60));

  /** All convert the accounts, and only the second the shifts. */
  static final List<Migration> MIGRATIONS =
      List.of(
          Migration.of(1, "dimes")
              .convert(EUROS.type, DIMES.type, it -> new Dimes(it.id, it.euros * 10)),
          Migration.of(2, "cents and minutes")
              .convert(DIMES.type, CENTS.type, it -> new Cents(it.id, it.dimes * 10))
              .convert(HOURS.type, MINUTES.type, it -> new Minutes(it.id, it.hours * 60)),
          Migration.of(3, "mills")
              .convert(CENTS.type, MILLS.type, it -> new Mills(it.id, it.cents * 10)));

  private BankForms() {}

  static Form<?> of(String kind, int migrations) {
    if (kind.equals("shift")) {
      return migrations < 2 ? HOURS : MINUTES;
    }
    return List.<Form<?>>of(EUROS, DIMES, CENTS, MILLS).get(migrations);
  }

  /** A stale record gets a spare copy when it is taken back. The grace keeps it from expiring. */
  private static <V> Form<V> form(
      String kind, Class<V> valueClass, Function<V, String> id, BiFunction<String, Long, V> of) {
    RecordType<V> type =
        RecordType.json(kind, valueClass, id)
            .expiring(
                it -> Optional.of(Instant.EPOCH).filter(any -> id.apply(it).startsWith("stale")),
                Duration.ofDays(1))
            .withGrace(Duration.ofDays(1));
    return new Form<>(type, valueClass, of);
  }
}

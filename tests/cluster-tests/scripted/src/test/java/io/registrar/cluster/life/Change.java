package io.registrar.cluster.life;

import io.registrar.record.Migration;
import io.registrar.spi.RecordKey;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/** A migration as the model knows it. Branch A and branch B give other ones the same numbers. */
record Change(String description, List<Step> steps) {
  static final List<Change> BRANCH_A =
      List.of(
          of("prices in cents", new Step(Form.EUROS, Shape.SAME_ID, Form.CENTS)),
          of(
              "fees become charges",
              new Step(Form.FEE, Shape.SAME_ID, Form.CHARGE),
              new Step(Form.COUPON, Shape.DROPPED, Form.COUPON)),
          of("prices are split", new Step(Form.CENTS, Shape.SPLIT, Form.DIMES)),
          of("charges are fees again", new Step(Form.CHARGE, Shape.SAME_ID, Form.FEE)),
          of("prices get labels", new Step(Form.DIMES, Shape.OTHER_ID, Form.NICKELS)));

  static final List<Change> BRANCH_B =
      List.of(
          of("prices in mills", new Step(Form.EUROS, Shape.SAME_ID, Form.MILLS)),
          of("prices get labels", new Step(Form.MILLS, Shape.OTHER_ID, Form.CENTS)),
          of("fees are checked", new Step(Form.FEE, Shape.CHOOSY, Form.TOLL)),
          of("prices become costs", new Step(Form.CENTS, Shape.SPLIT, Form.QUARTERS)));

  enum Shape {
    SAME_ID,
    /** The new id sorts after the old one in some cases, and before it in others. */
    OTHER_ID,
    /** None, one or two results. */
    SPLIT,
    /** The function throws for some values. */
    CHOOSY,
    DROPPED
  }

  record Step(Form<?> from, Shape shape, Form<?> to) {
    boolean failsOn(Item item) {
      return shape == Shape.CHOOSY && item.worth() % 5 == 0;
    }

    List<Item> apply(Item item) {
      if (failsOn(item)) {
        throw new IllegalArgumentException("this fee is not allowed");
      }
      Item result = item.in(to);
      return switch (shape) {
        case SAME_ID, CHOOSY -> List.of(result);
        case OTHER_ID -> List.of(result.named("ｚ" + item.id()));
        case SPLIT ->
            List.of(result, result.named(item.id() + "➕"))
                .subList(0, (int) ((item.worth() % 4 + 1) / 2));
        case DROPPED -> List.of();
      };
    }

    private <A extends Form.Value, B extends Form.Value> Migration addTo(
        Migration migration, Form<A> former, Form<B> next) {
      Function<A, List<B>> each = it -> apply(former.item(it)).stream().map(next::value).toList();
      return switch (shape) {
        case DROPPED -> migration.drop(former.type());
        case SPLIT -> migration.convertEach(former.type(), next.type(), each);
        default -> migration.convert(former.type(), next.type(), it -> each.apply(it).get(0));
      };
    }
  }

  private static Change of(String description, Step... steps) {
    return new Change(description, List.of(steps));
  }

  Change reworded() {
    return new Change(description + ", in better words", steps);
  }

  /** The same, with a conversion that somebody has added after it ran. */
  Change amended() {
    Step added = new Step(Form.TIP, Shape.OTHER_ID, Form.TIP);
    return new Change(description, Stream.concat(steps.stream(), Stream.of(added)).toList());
  }

  Optional<Step> stepFor(Form.Family family) {
    return steps.stream().filter(it -> it.from.family() == family).findFirst();
  }

  Migration migration(int number) {
    Migration migration = Migration.of(number, description);
    for (Step step : steps) {
      migration = step.addTo(migration, step.from, step.to);
    }
    return migration;
  }

  /** What this record becomes by these migrations; empty if one of them fails on it. */
  static Optional<List<Item>> convert(Item item, List<Change> changes) {
    List<Item> results = List.of(item);
    for (Step step : stepsFor(item.form().family(), changes)) {
      if (results.stream().anyMatch(step::failsOn)) {
        return Optional.empty();
      }
      results = results.stream().flatMap(it -> step.apply(it).stream()).toList();
    }
    return Optional.of(results);
  }

  /** The same for many records. */
  static Optional<Map<RecordKey, Item>> convertAll(Collection<Item> items, List<Change> changes) {
    Map<RecordKey, Item> all = new TreeMap<>();
    for (Item item : items) {
      Optional<List<Item>> results = convert(item, changes);
      if (results.isEmpty()) {
        return Optional.empty();
      }
      results.get().forEach(it -> all.put(it.key(), it));
    }
    return Optional.of(all);
  }

  static List<Step> stepsFor(Form.Family family, List<Change> changes) {
    return changes.stream().flatMap(it -> it.stepFor(family).stream()).toList();
  }

  @Override
  public String toString() {
    return description;
  }
}

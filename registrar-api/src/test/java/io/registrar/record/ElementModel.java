package io.registrar.record;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.registrar.spi.StoredRecord;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/**
 * Knows the identity of each element, which the newer version stores as {@code mark}. The older one
 * lacks that field, and changes, moves, inserts, replaces and removes elements.
 */
final class ElementModel {
  /** Which fields the elements have beside a small count and a state, which both repeat. */
  enum Shape {
    TEXT_ID,
    /** Small numbers, like the count. Its name changes at times, and passes to other elements. */
    NUMBER_ID,
    NAME,
    LONG_NUMBER,
    /** Either may change. */
    TWO_TEXTS,
    ANONYMOUS
  }

  /**
   * @param gains elements that have got another's mark
   * @param losses elements that have lost their own, and got none
   */
  record Score(int gains, int losses, int refusals) {
    Score plus(Score other) {
      return new Score(gains + other.gains, losses + other.losses, refusals + other.refusals);
    }

    static Score of(@Nullable Integer right, @Nullable Integer got) {
      boolean wrong = !Objects.equals(right, got);
      return new Score(wrong && got != null ? 1 : 0, wrong && got == null ? 1 : 0, 0);
    }
  }

  @JsonInclude(JsonInclude.Include.NON_NULL)
  record Older(
      @Nullable Object id,
      @Nullable String name,
      @Nullable String host,
      @Nullable Long serial,
      int count,
      String state) {}

  @JsonInclude(JsonInclude.Include.NON_NULL)
  record Newer(
      @Nullable Object id,
      @Nullable String name,
      @Nullable String host,
      @Nullable Long serial,
      int count,
      String state,
      @Nullable Integer mark) {
    Older seen() {
      return new Older(id, name, host, serial, count, state);
    }

    Newer with(@Nullable String otherName, int otherCount, String otherState) {
      return new Newer(id, otherName, host, serial, otherCount, otherState, mark);
    }
  }

  record NewerList(List<Newer> all) {}

  record OlderList(List<Older> all) {}

  record OlderSet(Set<Older> all) {
    OlderSet {
      all = Set.copyOf(all);
    }
  }

  private static final RecordType<NewerList> NEWER = typeOf(NewerList.class);
  private static final RecordType<OlderList> LIST = typeOf(OlderList.class);
  private static final RecordType<OlderSet> SET = typeOf(OlderSet.class);
  private static final int COUNTS = 100;
  private static final List<String> STATES = List.of("NEW", "RUNS", "DONE");

  Score actual = new Score(0, 0, 0);

  /** What it would be if a changed element stemmed from the one at its index. */
  Score byIndex = new Score(0, 0, 0);

  private final Shape shape;
  private final boolean set;
  private final Random random;
  private int made;

  ElementModel(Shape shape, boolean set, long seed) {
    this.shape = shape;
    this.set = set;
    this.random = new Random(new SplittableRandom(seed).nextLong() + shape.ordinal());
  }

  ElementModel run(int puts) {
    for (int left = puts; left > 0; ) {
      made = 0;
      List<Newer> before = new ArrayList<>();
      for (int size = 1 + random.nextInt(6); size > 0; size--) {
        before.add(element(made));
      }
      List<Newer> after = new ArrayList<>(before);
      for (int edits = 1 + random.nextInt(3); edits > 0; edits--) {
        edit(after);
      }
      if (differ(before) && differ(after)) {
        put(before, after);
        left--;
      }
    }
    return this;
  }

  /** Otherwise nobody could tell which of two is meant. */
  private static boolean differ(List<Newer> all) {
    return new HashSet<>(seen(all)).size() == all.size();
  }

  private Newer element(@Nullable Integer mark) {
    int number = made++;
    return new Newer(
        shape == Shape.TEXT_ID ? "e" + number : shape == Shape.NUMBER_ID ? (Object) number : null,
        Set.of(Shape.NAME, Shape.TWO_TEXTS, Shape.NUMBER_ID).contains(shape) ? "n" + number : null,
        shape == Shape.TWO_TEXTS ? "h" + number : null,
        shape == Shape.LONG_NUMBER ? (Long) (70_000L + number) : null,
        random.nextInt(COUNTS),
        state(),
        mark);
  }

  private String state() {
    return STATES.get(random.nextInt(STATES.size()));
  }

  private void edit(List<Newer> all) {
    int at = random.nextInt(Math.max(1, all.size()));
    switch (all.isEmpty() ? 0 : random.nextInt(6)) {
      case 0 -> all.add(random.nextInt(all.size() + 1), element(null));
      case 1 -> all.remove(at);
      case 2 -> all.set(at, element(null));
      case 3 -> all.add(random.nextInt(all.size()), all.remove(at));
      default -> all.set(at, changed(all.get(at)));
    }
  }

  private Newer changed(Newer it) {
    if ((shape == Shape.TWO_TEXTS || shape == Shape.NUMBER_ID) && random.nextInt(3) == 0) {
      String name = "n" + (shape == Shape.NUMBER_ID ? random.nextInt(6) : made++);
      return it.with(name, it.count, it.state);
    }
    return random.nextBoolean()
        ? it.with(it.name, random.nextInt(COUNTS), it.state)
        : it.with(it.name, it.count, state());
  }

  private void put(List<Newer> before, List<Newer> after) {
    List<StoredRecord> stored = Records.EMPTY.with(NEWER, new NewerList(before)).stored().toList();
    Map<Older, @Nullable Integer> right = new HashMap<>();
    after.forEach(it -> right.put(it.seen(), it.mark));
    scoreByIndex(asWritten(before), asWritten(after));
    Records written;
    try {
      written =
          set
              ? Records.load(stored, List.of(SET)).with(SET, new OlderSet(Set.copyOf(seen(after))))
              : Records.load(stored, List.of(LIST)).with(LIST, new OlderList(seen(after)));
    } catch (IllegalArgumentException refusal) {
      actual = actual.plus(new Score(0, 0, 1));
      return;
    }
    for (Newer it : NEWER.decode(written.bytes(NEWER.key("a")).orElseThrow()).all()) {
      actual = actual.plus(Score.of(right.get(it.seen()), it.mark));
    }
  }

  /** In the order in which the older version writes them. */
  private List<Newer> asWritten(List<Newer> all) {
    if (!set) {
      return all;
    }
    List<Older> order = LIST.decode(SET.encode(new OlderSet(Set.copyOf(seen(all))), null)).all();
    return all.stream().sorted(Comparator.comparingInt(it -> order.indexOf(it.seen()))).toList();
  }

  private void scoreByIndex(List<Newer> before, List<Newer> after) {
    List<Older> former = seen(before);
    List<Older> present = seen(after);
    for (int i = 0; i < after.size(); i++) {
      int from = former.indexOf(present.get(i));
      if (from < 0 && i < former.size() && !present.contains(former.get(i))) {
        from = i;
      }
      byIndex = byIndex.plus(Score.of(after.get(i).mark, from < 0 ? null : before.get(from).mark));
    }
  }

  private static List<Older> seen(Collection<Newer> all) {
    return all.stream().map(Newer::seen).toList();
  }

  private static <V> RecordType<V> typeOf(Class<V> type) {
    return RecordType.json("any", type, any -> "a");
  }
}

package io.registrar.tck;

import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * [Internal] Every rule of the storage contract: those that have tests, and those that have none,
 * and why.
 *
 * @hidden
 */
public final class RuleCatalogue {
  /** All numbers, as the contract counts them, and the histories, which check many together. */
  static final List<String> NUMBERS =
      List.of(
          "1.1",
          "1.2",
          "1.3",
          "1.4",
          "2.1",
          "2.2",
          "2.3",
          "2.4",
          "2.5",
          "3.1",
          "3.2",
          "3.3",
          "3.4",
          "3.5",
          "4.1",
          "4.2",
          "4.3",
          "5.1",
          "5.2",
          "5.3",
          "5.4",
          "6.1",
          "6.2",
          "6.3",
          "6.4",
          "6.5",
          "7.1",
          "7.2",
          "7.3",
          "7.4",
          "8.1",
          "8.2",
          "8.3",
          "9.1",
          "9.2",
          "9.3",
          "9.4",
          "9.5",
          "10",
          "11",
          HistoryRules.NUMBER);

  /** The rules, or parts of rules, that the kit does not test, with the reason. */
  static final Map<String, String> UNTESTED = untested();

  private RuleCatalogue() {}

  /** The number of every rule, in the contract's order. */
  public static List<String> numbers() {
    return NUMBERS;
  }

  /** How many tests the kit has. */
  public static int testCount() {
    return tests().size();
  }

  /** The kit's tests, by name. */
  static List<Method> tests() {
    List<Method> tests = new ArrayList<>();
    for (Class<?> group : StorageTck.class.getInterfaces()) {
      Arrays.stream(group.getDeclaredMethods())
          .filter(method -> method.isAnnotationPresent(Rule.class))
          .forEach(tests::add);
    }
    tests.sort((a, b) -> a.getName().compareTo(b.getName()));
    return tests;
  }

  private static Map<String, String> untested() {
    Map<String, String> reasons = new TreeMap<>();
    reasons.put("11 offerCopies", "needs damage while a session is open");
    reasons.put("11 MembershipAdmin", "needs control over the storage's members");
    reasons.put("11 Storage.membershipAdmin", "needs control over the storage's members");
    reasons.put("6.1 Election.failIfReopeningIsDue", "needs an engine that has failed for good");
    reasons.put("11 without blocking", "needs an engine that hangs");
    reasons.put("2.2 and 5.4 documentation", "needs a reader of the backend's manual");
    reasons.put("4.3 a stalled snapshot", "needs an engine that hangs");
    reasons.put("5.3 after damage", "needs damage while a session is open");
    reasons.put("5.4 wording and prompt interrupts", "only a message and the flag are checked");
    reasons.put(
        "6.1 within 10 seconds",
        "checked only behind the kit's proxy, and not beside a call that hangs");
    reasons.put("7.1 repair, stale copies", "needs control over the engine's copies");
    reasons.put("7.2 levels, foreign and inactive registries", "the registrar checks these");
    reasons.put("2.2 loss of a minority", "needs control over the storage's members");
    reasons.put("7.4 overridden settings", "only the backend knows which settings it overrides");
    reasons.put("8.2 in the configured time", "only the backend knows the length of its lease");
    return Collections.unmodifiableMap(reasons);
  }
}

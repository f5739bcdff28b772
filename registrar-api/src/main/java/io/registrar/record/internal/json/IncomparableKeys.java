package io.registrar.record.internal.json;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Rewords Jackson's failure to sort a map, which advises a switch that records do not have. */
final class IncomparableKeys {
  /**
   * Only the text tells this failure from others. Jackson 2.18 passes on that of a failed cast. A
   * null key fails with the same words, but another type of key would not help there.
   */
  private static final Pattern FAILURE =
      Pattern.compile(
          "Cannot order Map entries by key of incomparable type (?!\\[null\\])`?([^`,]+)"
              + "|class (\\S+) cannot be cast to class java\\.lang\\.Comparable");

  private IncomparableKeys() {}

  /** Keeps the path that the message begins with, and any other message as it is. */
  static String reword(String message) {
    Matcher failure = FAILURE.matcher(message);
    if (!failure.find()) {
      return message;
    }
    return message.substring(0, failure.start())
        + "a map's keys are stored in order and must be Comparable, which "
        + (failure.group(1) != null ? failure.group(1) : failure.group(2))
        + " is not; use strings as keys, such as a currency's code or a locale's language tag";
  }
}

package io.registrar.log.internal.storage;

import java.io.IOException;
import java.util.Locale;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Segments are numbered from 1, and named so that a listing shows them in order. */
final class SegmentName {
  /** The suffix of a segment that is not published yet. */
  static final String UNFINISHED = ".new";

  private static final Pattern NAME = Pattern.compile("segment-([0-9]{10,18})\\.log");

  /**
   * Version 0.1 wrote the number in the locale's digits. Under another charset, these may not even
   * decode as digits.
   */
  private static final Pattern LOCALIZED_NAME = Pattern.compile("segment-\\P{ASCII}+\\.log");

  private SegmentName() {}

  static String of(long number) {
    return String.format(Locale.ROOT, "segment-%010d.log", number);
  }

  static Optional<Long> number(String name) {
    Matcher match = NAME.matcher(name);
    return match.matches() ? Optional.of(Long.valueOf(match.group(1))) : Optional.empty();
  }

  static boolean hasLocalizedDigits(String name) {
    return LOCALIZED_NAME.matcher(name).matches();
  }

  /** The segments of a directory, in order. */
  static TreeMap<Long, String> in(Directory directory) throws IOException {
    TreeMap<Long, String> segments = new TreeMap<>();
    for (String name : directory.names()) {
      number(name).ifPresent(number -> segments.put(number, name));
    }
    return segments;
  }
}

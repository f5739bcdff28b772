package io.registrar.record;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.util.Random;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Changes stored JSON in one place, as damage, an editor or another version of its type would. */
final class DamagedJson {
  private static final Pattern TOKEN = Pattern.compile("\"[^\"]*+\"|[\\w.-]++");
  private static final Pattern FIELD = Pattern.compile(",?\"\\w++\":(\"[^\"]*+\"|[\\w.-]++)");

  // Each character is one byte, so that some of these are malformed UTF-8.
  private static final String[] FRAGMENTS =
      """
      , : { } [ ] " \\ . - E e + 0 1 6 9 00 -0 -0.0 1. .5 1.00 1.0E999 1.0E-7 1E+3 0E-10 0.0 -1
      null true false "" {} [] 2147483648 9223372036854775807 9223372036854775808
      -9223372036854775808 18446744073709551617 9007199254740993.0 ,"later":1 \\u0041 \\n \\/
      \303\251 \355\240\200 \300\200 "A" "a" "5" "pt1s" "P1D" "2023-02-29T00:00:00Z"
      "2016-12-31T23:59:60Z" "0000-01-01T00:00:00.1Z" "1-1-1-1-1"
      """
          .split("\\s+");

  private DamagedJson() {}

  static byte[] of(byte[] stored, Random random) {
    return changed(new String(stored, ISO_8859_1), random).getBytes(ISO_8859_1);
  }

  private static String changed(String json, Random random) {
    int at = random.nextInt(json.length() + 1);
    String before = json.substring(0, at);
    String after = json.substring(Math.min(json.length(), at + random.nextInt(2)));
    String fragment = FRAGMENTS[random.nextInt(FRAGMENTS.length)];
    return switch (random.nextInt(11)) {
      case 0 -> before + after;
      case 1 -> before + (char) random.nextInt(256) + after;
      case 2 -> before + random.nextInt(10) + after;
      case 3 -> before + fragment + after;
      case 4 -> before + FIELD.matcher(json.substring(at)).replaceFirst("");
      case 5 -> before + FIELD.matcher(json.substring(at)).replaceFirst("$0$0");
      case 6 -> json.substring(0, json.length() - 1) + ",\"later\":[1]}";
      default -> {
        int value = json.indexOf(random.nextInt(4) == 0 ? ',' : ':', at) + 1;
        yield json.substring(0, value)
            + TOKEN.matcher(json.substring(value)).replaceFirst(Matcher.quoteReplacement(fragment));
      }
    };
  }
}

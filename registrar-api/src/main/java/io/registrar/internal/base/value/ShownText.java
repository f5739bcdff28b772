package io.registrar.internal.base.value;

import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A setting's value as a refusal may repeat it: in one line, with invisible characters spelt out,
 * and without a URL's login. A refused URL may be malformed, so in doubt more is hidden.
 */
public final class ShownText {
  private static final Pattern LOGIN = Pattern.compile("(?s)(://).*@|^[^@:/]*:(?!//).*@");
  private static final Pattern PASSWORD = Pattern.compile("(?is)([?&;]\\w*password\\d?=).+");
  private static final Pattern INVISIBLE = Pattern.compile("[\\p{Cc}\\p{Cf}\\p{Z}&&[^ ]]");
  private static final Pattern QUOTED = Pattern.compile("(?<!\\w)'([^']+)'");

  private ShownText() {}

  /** The value, fit for a message. */
  public static String of(String value) {
    return INVISIBLE
        .matcher(withoutSecrets(value))
        .replaceAll(it -> String.format(Locale.ROOT, "<U+%04X>", it.group().codePointAt(0)));
  }

  /** Whether the value has a URL's login or password. */
  public static boolean hasSecret(String value) {
    return !withoutSecrets(value).equals(value);
  }

  /** Somebody's message, which may repeat the value or quote a part of it, made fit to be shown. */
  public static String in(String message, String value) {
    String shown = of(value);
    if (shown.equals(value)) {
      return message;
    }
    String safe = message.replace(value, shown);
    for (String item : value.split(",", -1)) { // an apostrophe in it would end the quotation below
      safe = safe.replace("'" + item + "'", "'" + part(item, value) + "'");
    }
    return QUOTED
        .matcher(safe)
        .replaceAll(it -> Matcher.quoteReplacement("'" + part(it.group(1), value) + "'"));
  }

  private static String part(String quoted, String value) {
    if (!has(value, quoted)) {
      return quoted;
    }
    return of(has(withoutSecrets(value), quoted) ? quoted : value);
  }

  private static boolean has(String text, String part) {
    return text.toLowerCase(Locale.ROOT).contains(part.toLowerCase(Locale.ROOT));
  }

  private static String withoutSecrets(String value) {
    String cut = PASSWORD.matcher(value).replaceFirst("$1...");
    return LOGIN.matcher(cut).replaceFirst("$1...@");
  }
}

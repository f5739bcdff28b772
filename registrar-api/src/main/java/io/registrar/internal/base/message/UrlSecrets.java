package io.registrar.internal.base.message;

import java.util.regex.Pattern;

/** Takes the passwords out of URLs, for text that is stored, logged or sent to others. */
public final class UrlSecrets {
  private static final Pattern LOGIN = Pattern.compile("://[^/]*@");

  /** A driver's parameter, such as {@code sslpassword}. A shell's quote may end the URL. */
  private static final Pattern PARAMETER =
      Pattern.compile("(?i)([?&]\\w*password=)[^&\\s]*?(?='?(?:[&\\s]|$))");

  private UrlSecrets() {}

  /** The text with three dots in place of each secret. */
  public static String hiddenIn(String text) {
    return PARAMETER.matcher(LOGIN.matcher(text).replaceAll("://...@")).replaceAll("$1...");
  }
}

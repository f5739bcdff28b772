package io.registrar.internal.base.value;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URLDecoder;
import java.net.URLEncoder;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A master's id is random, and may end with the name of its application: {@code UUID@NAME}, with
 * the name encoded as in a URL. So the name reaches every master together with the leader's
 * address, through any election and any release. A stored format.
 */
public final class MasterIds {
  private static final int LONGEST_NAME = 200;
  private static final Pattern NAMED =
      Pattern.compile("[0-9a-f-]{36}@((?:[\\w.*+-]|%[0-9A-F]{2})++)");

  private MasterIds() {}

  /**
   * @param application empty for none
   * @throws IllegalArgumentException if the name is too long, or has a control character
   */
  public static String draw(String application) {
    String name = URLEncoder.encode(application, UTF_8);
    if (name.length() > LONGEST_NAME || application.chars().anyMatch(Character::isISOControl)) {
      throw new IllegalArgumentException(
          "an application's name may have no control character, and at most "
              + LONGEST_NAME
              + " characters when it is encoded as in a URL");
    }
    return UUID.randomUUID() + (name.isEmpty() ? "" : "@" + name);
  }

  public static Optional<String> applicationOf(String id) {
    Matcher named = NAMED.matcher(id);
    return named.matches()
        ? Optional.of(URLDecoder.decode(named.group(1), UTF_8))
        : Optional.empty();
  }
}

package io.registrar.record;

/**
 * [Internal] Validates role names, as used for quotas and weights: paths such as {@code eng/build}.
 *
 * @hidden
 */
public final class Roles {
  private static final int MAX_LENGTH = 255;

  private Roles() {}

  /**
   * Returns the name if it is well formed: 1 to 255 characters; words joined by {@code /}, none of
   * them empty, {@code .}, {@code ..} or {@code *}, none beginning with {@code -}, without blanks,
   * control characters and backslashes. The role {@code *} alone is well formed too.
   *
   * @throws IllegalArgumentException if it is not; the message says why
   */
  public static String require(String role) {
    if (role == null || role.isEmpty() || role.length() > MAX_LENGTH) {
      throw new IllegalArgumentException(
          "a role's name must be 1 to " + MAX_LENGTH + " characters");
    }
    if (!role.equals("*")) {
      for (String word : role.split("/", -1)) {
        requireWord(role, word);
      }
    }
    return role;
  }

  private static void requireWord(String role, String word) {
    boolean odd =
        word.chars()
            .anyMatch(c -> Character.isWhitespace(c) || Character.isISOControl(c) || c == '\\');
    if (word.isEmpty()
        || word.equals(".")
        || word.equals("..")
        || word.equals("*")
        || word.startsWith("-")
        || odd) {
      throw new IllegalArgumentException(
          "'"
              + role
              + "' is not a valid role name: its segments, joined by /, must not be empty, '.',"
              + " '..' or '*', begin with '-', or contain whitespace, a control character or a"
              + " backslash");
    }
  }
}

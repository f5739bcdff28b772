package io.registrar.snapshot;

/**
 * Recognises the usual stored value: JSON in ASCII, without white space. It never accepts what
 * Jackson refuses, and saves about two fifths of the time that writing a snapshot file takes.
 */
final class CompactJson {
  // All are within Jackson's limits.
  private static final int DEEPEST = 100;
  private static final int LONGEST_NAME = 1_000;
  private static final int LONGEST_NUMBER = 100;

  private final byte[] bytes;
  private int at;

  private CompactJson(byte[] bytes) {
    this.bytes = bytes;
  }

  /** False says nothing: the bytes may be JSON of another spelling. */
  static boolean matches(byte[] bytes) {
    CompactJson json = new CompactJson(bytes);
    return json.value(0) && json.at == bytes.length;
  }

  private boolean value(int depth) {
    if (accept('"')) {
      return restOfString();
    }
    boolean isObject = accept('{');
    if (!isObject && !accept('[')) {
      return word("true") || word("false") || word("null") || number();
    }
    char closing = isObject ? '}' : ']';
    if (accept(closing)) {
      return true;
    }
    do {
      if (depth == DEEPEST || (isObject && !name()) || !value(depth + 1)) {
        return false;
      }
    } while (accept(','));
    return accept(closing);
  }

  private boolean name() {
    int from = at;
    return accept('"') && restOfString() && at - from <= LONGEST_NAME && accept(':');
  }

  private boolean restOfString() {
    for (int i = at; i < bytes.length && bytes[i] >= ' '; i++) { // those outside ASCII are negative
      if (bytes[i] == '"') {
        at = i + 1;
        return true;
      }
      if (bytes[i] == '\\' && (++i == bytes.length || "\"\\/bfnrt".indexOf(bytes[i]) < 0)) {
        return false;
      }
    }
    return false;
  }

  private boolean number() {
    int from = at;
    accept('-');
    return (accept('0') || digits()) && (!accept('.') || digits()) && at - from <= LONGEST_NUMBER;
  }

  private boolean digits() {
    int from = at;
    while (at < bytes.length && bytes[at] >= '0' && bytes[at] <= '9') {
      at++;
    }
    return at > from;
  }

  private boolean word(String word) {
    for (int i = 0; i < word.length(); i++) {
      if (at + i == bytes.length || bytes[at + i] != word.charAt(i)) {
        return false;
      }
    }
    at += word.length();
    return true;
  }

  private boolean accept(char expected) {
    boolean isNext = at < bytes.length && bytes[at] == expected;
    if (isNext) {
      at++;
    }
    return isNext;
  }
}

package io.registrar.admin.internal.repair;

import io.registrar.Refusal;
import io.registrar.internal.base.disk.SavedText;
import io.registrar.spi.RecordKey;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Turns JSON as an editor or a shell has saved it into one line of UTF-8. The codec would read the
 * other forms too, but SQL views, streams and responses pass stored bytes on as they are.
 */
final class SavedJson {
  private static final Pattern RECORD_LINE =
      Pattern.compile("\\{\"kind\":\"([^\"]+)\",\"id\":\".*?\",\"(json|base64)\":.*}");
  private static final String WHITE_SPACE = " \t\r\n";

  private SavedJson() {}

  /** The text in UTF-8, without a byte-order mark. */
  static byte[] inUtf8(byte[] saved) throws Refusal {
    try {
      return SavedText.decode(saved).getBytes(StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new Refusal(Refusal.Cause.INVALID, "the value is not in UTF-8; save it as UTF-8");
    }
  }

  /**
   * One line stays as it is, so that a stored value comes back exactly.
   *
   * @param json well-formed, or dropping its white space could join two tokens
   */
  static byte[] inOneLine(byte[] json) {
    String text = new String(json, StandardCharsets.UTF_8);
    if (text.indexOf('\n') < 0 && text.indexOf('\r') < 0) {
      return json;
    }
    StringBuilder line = new StringBuilder();
    boolean quoted = false;
    boolean escaped = false;
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      if (quoted || WHITE_SPACE.indexOf(c) < 0) {
        line.append(c);
      }
      quoted ^= c == '"' && !escaped;
      escaped = c == '\\' && !escaped;
    }
    return line.toString().getBytes(StandardCharsets.UTF_8);
  }

  /** Such a line has the right id, so a type might read it as a value that lacks all else. */
  static boolean isRecordLine(RecordKey key, byte[] json) {
    Matcher line = RECORD_LINE.matcher(new String(inOneLine(json), StandardCharsets.UTF_8));
    return line.matches() && line.group(1).equals(key.kind());
  }
}

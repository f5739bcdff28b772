package io.registrar.log;

import java.util.Arrays;

/**
 * [For embedders] An entry of the log.
 *
 * @param position increasing but not consecutive, because the log uses some positions internally
 * @param content the appended bytes, owned by the caller
 */
@SuppressWarnings("ArrayRecordComponent")
public record LogEntry(long position, byte[] content) {
  @Override
  public boolean equals(Object other) {
    return other instanceof LogEntry that
        && position == that.position
        && Arrays.equals(content, that.content);
  }

  @Override
  public int hashCode() {
    return 31 * Long.hashCode(position) + Arrays.hashCode(content);
  }

  @Override
  public String toString() {
    return "entry " + position + " of " + content.length + " bytes";
  }
}

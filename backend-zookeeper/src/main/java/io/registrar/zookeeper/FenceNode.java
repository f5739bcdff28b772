package io.registrar.zookeeper;

import io.registrar.spi.DamagedException;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What the fence node says: a line such as {@code 1c9f2b00 epoch=7 session=5d.. owner=m1}. Only
 * takeovers write it, and every commit has the condition that nobody has written it since; so a
 * takeover does not compete with the commits that it ends.
 *
 * @param epoch of the latest takeover
 * @param session drawn at random by the takeover, so that it knows its own write again
 * @param owner who took over, for people to read
 */
record FenceNode(long epoch, long session, String owner) {
  static final FenceNode OF_NEW_REGISTRY = new FenceNode(0, 0, "nobody");

  /** Version 0.1 has written the epoch in the digits of the machine's language. */
  private static final Pattern LINE =
      Pattern.compile("epoch=(\\p{Nd}{1,19}) session=([0-9a-f]{16}) owner=([^\\n]*)\\n");

  FenceNode {
    owner = printable(owner);
  }

  byte[] encode() {
    return NodeChecksum.sealed(
        String.format(Locale.ROOT, "epoch=%d session=%016x owner=%s\n", epoch, session, owner),
        new byte[0]);
  }

  /**
   * Reads the fence node's data.
   *
   * @throws DamagedException if it is not what was written
   */
  static FenceNode decode(String path, byte[] data) throws DamagedException {
    NodeChecksum.require(path, data);
    Matcher line = LINE.matcher(NodeChecksum.text(data, data.length, StandardCharsets.UTF_8));
    if (!line.matches()) {
      throw new DamagedException("the ZooKeeper node " + path + " holds no fence");
    }
    try {
      return new FenceNode(
          Long.parseLong(line.group(1)), Long.parseUnsignedLong(line.group(2), 16), line.group(3));
    } catch (NumberFormatException e) {
      throw new DamagedException("the ZooKeeper node " + path + " holds no fence", e);
    }
  }

  private static String printable(String owner) {
    StringBuilder text = new StringBuilder();
    owner
        .codePoints()
        .limit(256)
        .map(c -> Character.isISOControl(c) || (c >= 0xd800 && c <= 0xdfff) ? '?' : c)
        .forEach(text::appendCodePoint);
    return text.toString();
  }
}

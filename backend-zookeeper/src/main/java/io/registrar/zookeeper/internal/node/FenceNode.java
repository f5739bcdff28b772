package io.registrar.zookeeper.internal.node;

import io.registrar.internal.base.backend.DamageAdvice;
import io.registrar.spi.DamagedException;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The fence node's content: a line such as {@code 1c9f2b00 epoch=7 session=5d.. owner=m1}. Only
 * takeovers write it, and every commit is conditional on it being unchanged, so a takeover does not
 * contend with the commits that it fences.
 *
 * @param epoch of the latest takeover
 * @param session a random value by which the takeover recognises its own write
 * @param owner a human-readable label of the new holder
 */
public record FenceNode(long epoch, long session, String owner) {
  public static final FenceNode OF_NEW_REGISTRY = new FenceNode(0, 0, "nobody");

  /** Release 0.1 wrote the epoch in the default locale's digits. */
  private static final Pattern LINE =
      Pattern.compile("epoch=(\\p{Nd}{1,19}) session=([0-9a-f]{16}) owner=([^\\n]*)\\n");

  public FenceNode {
    owner = printable(owner);
  }

  public byte[] encode() {
    return NodeChecksum.sealed(
        String.format(Locale.ROOT, "epoch=%d session=%016x owner=%s\n", epoch, session, owner),
        new byte[0]);
  }

  /**
   * Reads the fence node's data.
   *
   * @throws DamagedException if it is corrupt
   */
  public static FenceNode decode(String path, byte[] data) throws DamagedException {
    NodeChecksum.require(path, data, DamageAdvice::backup);
    Matcher line = LINE.matcher(NodeChecksum.text(data, data.length, StandardCharsets.UTF_8));
    if (!line.matches()) {
      throw new DamagedException(
          DamageAdvice.backup("the ZooKeeper node " + path + " holds no fence"));
    }
    try {
      return new FenceNode(
          Long.parseLong(line.group(1)), Long.parseUnsignedLong(line.group(2), 16), line.group(3));
    } catch (NumberFormatException e) {
      throw new DamagedException(
          DamageAdvice.backup("the ZooKeeper node " + path + " holds no fence"), e);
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

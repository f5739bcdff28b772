package io.registrar.zookeeper.internal.node;

import java.util.ArrayList;
import java.util.List;
import org.apache.zookeeper.Op;

/**
 * The fence and head nodes as read or written at one moment.
 *
 * @param fence the fence node's content
 * @param fenceZnodeVersion its znode version, which conditional operations expect
 * @param head the head node's content
 * @param headZnodeVersion its znode version
 * @param zxid the latest transaction that wrote either node; it only grows. Anything that the same
 *     request read before them is as of that transaction or a later one
 */
public record FenceAndHead(
    FenceNode fence, int fenceZnodeVersion, HeadNode head, int headZnodeVersion, long zxid) {
  /** This session's epoch. */
  public long epoch() {
    return fence.epoch();
  }

  public long version() {
    return head.version();
  }

  /** The older of two. */
  public FenceAndHead orEarlier(FenceAndHead other) {
    return other.zxid < zxid ? other : this;
  }

  /** The newer of two. */
  public FenceAndHead orLater(FenceAndHead other) {
    return other.zxid > zxid ? other : this;
  }

  /** Checks that succeed only while the fence and head are unchanged. */
  public List<Op> checks(Layout layout) {
    return List.of(
        Op.check(layout.fence(), fenceZnodeVersion), Op.check(layout.head(), headZnodeVersion));
  }

  /** The operations that write the fence if it is unchanged. */
  public List<Op> replaceFence(Layout layout, FenceNode next) {
    return replace(layout.fence(), next.encode(), fenceZnodeVersion);
  }

  /**
   * The operations that write the head if fence and head are unchanged. Rule 3.2, the fence: every
   * acquire rewrites the fence node, so the check fails the whole {@code multi} of an earlier
   * session, records included (rule 2.1).
   */
  public List<Op> replaceHead(Layout layout, HeadNode next) {
    List<Op> request = new ArrayList<>();
    request.add(Op.check(layout.fence(), fenceZnodeVersion));
    request.addAll(replace(layout.head(), next.encode(), headZnodeVersion));
    return request;
  }

  /** The position after the head was written under this fence. */
  public FenceAndHead withHead(HeadNode next, int count, long at) {
    return new FenceAndHead(fence, fenceZnodeVersion, next, count, at);
  }

  /**
   * Writes a node if its znode version matches.
   *
   * <p>The 32-bit version eventually wraps to -1, which ZooKeeper treats as "any version". A second
   * write in the same request skips that value.
   */
  private static List<Op> replace(String path, byte[] data, int count) {
    Op step = Op.setData(path, data, count);
    return count == -2 ? List.of(step, Op.setData(path, data, -1)) : List.of(step);
  }
}

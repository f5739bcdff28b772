package io.registrar.spi.support;

import io.registrar.spi.DamagedException;
import io.registrar.spi.IncompatibleException;
import io.registrar.spi.StorageException;
import io.registrar.spi.UnavailableException;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;

/**
 * [For backend authors] One object of at most 4 KiB in the engine, which a {@link CellElection}
 * reads and swaps. Each registry has its own. It is absent until the election creates it; nothing
 * else may write, delete, restore or expire it while a candidate runs.
 *
 * <p>All calls on the cell, by all processes, take effect atomically and in one order, and a call
 * sees every write that was acknowledged or read before it began. An acknowledged write is durable.
 *
 * <p>Methods are called by several threads at once, and may block. They should end within their
 * timeout, which is more than zero: the election stops waiting then, but never interrupts a call,
 * and has few threads. They throw {@link UnavailableException} if the engine did not answer, and
 * {@link DamagedException} or {@link IncompatibleException} as any call of a storage does.
 *
 * <p>Unlike a commit, <b>a write that throws may have taken effect, or may do so at any later
 * time</b>, provided that its condition holds at that moment. The election finds that out by
 * itself. So a client may also repeat a write, with the same condition, and answer false because
 * its first attempt succeeded. Only true must be certain.
 *
 * @since 1.1.0
 */
public interface ElectionCell {
  /** The content and the tag that belong together; empty only if the cell is certainly absent. */
  Optional<Tagged> read(Duration timeout) throws StorageException;

  /**
   * Writes the bytes if the cell is absent.
   *
   * @return true only if they were written
   */
  boolean create(byte[] bytes, Duration timeout) throws StorageException;

  /**
   * Writes the bytes if the cell exists and still has the tag.
   *
   * @param tag from an earlier {@link #read}
   * @return true only if they were written
   */
  boolean replace(String tag, byte[] bytes, Duration timeout) throws StorageException;

  /**
   * [For backend authors] What a cell held at one moment. Immutable.
   *
   * @since 1.1.0
   */
  final class Tagged {
    private final byte[] bytes;
    private final String tag;

    /**
     * Copies the bytes.
     *
     * @param tag never the same for different bytes of this cell: a revision, a hash or the bytes
     *     themselves. It may be derived from the content, because no two writes of an election are
     *     equal. A time of modification will not do.
     */
    public Tagged(byte[] bytes, String tag) {
      this.bytes = bytes.clone();
      this.tag = Objects.requireNonNull(tag, "tag");
    }

    /** A copy of the content. */
    public byte[] bytes() {
      return bytes.clone();
    }

    /** The condition under which this content is replaced. */
    public String tag() {
      return tag;
    }
  }
}

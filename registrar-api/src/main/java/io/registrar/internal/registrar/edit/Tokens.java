package io.registrar.internal.registrar.edit;

import io.registrar.Refusal;

/**
 * The fencing tokens that one commit has given out so far, and why tokens only rise.
 *
 * <p>A token is the registry's <em>position</em> before its commit, followed by 16 bits that count
 * within that commit. The position is the version plus {@code RegistryHeader.tokenOffset}, which is
 * 0 unless the registry replaces a lost one. No record remembers the last token. It is enough that
 * the count never overflows, and that after a commit with tokens every commit begins at a higher
 * position:
 *
 * <ol>
 *   <li><b>Within a commit</b>, each operation counts on from the one before it. It begins below
 *       2^15 and takes at most 2^15 tokens, so the count fits its bits. A position too high for the
 *       other bits is refused.
 *   <li><b>From commit to commit</b>, the storage raises the version. Taking a token forces a
 *       commit ({@link Draft#fencingToken}), even if no record changes. A batch that is decided
 *       during the commit before it counts from the next position ({@link #following}), and is
 *       discarded if that commit fails.
 *   <li><b>At a takeover</b>, the new leader fences the old one and starts from the version at the
 *       fence, which includes every acknowledged commit. The old leader may still compute tokens,
 *       but cannot commit them.
 *   <li><b>An unknown outcome</b> ends the registrar, so the next commit follows a takeover. If the
 *       commit in doubt happened, the version is past its tokens. If it did not, they are used
 *       again, like those of a refused operation or a failed commit, but no result or record has
 *       shown them.
 *   <li><b>A move or a restore</b> makes a new registry without the source's offset. Its versions
 *       begin {@code RegistryImport.AHEAD}, which is 2^32, beyond the source's position at the
 *       start of the move or in the backup ({@code MoveTarget.take}, {@code RegistryImport.run}).
 *       That gap covers what the source has committed since. A move that is taken back leaves such
 *       a gap beyond its target ({@code MovedRegistry.takeBack}).
 *   <li><b>A restore in place</b> begins its versions a gap beyond the position of the registry
 *       that it replaces, and has no offset ({@code RaisedOrigin}).
 *   <li><b>An accepted loss</b> names a version that a master has seen, and the position goes 2^32
 *       beyond it ({@code AcceptedLosses.beyond}), to cover commits that this master missed. A
 *       registry that was rolled back raises its version. One that replaces another raises its
 *       offset, because a higher version would hide a rollback of its own. Accepting fences the
 *       leader, so the offset is constant in a term.
 * </ol>
 *
 * <p>The guarantee is for tokens of committed operations. It assumes that the storage keeps what it
 * has acknowledged, and that fewer than 2^32 commits fall into each gap. Tokens can repeat or go
 * back in these cases:
 *
 * <ul>
 *   <li>The storage is rolled back, and is led by a master whose witness has not seen the lost
 *       commits.
 *   <li>A backup is restored twice, or is older than a move or a restore, and the loss of the later
 *       registry is not accepted. The gap does not reach beyond that registry, which had a gap of
 *       its own.
 *   <li>A registry with an offset is lost, and its successor begins empty or from a backup without
 *       that offset. The name of a loss has the version, but not the offset.
 *   <li>A registry with an offset is moved or restored by release 1.1.0 or older, which ignores it.
 *   <li>Release 1.6.0 or older accepts a ninth or later loss of another registry. It keeps the
 *       latest eight, and the offset may have come from an earlier one.
 * </ul>
 *
 * @param position the version that the commit builds on, plus the header's offset for tokens
 * @param taken how many tokens the commit has given out
 */
public record Tokens(long position, int taken) {
  /** For an edit that no embedder's operation sees. */
  public static final Tokens NONE = new Tokens(0, 0);

  private static final int BITS = 16;

  /** The highest position that has tokens. */
  public static final long LAST_POSITION = Long.MAX_VALUE >> BITS;

  /** An operation begins in a commit that has used less than half of its tokens. */
  private static final int MOST_IN_OPERATION = 1 << (BITS - 1);

  /** Those of the next commit, which has the next version. */
  public Tokens following() {
    return new Tokens(position + 1, 0);
  }

  /** Whether another operation may begin in this commit. */
  public boolean hasRoom() {
    return taken < MOST_IN_OPERATION;
  }

  /**
   * @param first as it was when the operation began
   */
  Tokens andOneMore(Tokens first) throws Refusal {
    if (taken - first.taken >= MOST_IN_OPERATION) {
      throw new Refusal(
          Refusal.Cause.LIMIT,
          "one operation may take " + MOST_IN_OPERATION + " fencing tokens; split it");
    }
    if (position > LAST_POSITION) {
      throw new Refusal(
          Refusal.Cause.LIMIT,
          "the registry's version is too high for a fencing token: " + position);
    }
    return new Tokens(position, taken + 1);
  }

  long last() {
    return (position << BITS) + taken;
  }
}

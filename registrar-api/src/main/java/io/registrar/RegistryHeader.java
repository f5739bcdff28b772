package io.registrar;

import io.registrar.record.Digest;
import io.registrar.record.JsonCodec;
import io.registrar.record.Records;
import io.registrar.spi.Header;
import io.registrar.spi.RecordKey;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * What the registrar keeps in the head of every storage, as JSON, and moves with each commit.
 *
 * @param registry which registry this is, drawn when it was founded
 * @param format how the header and the records are laid out; another format cannot be read at all
 * @param level the feature level: a program that does not know it must not lead
 * @param state whether the registry may be led
 * @param note more about the state, such as where the registry has moved to; may be empty
 * @param records how many records there are
 * @param digest the digest of all records
 * @param locator what tells, with the digest, which record was changed behind the registrar's back
 * @param origin where it was copied from; absent in a registry that was founded
 * @param successor where it has moved to, if it has
 */
record RegistryHeader(
    String registry,
    int format,
    int level,
    RegistryState state,
    String note,
    long records,
    Digest digest,
    Digest locator,
    @Nullable RegistryOrigin origin,
    @Nullable RegistrySuccessor successor) {
  /** The format that this program writes, and the only one that it reads. */
  static final int FORMAT = 1;

  /**
   * The newest feature level that this program knows. The one number by which everything stored
   * grows: a new format anywhere raises it, and is written where the registry's level says so.
   */
  static final int NEWEST_LEVEL = 1;

  /** There never is such a record: its deletion is a commit that changes the header alone. */
  static final RecordKey NO_RECORD = new RecordKey("registrar-no-record", "none");

  private static final JsonCodec<RegistryHeader> CODEC = JsonCodec.of(RegistryHeader.class);

  /** The header of a registry that is founded now at this level, before its first record. */
  static RegistryHeader founding(int level) {
    return new RegistryHeader(
        UUID.randomUUID().toString(),
        FORMAT,
        level,
        RegistryState.ACTIVE,
        "",
        0,
        Digest.EMPTY,
        Digest.EMPTY,
        null,
        null);
  }

  /**
   * @throws IllegalArgumentException if the bytes are no such header
   */
  static RegistryHeader read(Header header) {
    RegistryHeader read = CODEC.decode(header.bytes());
    if (read.registry == null
        || read.state == null
        || read.digest == null
        || read.locator == null) {
      throw new IllegalArgumentException("it lacks the registry's id, state, digest or locator");
    }
    return read;
  }

  /** Whether these are the records that it speaks of. */
  boolean describes(Records found) {
    return records == found.size() && digest.equals(found.digest());
  }

  /** This header at a level, unless it is there or beyond it already. */
  RegistryHeader raisedTo(int wanted) {
    return new RegistryHeader(
        registry,
        format,
        Math.max(level, wanted),
        state,
        note,
        records,
        digest,
        locator,
        origin,
        successor);
  }

  /** This header over these records. */
  RegistryHeader over(Records now) {
    return new RegistryHeader(
        registry,
        format,
        level,
        state,
        note,
        now.size(),
        now.digest(),
        now.locator(),
        origin,
        successor);
  }

  /** This header in another state, at its own place. */
  RegistryHeader as(RegistryState now, String why) {
    return new RegistryHeader(
        registry, format, level, now, why, records, digest, locator, origin, null);
  }

  /** This header of a registry that has moved elsewhere. */
  RegistryHeader movedTo(RegistrySuccessor there, String why) {
    return new RegistryHeader(
        registry, format, level, RegistryState.MOVED, why, records, digest, locator, origin, there);
  }

  /** This header over so many records with this digest. */
  RegistryHeader over(CountAndDigest countAndDigest) {
    return new RegistryHeader(
        registry,
        format,
        level,
        state,
        note,
        countAndDigest.records(),
        countAndDigest.digest(),
        locator,
        origin,
        successor);
  }

  /** The header of a registry that is filled from this one: without a record yet. */
  RegistryHeader copiedTo(String id, RegistryOrigin from) {
    return new RegistryHeader(id, format, level, state, note, 0, Digest.EMPTY, locator, from, null);
  }

  /** This header with another origin. */
  RegistryHeader from(RegistryOrigin now) {
    return new RegistryHeader(
        registry, format, level, state, note, records, digest, locator, now, successor);
  }

  /**
   * What is to be carried from a stored header into those written after it: the header itself if a
   * later program has put something there that this one does not know, else nothing.
   */
  static Header carried(Header stored) {
    boolean known = stored.isEmpty() || read(stored).write(Header.EMPTY).equals(stored);
    return known ? Header.EMPTY : stored;
  }

  /** This header as bytes, with what is to be carried over from an earlier one. */
  Header write(Header carried) {
    return Header.of(CODEC.encode(this, carried.isEmpty() ? null : carried.bytes()));
  }
}

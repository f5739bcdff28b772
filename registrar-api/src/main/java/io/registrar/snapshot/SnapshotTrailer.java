package io.registrar.snapshot;

import io.registrar.record.Digest;

/**
 * The last line of a snapshot file, which proves that nothing is missing or changed.
 *
 * @param end how many records came before
 * @param digest the digest of them
 * @param sha256 of all lines before this one, with their newlines, in hexadecimal digits
 */
record SnapshotTrailer(long end, Digest digest, String sha256) {
  /** The prefix that distinguishes the trailer from record lines. */
  static final String BEGINNING = "{\"end\":";
}

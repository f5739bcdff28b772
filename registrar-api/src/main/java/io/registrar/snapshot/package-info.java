/**
 * One version of a whole registry in a single file, for backup, inspection and restore. Start at
 * {@link io.registrar.snapshot.SnapshotFile}.
 *
 * <p>The file is gzipped JSON Lines in UTF-8: a header that identifies the registry, one line per
 * record, and a trailer that proves completeness. See {@code docs/backups.md}.
 */
package io.registrar.snapshot;

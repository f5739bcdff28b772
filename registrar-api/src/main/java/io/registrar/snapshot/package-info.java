/**
 * One version of a whole registry in a single file, for backup, inspection and restore. Start at
 * {@link io.registrar.snapshot.SnapshotFile}.
 *
 * <p>{@code docs/backups.md} says how to use the file. It is gzipped JSON Lines in UTF-8:
 *
 * <ul>
 *   <li>The first line has {@code registrar-snapshot} (the format, 1), {@code registry}, {@code
 *       epoch}, {@code version}, {@code records}, {@code digest}, {@code saved}, and {@code head},
 *       which is the registry's own header.
 *   <li>Each record has a line with {@code kind}, {@code id}, and the stored value in {@code json},
 *       or in {@code base64} if it is not JSON.
 *   <li>The last line has {@code end} (the number of records), {@code digest}, and the {@code
 *       sha256} of all earlier lines.
 * </ul>
 */
package io.registrar.snapshot;

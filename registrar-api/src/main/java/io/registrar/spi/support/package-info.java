/**
 * Building blocks for a backend: the parts of the storage contract that are the same over every
 * engine. All are optional.
 *
 * <ul>
 *   <li>{@link SessionState} wraps {@code commit} and {@code confirm}, and throws the right
 *       exception once the session has ended (rules 3.3, 4.3, 5.3).
 *   <li>{@link CopiedSnapshot} serves a snapshot from records copied into memory (1.4, 4.3, 6.1).
 *   <li>{@link BackgroundFeed} fetches a feed's steps on a thread, so that {@code next} ends in
 *       time (5.4, 9.2, 9.4, 9.5).
 *   <li>{@link ProcessLock} keeps a second process out and names the holder (6.3).
 *   <li>{@link Deadline} tracks a call's timeout and divides it between steps (5.2, 5.4).
 *   <li>{@link Uninterruptibly} waits for a lock, future or thread, and preserves the interrupt
 *       flag (5.4, 6.1).
 *   <li>{@link CellElection} is an election over compare-and-set (8.1 to 8.3).
 * </ul>
 *
 * <p>For a backend's own tests, {@code io.registrar.testing} has {@code ForwardingStorage} and
 * {@code ForwardingSession}. The artifact {@code tck-fault}, which comes with the kit, has {@code
 * ChildJvm}, {@code TcpProxy}, {@code SmallDisk}, {@code PowerLoss} and {@code FileDamage}.
 */
package io.registrar.spi.support;

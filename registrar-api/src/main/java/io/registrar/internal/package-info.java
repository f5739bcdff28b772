/**
 * The work behind the public packages. Any release may change it. It has five floors, and each uses
 * only those before it:
 *
 * <ol>
 *   <li>{@code base}: threads, files and TLS, and all that a backend may use.
 *   <li>{@code records}: the tree that holds the records, and their JSON.
 *   <li>{@code registrar}: what a leader does, from the takeover to each commit.
 *   <li>{@code elector}: when a master leads, and what it does as a standby.
 *   <li>{@code tools}: flags, logins, checks and meters, for the programs around an elector.
 * </ol>
 *
 * <p>{@code docs/architecture.md} has a picture, and {@code ArchitectureTest} the order of the
 * packages within each floor.
 */
package io.registrar.internal;

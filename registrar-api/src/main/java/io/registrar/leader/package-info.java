/**
 * High availability for masters. {@link io.registrar.leader.LeaderElector} handles standby,
 * election, recovery and handover. The master implements {@link
 * io.registrar.leader.LeaderListener}, which receives a registrar when elected.
 *
 * <p>This package has only the promised types. The elector's work begins in {@code
 * io.registrar.internal.elector.loop}.
 */
package io.registrar.leader;

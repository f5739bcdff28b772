/**
 * High availability for masters. {@link io.registrar.leader.LeaderElector} handles standby,
 * election, recovery and handover. The master implements {@link
 * io.registrar.leader.LeaderListener}, which receives a registrar when elected.
 */
package io.registrar.leader;

/**
 * An elector's settings, and how it is doing. {@link
 * io.registrar.leader.internal.state.HealthMonitor} says whether its master is in order.
 */
package io.registrar.leader.internal.state;

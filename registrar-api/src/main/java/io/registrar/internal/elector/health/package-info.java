/** The checks that say whether a master is in order. Begin at {@code HealthMonitor}. */
package io.registrar.internal.elector.health;

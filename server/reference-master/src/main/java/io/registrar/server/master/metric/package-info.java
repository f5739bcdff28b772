/**
 * Counts of agents, and their meters.
 *
 * <p>Internal: any release may change it.
 */
package io.registrar.server.master.metric;

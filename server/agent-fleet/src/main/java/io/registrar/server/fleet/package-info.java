/**
 * Simulated agents that register with a master, leave and return, and journal each acknowledgement,
 * to check that the master keeps all acknowledged changes. Start with {@link
 * io.registrar.server.fleet.Main}.
 *
 * <p>Internal: any release may change it.
 */
package io.registrar.server.fleet;

/**
 * Agent tracking after a failover. Start with {@link io.registrar.failover.AgentFailover}. {@code
 * MissingAgents} makes the decisions deterministically; the other classes carry them out.
 */
package io.registrar.failover;

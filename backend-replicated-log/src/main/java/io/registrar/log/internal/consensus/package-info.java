/**
 * Multi-Paxos as a pure state machine: {@link Replica#step} takes an input and returns what to
 * write, send and deliver. {@code backend-replicated-log/docs/protocol.md} explains the protocol.
 *
 * <p>Each package uses only those before it: {@code wire}, {@code model}, {@code message}, {@code
 * step}, {@code state}, {@code replication}, {@code leader}, {@code membership}, and this one,
 * which wires the roles together.
 *
 * <p>One entry is in flight at a time, and an acceptor votes on a position only when it has learned
 * every earlier one. So a replica is described by how far it has learned, the one entry that it may
 * have accepted beyond that, and its promise.
 *
 * <p>Internal: any release may change it.
 */
@NullMarked
package io.registrar.log.internal.consensus;

import org.jspecify.annotations.NullMarked;

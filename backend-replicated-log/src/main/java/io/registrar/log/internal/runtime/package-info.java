/**
 * Runs the consensus core with a thread, a clock, a store and a network. {@link LogNode} puts them
 * together, {@link ReplicaLoop} is the thread, {@code ReplicaDriver} carries out each output, and
 * {@link RunningMember} implements the port.
 *
 * <p>Internal: any release may change it.
 */
@NullMarked
package io.registrar.log.internal.runtime;

import org.jspecify.annotations.NullMarked;

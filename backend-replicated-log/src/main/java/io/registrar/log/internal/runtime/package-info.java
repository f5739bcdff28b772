/**
 * Runs the consensus core with a thread, a clock, a store and a network. {@link LogNode} puts them
 * together, and {@link RunningMember} implements the port. The threads are in {@code loop}, the
 * warnings about peers in {@code monitor}, and the files that are read before a start in {@code
 * offline}.
 *
 * <p>Internal: any release may change it.
 */
@NullMarked
package io.registrar.log.internal.runtime;

import org.jspecify.annotations.NullMarked;

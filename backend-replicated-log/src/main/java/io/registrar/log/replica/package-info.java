/**
 * The shell around {@link io.registrar.log.internal.consensus.Replica}: the one place with a thread
 * and a clock. {@link ReplicaLoop} is the class to open first.
 *
 * <p>Internal, but for what the signatures of {@link io.registrar.log.ReplicatedLog} name.
 */
@NullMarked
package io.registrar.log.replica;

import io.registrar.log.internal.runtime.ReplicaLoop;
import org.jspecify.annotations.NullMarked;

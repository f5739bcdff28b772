/** The status of a running member: {@link ReplicaStatus}. */
@NullMarked
package io.registrar.log.replica;

import org.jspecify.annotations.NullMarked;

/**
 * The threads that drive a replica, and what they queue, write and publish. Begin at {@code
 * ReplicaDriver}.
 */
@NullMarked
package io.registrar.log.internal.runtime.loop;

import org.jspecify.annotations.NullMarked;

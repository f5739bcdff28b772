/** The threads that drive a replica, and what they queue, write and publish. Begin at {@code ReplicaDriver}. */
package io.registrar.log.internal.runtime.loop;

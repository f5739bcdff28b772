/** Fences and commits. Begin at {@code ZooKeeperSession}. */
package io.registrar.zookeeper.internal.write;

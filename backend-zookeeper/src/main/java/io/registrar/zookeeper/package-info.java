/**
 * {@code --registry=zookeeper}: keeps a registry in an existing ZooKeeper ensemble, and elects the
 * leader there.
 *
 * <p>Start at {@link io.registrar.zookeeper.ZooKeeperStorageProvider}. Below {@code internal},
 * {@code client} connects, {@code node} says which nodes there are, {@code read} and {@code write}
 * use them, and {@code election} chooses the leader. {@code backend-zookeeper/README.md} has the
 * whole picture.
 *
 * <p>Internal, except for {@link io.registrar.zookeeper.ZooKeeperStorageProvider}.
 */
package io.registrar.zookeeper;

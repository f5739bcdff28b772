/**
 * {@code --registry=zookeeper}: keeps a registry in an existing ZooKeeper ensemble, and elects the
 * leader there.
 *
 * <p>Start at {@link io.registrar.zookeeper.ZooKeeperStorageProvider}. {@code Layout} says which
 * nodes there are; {@code ZooKeeperSession} commits, and {@code ZooKeeperCommitResolver} resolves a
 * commit whose reply was lost; {@code RecordFetch} reads many records at a time. {@code
 * backend-zookeeper/README.md} has the whole picture.
 *
 * <p>Internal, except for {@link io.registrar.zookeeper.ZooKeeperStorageProvider}.
 */
package io.registrar.zookeeper;

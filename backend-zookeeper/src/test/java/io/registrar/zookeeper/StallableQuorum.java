package io.registrar.zookeeper;

import io.registrar.fixture.zookeeper.Quorum;
import io.registrar.tck.Faults;
import io.registrar.tck.StorageTarget;
import io.registrar.tck.fault.Deadline;
import io.registrar.tck.fault.Direction;
import io.registrar.tck.fault.TcpProxy;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;

/**
 * Three servers whose followers the kit can leave behind, by holding what the leader sends them.
 */
final class StallableQuorum implements Faults.ReplicatedEngine {
  /** Longer than any stall: a follower that gave up would start an election, which ends it. */
  private static final Duration SYNC_LIMIT = Duration.ofMinutes(2);

  private final Quorum quorum;
  private int leader;

  StallableQuorum() throws Exception {
    quorum = Quorum.start((int) (2 * Deadline.scaled(SYNC_LIMIT).toSeconds()));
    leader = quorum.leader();
  }

  @Override
  public StorageTarget target(Path directory) {
    return StorageTarget.of(ZooKeeperStorageProvider.class, directory)
        .with("zk", "zk://" + quorum.addresses() + "/tck");
  }

  @Override
  public int replicas() {
    return 2;
  }

  @Override
  public void stall(int replica) {
    link(replica).hold(Direction.TO_CLIENT);
  }

  @Override
  public void resume() {
    for (int replica = 0; replica < replicas(); replica++) {
      link(replica).release(Direction.TO_CLIENT);
    }
    leader = quorum.leader();
  }

  @Override
  public void failOver() throws IOException {
    quorum.kill(leader);
    for (int replica = 0; replica < replicas(); replica++) {
      link(replica).partition();
    }
    // The old leader has the longest log, and would win an election that it took part in.
    quorum.awaitSuccessorOf(leader);
    for (int replica = 0; replica < replicas(); replica++) {
      link(replica).heal();
    }
    quorum.restart(leader);
    leader = quorum.leader();
  }

  private TcpProxy link(int replica) {
    return quorum.link(quorum.otherThan(leader + replica), leader);
  }

  @Override
  public void close() throws IOException {
    quorum.close();
  }
}

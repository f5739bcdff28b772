package io.registrar.jdbc;

import io.registrar.fixture.sql.PostgresServer;
import io.registrar.spi.support.Deadline;
import java.io.IOException;
import java.nio.file.Files;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.locks.LockSupport;

/** A PostgreSQL primary, and a replica that logs each statement and catches up only when told. */
record LaggingReplica(PostgresServer primary, PostgresServer replica) implements AutoCloseable {
  static LaggingReplica start() throws IOException {
    PostgresServer primary = PostgresServer.startNew("wal_keep_size = 256MB");
    primary.stop();
    Files.write(
        primary.data().resolve("pg_hba.conf"),
        List.of("host all all 127.0.0.1/32 trust", "host replication all 127.0.0.1/32 trust"));
    PostgresServer replica = primary.copy();
    replica.follow(primary, primary.address().getPort());
    primary.configure("synchronous_standby_names = ''").resume();
    replica.configure("log_statement = all", "log_line_prefix = '%d %a '").resume();
    return new LaggingReplica(primary, replica);
  }

  /** The replica applies what the primary has now, and nothing later. */
  void catchUp() throws SQLException {
    TestDatabase behind = new TestDatabase(replica, "postgres");
    String end =
        new TestDatabase(primary, "postgres").sql("select pg_current_wal_flush_lsn()").get(0);
    behind.sql("select pg_wal_replay_resume()");
    Deadline deadline = Deadline.after(TestDatabase.TIMEOUT.multipliedBy(3));
    while (behind.sql("select where pg_last_wal_replay_lsn() >= '" + end + "'").isEmpty()) {
      if (deadline.hasPassed()) {
        throw new AssertionError("the replica has not reached " + end);
      }
      LockSupport.parkNanos(10_000_000);
    }
    behind.sql("select pg_wal_replay_pause()");
  }

  @Override
  public void close() throws IOException {
    try (primary) {
      replica.close();
    }
  }
}

package io.registrar.jdbc;

import io.registrar.fixture.sql.SqlServer;
import io.registrar.tck.Faults;
import io.registrar.tck.StorageTarget;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.sql.SQLException;

/** A server of its own for the kit's test that kills the engine. */
record RestartableSqlServer(SqlServer server, Targets targets) implements Faults.RestartableEngine {
  /** Describes a registry in that server. */
  interface Targets {
    StorageTarget in(Path directory) throws SQLException;
  }

  @Override
  public StorageTarget target(Path directory) throws SQLException {
    return targets.in(directory);
  }

  @Override
  public InetSocketAddress address() {
    return server.address();
  }

  @Override
  public void restart() throws IOException {
    server.kill();
    server.resume();
  }

  @Override
  public void close() throws IOException {
    server.close();
  }
}

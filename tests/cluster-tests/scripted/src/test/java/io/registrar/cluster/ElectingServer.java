package io.registrar.cluster;

import io.registrar.fixture.net.FreePorts;
import io.registrar.fixture.sql.MySqlServer;
import io.registrar.fixture.sql.PostgresServer;
import io.registrar.fixture.sql.SqlServer;
import io.registrar.fixture.zookeeper.EmbeddedServer;
import io.registrar.tck.fault.TcpProxy;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** A server behind a proxy, whose lease is so long that no test waits for it. */
abstract class ElectingServer implements AutoCloseable {
  static final Duration LEASE = Duration.ofSeconds(90);

  enum Kind {
    POSTGRESQL,
    MARIADB,
    ZOOKEEPER;

    ElectingServer start(Path directory) throws Exception {
      return switch (this) {
        case POSTGRESQL -> new Database(PostgresServer.startNew());
        case MARIADB -> new Database(MySqlServer.startNew(MySqlServer.Flavour.MARIADB));
        case ZOOKEEPER ->
            new Standalone(directory, new InetSocketAddress("127.0.0.1", FreePorts.next()));
      };
    }
  }

  final TcpProxy proxy;

  private ElectingServer(InetSocketAddress server) throws IOException {
    proxy = TcpProxy.to(server);
  }

  /** The flags of a reference master. */
  abstract List<String> flags();

  abstract void kill() throws IOException;

  abstract void resume() throws Exception;

  @Override
  public void close() throws IOException {
    proxy.close();
  }

  private static final class Database extends ElectingServer {
    private final SqlServer server;
    private final String url;

    Database(SqlServer server) throws Exception {
      super(server.address());
      this.server = server;
      url =
          server
              .url(server.createDatabase())
              .replace(":" + server.address().getPort(), ":" + proxy.address().getPort());
    }

    @Override
    List<String> flags() {
      return List.of(
          "--registry=jdbc",
          "--jdbc_url=" + url,
          "--jdbc_user=" + server.user(),
          "--jdbc_password_file=" + server.passwordFile(),
          "--jdbc_lease=" + LEASE.toSeconds() + "secs");
    }

    @Override
    void kill() throws IOException {
      server.kill();
    }

    @Override
    void resume() throws IOException {
      server.resume();
    }

    @Override
    public void close() throws IOException {
      try (server) {
        super.close();
      }
    }
  }

  private static final class Standalone extends ElectingServer {
    private final Path directory;
    private final InetSocketAddress address;
    private EmbeddedServer server;

    Standalone(Path directory, InetSocketAddress address) throws Exception {
      super(address);
      this.directory = directory;
      this.address = address;
      resume();
    }

    @Override
    List<String> flags() {
      return List.of(
          "--registry=zookeeper",
          "--zk=zk://127.0.0.1:" + proxy.address().getPort() + "/crash",
          "--zk_session_timeout=" + LEASE.toSeconds() + "secs");
    }

    @Override
    void kill() {
      server.close();
    }

    @Override
    void resume() throws Exception {
      server = EmbeddedServer.start(directory, address.getPort(), LEASE);
    }

    @Override
    public void close() throws IOException {
      kill();
      super.close();
    }
  }
}

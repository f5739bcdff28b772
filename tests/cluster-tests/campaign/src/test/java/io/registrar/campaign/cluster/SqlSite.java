package io.registrar.campaign.cluster;

import io.registrar.fixture.sql.SqlServer;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;

/** One database server. Faults of its disk strike its write-ahead log. */
final class SqlSite extends Site {
  private final SqlServer server;
  private final String url;

  SqlSite(Path home, List<Master> masters, SqlServer server) throws IOException, SQLException {
    this.server = server;
    url = server.url(server.createDatabase());
    server.kill();
    servers().add(new Machine("database", home, server.redoLog(), server.command()));
    link(masters, servers().get(0), server.address().getPort());
  }

  @Override
  public List<String> settings(Master master, String registry, List<Master> members) {
    return List.of(
        "registry=jdbc",
        "jdbc_url=" + url,
        "jdbc_user=" + server.user(),
        "jdbc_password_file=" + server.passwordFile());
  }

  @Override
  public void close() throws IOException {
    super.close();
    server.close();
  }
}

package io.registrar.jdbc;

import io.registrar.fixture.sql.PostgresServer;
import io.registrar.spi.RegistryName;
import io.registrar.tck.Faults;
import io.registrar.tck.StorageTarget;
import io.registrar.tck.fault.Deadline;
import io.registrar.tck.fault.Direction;
import io.registrar.tck.fault.TcpProxy;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Collectors;

/** A PostgreSQL primary whose commits wait for either of two standbys, each behind a proxy. */
final class SynchronousStandbys implements Faults.ReplicatedEngine {
  /** The primary comes first. */
  private final List<PostgresServer> servers = new ArrayList<>();

  private final List<TcpProxy> links = new ArrayList<>();

  SynchronousStandbys() throws IOException {
    PostgresServer primary =
        PostgresServer.startNew("wal_sender_timeout = 0", "wal_receiver_timeout = 0");
    primary.stop();
    servers.addAll(List.of(primary, primary.copy(), primary.copy()));
    startAll();
  }

  @Override
  public StorageTarget target(Path directory) {
    String hosts =
        servers.stream()
            .map(server -> "127.0.0.1:" + server.address().getPort())
            .collect(Collectors.joining(","));
    String url = "jdbc:postgresql://" + hosts + "/postgres?targetServerType=primary";
    return new StorageTarget(
        JdbcStorageProvider.class, primary().options(url), RegistryName.DEFAULT, directory);
  }

  @Override
  public int replicas() {
    return 2;
  }

  @Override
  public void stall(int replica) {
    links.get(replica).hold(Direction.TO_CLIENT);
  }

  @Override
  public void resume() {
    links.forEach(TcpProxy::heal);
    Deadline.after(Duration.ofMinutes(1)).await("both standbys follow", this::bothFollow);
  }

  @Override
  public void failOver() throws IOException, SQLException {
    primary().stopImmediately();
    closeLinks();
    // A commit has waited for only one of them, so the one that is ahead must be promoted.
    String received = "select pg_last_wal_receive_lsn() - '0/0'";
    int next = number(servers.get(1), received) >= number(servers.get(2), received) ? 1 : 2;
    servers.get(next).promote();
    servers.get(1).stop();
    servers.get(2).stop();
    Collections.swap(servers, 0, next);
    startAll();
  }

  private void startAll() throws IOException {
    for (PostgresServer standby : servers.subList(1, 3)) {
      TcpProxy link = TcpProxy.to(primary().address());
      links.add(link);
      standby.follow(primary(), link.address().getPort());
    }
    primary().configure("synchronous_standby_names = 'ANY 1 (*)'");
    for (PostgresServer server : servers) {
      server.resume();
    }
    resume();
  }

  private PostgresServer primary() {
    return servers.get(0);
  }

  private boolean bothFollow() {
    return number(primary(), "select count(*) from pg_stat_replication where state = 'streaming'")
        == 2;
  }

  private static long number(PostgresServer server, String query) {
    try (Connection connection = server.connect("postgres");
        Statement statement = connection.createStatement();
        ResultSet row = statement.executeQuery(query)) {
      row.next();
      return row.getLong(1);
    } catch (SQLException e) {
      throw new AssertionError(query, e);
    }
  }

  private void closeLinks() throws IOException {
    for (TcpProxy link : links) {
      link.partition(); // closing alone would deliver what is held
      link.close();
    }
    links.clear();
  }

  @Override
  public void close() throws IOException {
    closeLinks();
    for (PostgresServer server : servers) {
      server.close();
    }
  }
}

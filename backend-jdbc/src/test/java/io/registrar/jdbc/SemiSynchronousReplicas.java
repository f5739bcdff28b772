package io.registrar.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.fixture.sql.MySqlServer;
import io.registrar.fixture.sql.MySqlServer.Flavour;
import io.registrar.spi.RegistryName;
import io.registrar.tck.Faults;
import io.registrar.tck.StorageTarget;
import io.registrar.tck.fault.Direction;
import io.registrar.tck.fault.TcpProxy;
import java.io.File;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * A MariaDB or MySQL primary whose commits wait for either of two replicas, each behind a proxy.
 * The servers are configured and promoted as docs/mariadb.md says.
 */
final class SemiSynchronousReplicas implements Faults.ReplicatedEngine {
  /** The primary comes first. */
  private final List<MySqlServer> servers = new ArrayList<>();

  private final List<TcpProxy> links = new ArrayList<>();
  private final Flavour flavour;
  private final String database;
  private Path scratch;

  SemiSynchronousReplicas(Flavour flavour) throws IOException, SQLException {
    this.flavour = flavour;
    for (int i = 0; i < 3; i++) {
      // A replica that gave up a stalled connection would stay away for a minute.
      Stream<String> options =
          Stream.concat(
              flavour.replicating(), Stream.of("--read-only", "--slave-net-timeout=3600"));
      servers.add(MySqlServer.startNew(flavour, options.toArray(String[]::new)));
    }
    connectReplicas();
    primary().sql("", "set global read_only = 0");
    database = primary().createDatabase();
    resume();
  }

  /** The URL names the replicas first, so that every connection has to pass them by. */
  @Override
  public StorageTarget target(Path directory) {
    scratch = directory;
    InetSocketAddress[] hosts = {
      servers.get(2).address(), servers.get(1).address(), primary().address()
    };
    String url = primary().url(database, hosts);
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
  public void resume() throws SQLException {
    links.forEach(TcpProxy::heal);
    primary()
        .await(
            "",
            "show global status where variable_name like 'rpl_semi_sync%clients' and value = 2");
    boolean maria = flavour == Flavour.MARIADB;
    String written =
        primary().sql("", maria ? "select @@gtid_binlog_pos" : "select @@gtid_executed").get(0);
    String wait = maria ? "master_gtid_wait" : "wait_for_executed_gtid_set";
    for (MySqlServer replica : followers()) {
      assertThat(replica.sql("", "select " + wait + "('" + written + "', 60)"))
          .as("the wait for %s", written)
          .containsExactly("0");
    }
  }

  @Override
  public void failOver() throws IOException, SQLException {
    MySqlServer old = primary();
    old.kill();
    closeLinks();
    // A commit has waited for only one of them, so the one that is ahead must be promoted.
    Collections.swap(
        servers, 0, servers.get(1).position("Read") >= servers.get(2).position("Read") ? 1 : 2);
    primary().promote();
    old.resume();
    rebuildReplicas();
    connectReplicas();
    resume();
  }

  /** Nobody writes meanwhile, so all three can begin anew with equal data and empty logs. */
  private void rebuildReplicas() throws IOException, SQLException {
    File dump = scratch.resolve("dump.sql").toFile();
    List<String> arguments =
        new ArrayList<>(List.of("--hex-blob", "--add-drop-database", "--databases", database));
    if (flavour == Flavour.MYSQL) {
      arguments.add("--set-gtid-purged=OFF");
    }
    run(primary().client("mysqldump", "admin", arguments).redirectOutput(dump));
    for (MySqlServer replica : followers()) {
      replica.sql("", "stop replica; reset replica all");
      run(replica.client("mysql", "admin", List.of()).redirectInput(dump));
    }
    for (MySqlServer server : servers) {
      // MySQL 8.2 has renamed the statement.
      boolean renamed =
          flavour == Flavour.MYSQL
              && !server.sql("", "select version()").get(0).matches("8[.][01][.].*");
      server.sql("", renamed ? "reset binary logs and gtids" : "reset master");
      if (flavour == Flavour.MARIADB) {
        server.sql("", "set global gtid_slave_pos = ''");
      }
    }
  }

  private void run(ProcessBuilder client) throws IOException {
    Path errors = scratch.resolve("errors");
    Process process = client.redirectError(errors.toFile()).start();
    int status = process.onExit().orTimeout(2, TimeUnit.MINUTES).join().exitValue();
    assertThat(status).as("%s: %s", client.command(), Files.readString(errors)).isZero();
  }

  private void connectReplicas() throws IOException, SQLException {
    String side = flavour == Flavour.MARIADB ? "master" : "source";
    primary().sql("", "set global rpl_semi_sync_" + side + "_enabled = 1");
    for (MySqlServer replica : followers()) {
      TcpProxy link = TcpProxy.to(primary().address());
      links.add(link);
      replica.replicate(link.address());
    }
  }

  private MySqlServer primary() {
    return servers.get(0);
  }

  private List<MySqlServer> followers() {
    return servers.subList(1, 3);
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
    for (MySqlServer server : servers) {
      server.close();
    }
  }
}

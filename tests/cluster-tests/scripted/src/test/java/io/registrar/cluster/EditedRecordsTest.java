package io.registrar.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.registrar.cluster.BusyMasters.Disk;
import io.registrar.fixture.sql.MySqlServer;
import io.registrar.fixture.sql.PostgresServer;
import io.registrar.fixture.sql.SqlServer;
import io.registrar.fixture.zookeeper.StandaloneServer;
import io.registrar.server.fleet.ChildMaster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.Statement;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZKUtil;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The manual's "Records changed by hand", with the page's commands and beside a writer. */
@Tag("long")
@Timeout(value = 900, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class EditedRecordsTest {
  private static final String DELETE = "delete from registrar_record where id = 'deleted'";

  @TempDir private Path home;
  @AutoClose private BusyMasters masters;
  private OperatorShell shell;
  private ManualSection page;

  @BeforeEach
  void openTheManual() throws IOException {
    masters = new BusyMasters(home);
    shell = new OperatorShell(home);
    page = ManualSection.of("disasters.md", "Records changed by hand");
  }

  @Test
  void rowsOfPostgresAreMendedInPlace() throws Exception {
    PostgresServer server = PostgresServer.shared();
    mendRows(server, managedDatabase(server));
  }

  @ParameterizedTest
  @EnumSource
  void rowsOfMySqlAreMendedInPlace(MySqlServer.Flavour flavour) throws Exception {
    SqlServer server = MySqlServer.shared(flavour);
    mendRows(server, server.url(server.createDatabase()));
  }

  @Test
  void changedAndAddedNodesAreMendedInPlace() throws Exception {
    try (StandaloneServer server = StandaloneServer.start()) {
      String old = "--registry=zookeeper --zk=zk://" + server.connectString() + "/old";
      startOn(old);
      masters.startWriter();
      ZooKeeper client = new ZooKeeper(server.connectString(), 30_000, event -> {});
      try {
        String node =
            ZKUtil.listSubTreeBFS(client, "/old/registry/records").stream()
                .filter(it -> it.contains("agent:changed"))
                .findAny()
                .orElseThrow();
        client.setData(node, new byte[20], -1);
        String added = node.replace("changed", "added");
        client.create(added, new byte[20], client.getACL(node, null), CreateMode.PERSISTENT);
        masters.awaitWrites();
        client.delete(added, -1);
      } finally {
        client.close();
      }
      rewrite(old, "changed");
    }
  }

  @ParameterizedTest
  @EnumSource
  void writesAfterTheSaveAreKept(Disk disk) throws Exception {
    String anew = deleteARow();
    masters.startWriter();
    shell.run(page.first("snapshot save"));
    masters.awaitWrites();
    if (stopAndCompare().contains("STOP")) {
      shell.run(page.first("--salvage"));
      assertThat(shell.run(page.first("diff "), 1))
          .containsPattern("< .*\"deleted\"")
          .containsPattern("> .*\"agent\"");
      shell.run(page.first("--accept_loss"));
      masters.start(1, disk, anew).leading();
      shell.run(
          "zcat rescued.snapshot | jq 'select(.id == \"deleted\").json' | registrar put agent deleted - --master=$M");
    } else {
      shell.run(page.first("snapshot restore"));
      masters.start(1, disk, anew).leading();
    }
    masters.awaitWrites();
    assertThat(masters.lostIn(anew)).isEmpty();
  }

  @Test
  void theFormerLeaderNamesTheLossIfTheComparisonIsIgnored() throws Exception {
    String anew = deleteARow();
    masters.startWriter();
    shell.run(page.first("snapshot save"));
    masters.awaitWrites();
    stopAndCompare();
    shell.run(page.first("snapshot restore"));
    ChildMaster former = masters.start(1, Disk.KEPT, anew);
    await().atMost(BusyMasters.SOON).until(() -> !former.isAlive() || former.said("leads at"));
    assertThat(former.text()).contains("accept-loss").doesNotContain("leads at");
  }

  @ParameterizedTest
  @EnumSource
  void aCompleteFileIsRestoredWithoutAlarm(Disk disk) throws Exception {
    String anew = deleteARow();
    shell.run(page.first("snapshot save"));
    assertThat(stopAndCompare()).contains("the file is complete");
    shell.run(page.first("snapshot restore"));
    masters.start(1, disk, anew).leading();
    masters.start(2, disk, anew);
    awaitBothInOrder();
    assertThat(masters.lostIn(anew)).isEmpty();
  }

  private void mendRows(SqlServer server, String url) throws Exception {
    startOn(flags(server, url));
    masters.startWriter();
    sql(server, url, DELETE);
    sql(server, url, "update registrar_record set value = '{}' where id = 'changed'");
    sql(
        server,
        url,
        "insert into registrar_record (name, kind, id, value) values ('registry', 'agent', 'added', '{}')");
    masters.awaitWrites();
    sql(server, url, "delete from registrar_record where id = 'added'");
    rewrite(flags(server, url), "deleted", "changed");
  }

  private void rewrite(String storage, String... ids) throws IOException {
    shell.run(page.first("registrar verify"), 4);
    for (String id : ids) {
      shell.run("KIND=agent ID=" + id + "\n" + page.first("take-back"));
    }
    assertThat(shell.run(page.first("registrar verify"))).contains("no problems found");
    awaitBothInOrder();
    masters.stop(1);
    masters.awaitWrites();
    assertThat(masters.lostIn(storage)).isEmpty();
  }

  /** Returns the flags of an empty storage. */
  private String deleteARow() throws Exception {
    PostgresServer server = PostgresServer.shared();
    String url = managedDatabase(server);
    startOn(flags(server, url));
    sql(server, url, DELETE);
    String anew = flags(server, managedDatabase(server));
    shell.set("NEW", anew + " --registry_name=registry");
    return anew;
  }

  /** Returns a URL whose user owns the database, and is no superuser. */
  private static String managedDatabase(PostgresServer server) throws Exception {
    String database = server.createDatabase();
    String owner = "owner_of_" + database;
    try (Connection connection = server.connect(database);
        Statement statement = connection.createStatement()) {
      statement.execute(
          "create role " + owner + " login password '" + PostgresServer.PASSWORD + "'");
      statement.execute("alter database " + database + " owner to " + owner);
    }
    return server.url(database) + "?user=" + owner;
  }

  private void startOn(String storage) throws IOException {
    shell.set("OLD", storage);
    shell.set("M", masters.url(1));
    masters.start(1, Disk.KEPT, storage).leading();
    assertThat(List.of("deleted", "changed")).allMatch(masters::admit);
    masters.start(2, Disk.KEPT, storage).await("stands by");
  }

  private void awaitBothInOrder() throws IOException {
    shell.run("registrar status --expect=2 --seconds=180 --master=$M," + masters.url(2));
  }

  private String stopAndCompare() throws IOException {
    masters.stop(2);
    masters.stop(1);
    return shell.run(String.join("\n", page.all("STOP")));
  }

  private static String flags(SqlServer server, String url) {
    StringBuilder flags = new StringBuilder("--registry=jdbc --jdbc_lease=40secs");
    Map<String, String> options = new HashMap<>(server.options(url));
    if (url.contains("?user=")) {
      options.remove("jdbc_user");
    }
    options.forEach((name, value) -> flags.append(" --" + name + "=" + value));
    return flags.toString();
  }

  private static void sql(SqlServer server, String url, String edit) throws Exception {
    String password = Files.readString(server.passwordFile()).strip();
    try (Connection connection =
            DriverManager.getConnection(
                url.replace("jdbc:mysql:", "jdbc:mariadb:"), server.user(), password);
        Statement statement = connection.createStatement()) {
      assertThat(statement.executeUpdate(edit)).isOne();
    }
  }
}

package io.registrar.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.registrar.cluster.BusyMasters.Disk;
import io.registrar.fixture.sql.PostgresServer;
import io.registrar.tck.fault.TcpProxy;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The manual's "Switch by logical replication", with the page's commands and beside a writer. The
 * masters' address is a pair of proxies, of which one at a time is open. As on a managed database,
 * only the provider is a superuser.
 */
@Tag("long")
@Timeout(value = 900, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class BlueGreenSwitchTest {
  private static final String ADMINISTRATOR = "administrator";

  @TempDir private Path home;
  @AutoClose private PostgresServer blue;
  @AutoClose private PostgresServer green;
  @AutoClose private TcpProxy toBlue;
  @AutoClose private TcpProxy toGreen;
  @AutoClose private BusyMasters masters;
  private OperatorShell shell;

  @BeforeEach
  void startServers() throws IOException {
    blue = PostgresServer.startNew("wal_level = logical");
    green = PostgresServer.startNew();
    toBlue = TcpProxy.to(blue.address());
    toGreen = TcpProxy.to(green.address());
    toGreen.partition();
    masters = new BusyMasters(home);
    shell = new OperatorShell(home);
    shell.set("OLD_DATABASE", login(blue, ADMINISTRATOR));
    shell.set("NEW_DATABASE", login(green, ADMINISTRATOR));
    shell.set("ALL", masters.url(1) + "," + masters.url(2));
    for (PostgresServer server : List.of(blue, green)) {
      asProvider(
          server,
          """
          create role %1$s login password '%2$s' createrole in role pg_monitor, pg_signal_backend;
          alter database postgres owner to %1$s
          """
              .formatted(ADMINISTRATOR, PostgresServer.PASSWORD));
      sql(
          server,
          "create role registrar login password '"
              + PostgresServer.PASSWORD
              + "';"
              + " grant create, usage on schema public to registrar");
      createUser(server, "v-one");
      createUser(server, "v-two");
    }
  }

  @ParameterizedTest
  @CsvSource({"v-one, v-two, EMPTY", "registrar, registrar, KEPT"})
  void noWriteStaysOnTheOldServer(String first, String second, Disk disk) throws Exception {
    ManualSection page = ManualSection.of("planned-changes.md", "Switch by logical replication");
    masters.start(1, disk, flags(first)).leading();
    masters.start(2, disk, flags(second)).await("stands by");
    replicate();
    masters.startWriter();
    assertThat(shell.run("(" + page.first("nobody leads") + ") || true"))
        .doesNotContain("nobody leads");

    shell.run(page.first("NOLOGIN"));
    for (String check : page.all("nobody leads")) {
      await()
          .atMost(BusyMasters.SOON)
          .pollInterval(Duration.ofSeconds(1))
          .until(() -> shell.run(check).contains("nobody leads"));
    }
    await().atMost(BusyMasters.SOON).until(() -> printsTheSameTwice(page.first("$NEW_DATABASE")));
    asProvider(green, "drop subscription switch");
    masters.awaitAttempts();
    toBlue.partition();
    toGreen.heal();
    shell.run("registrar accept-system " + system(blue) + " " + system(green) + " " + flags(first));
    if (disk == Disk.EMPTY) {
      masters.stop(2);
      masters.stop(1);
      masters.start(1, disk, flags(first));
      masters.start(2, disk, flags(second));
    }

    assertThat(masters.lostIn(flags(first))).isEmpty();
    shell.run("registrar status --expect=2 --seconds=180 --master=$ALL");
    masters.awaitWrites();
  }

  @Test
  void aLaterUserLeadsOnlyOnceTheSwitchIsGivenUp() throws Exception {
    masters.start(1, Disk.KEPT, flags("v-one")).leading();
    masters.startWriter();
    ManualSection page = ManualSection.of("planned-changes.md", "Switch by logical replication");
    assertThat(shell.run(page.first("NOLOGIN"))).contains("ALTER ROLE \"v-one\" NOLOGIN");
    createUser(blue, "v-later");
    masters.start(2, Disk.EMPTY, flags("v-later")).await("permission denied");
    assertThat(masters.admit("refused")).isFalse();

    sql(
        blue,
        "grant update on registrar_head, registrar_lease to registrar; alter role \"v-one\" login");
    masters.awaitWrites();
    assertThat(masters.lostIn(flags("v-one"))).isEmpty();
  }

  @Test
  void theCheckStopsTheSwitchWhileTheRevokeHasNoEffect() throws Exception {
    ManualSection page = ManualSection.of("planned-changes.md", "Switch by logical replication");
    String check = page.first("nobody leads");
    masters.start(1, Disk.KEPT, flags("v-one")).leading().shutDown();
    sql(blue, "create role migration");
    asProvider(
        blue,
        """
        reassign owned by registrar to migration;
        grant select, insert, update, delete on all tables in schema public to registrar;
        create role colleague login createrole in role registrar;
        update registrar_lease set holder = 'last', address = 'there', expires_at = 'infinity'
        """);

    assertThat(shell.run(page.first("NOLOGIN"))).contains("WARNING").doesNotContain("colleague");
    assertThat(shell.run(check)).contains("STOP: registrar may still write");

    sql(blue, "grant migration to current_user; grant update on registrar_head to public");
    shell.run(page.first("NOLOGIN"));
    assertThat(shell.run(check)).contains("STOP: registrar may still write");

    sql(blue, "revoke update on registrar_head from public");
    assertThat(shell.run(check)).contains("last at there");
    sql(blue, "update registrar_lease set expires_at = '-infinity'");
    assertThat(shell.run(check)).contains("nobody leads");
  }

  private void replicate() throws IOException {
    // A master makes the tables, because the machine's pg_dump may be older than these servers.
    masters
        .start(3, Disk.EMPTY, flags("registrar").replaceFirst("jdbc:\\S+", green.url("postgres")))
        .leading()
        .shutDown();
    asProvider(
        green,
        "select 'truncate ' || tablename from pg_tables where schemaname = 'public' \\gexec");
    asProvider(blue, "create publication switch for all tables");
    asProvider(
        green,
        "create subscription switch connection '"
            + login(blue, PostgresServer.USER)
            + "' publication switch");
    await()
        .atMost(BusyMasters.SOON)
        .until(
            () ->
                sql(green, "select bool_and(srsubstate = 'r') from pg_subscription_rel")
                    .equals("t"));
  }

  private boolean printsTheSameTwice(String script) throws IOException {
    List<String> rows = shell.run(script).lines().filter(it -> it.contains("registry")).toList();
    return rows.size() == 2 && rows.get(0).equals(rows.get(1));
  }

  private void createUser(PostgresServer server, String name) throws IOException {
    sql(
        server,
        "create role \"%s\" login password '%s' in role registrar; alter role \"%s\" set role = registrar"
            .formatted(name, PostgresServer.PASSWORD, name));
  }

  private String system(PostgresServer server) throws IOException {
    return sql(server, "select system_identifier from pg_control_system()");
  }

  private String sql(PostgresServer server, String statements) throws IOException {
    return psql(login(server, ADMINISTRATOR), statements);
  }

  private void asProvider(PostgresServer server, String statements) throws IOException {
    psql(login(server, PostgresServer.USER), statements);
  }

  private String psql(String login, String statements) throws IOException {
    return shell
        .run("psql -XAt -v ON_ERROR_STOP=1 " + login + " <<'END'\n" + statements + "\nEND")
        .strip();
  }

  private String flags(String user) {
    return "--registry=jdbc --jdbc_url=jdbc:postgresql://127.0.0.1:%s,127.0.0.1:%s/postgres --jdbc_user=%s --jdbc_password_file=%s --jdbc_connect_timeout=20secs"
        .formatted(
            toBlue.address().getPort(), toGreen.address().getPort(), user, blue.passwordFile());
  }

  private static String login(PostgresServer server, String user) {
    return "postgresql://"
        + user
        + ":"
        + PostgresServer.PASSWORD.replace(" ", "%20")
        + "@127.0.0.1:"
        + server.address().getPort()
        + "/postgres";
  }
}

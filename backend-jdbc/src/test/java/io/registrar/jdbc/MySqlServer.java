package io.registrar.jdbc;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import io.registrar.spi.RegistryName;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageException;
import io.registrar.spi.StorageSettings;
import io.registrar.tck.fault.Deadline;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.opentest4j.TestAbortedException;

/**
 * A MariaDB or MySQL server with its default settings, on a free port of the loopback address.
 * Masters log in as a user with rights to the test's databases only. Ends with this JVM.
 */
public final class MySqlServer implements SqlServer {
  private static final String USER = "registrar";
  static final String PASSWORD = "correct horse";
  private static final String UNTIL_PIPE_ENDS =
      "exec 3<&0; \"$@\" 3<&- & server=$!; (read end <&3; kill -KILL $server 2>&-) & wait $server";
  private static final AtomicInteger NUMBERS = new AtomicInteger();
  private static final Map<Flavour, MySqlServer> SHARED = new HashMap<>();

  private final Flavour flavour;
  private final Path program;
  private final Path home;
  private final int port;
  private final List<String> options = new ArrayList<>();
  private final List<String> launcher = new ArrayList<>(List.of("env"));
  private Process process;

  /** Which of the two servers. */
  public enum Flavour {
    MARIADB,
    MYSQL;

    /** Aborts the test if it is not installed. */
    Path program() {
      String mysql = System.getProperty("test.mysql.bin", "");
      return (this == MYSQL
              ? Stream.of(Path.of(mysql, "mysqld")).filter(it -> !mysql.isEmpty())
              : Stream.of((System.getenv("PATH") + ":/usr/sbin").split(":"))
                  .map(it -> Path.of(it, "mariadbd")))
          .filter(Files::isExecutable)
          .findFirst()
          .orElseThrow(
              () -> {
                String why =
                    this == MYSQL
                        ? "MySQL is not tested: give -Dtest.mysql.bin=DIRECTORY_OF_MYSQLD"
                        : "MariaDB is not tested: install mariadb-server";
                System.err.println(why);
                return new TestAbortedException(why);
              });
    }
  }

  private MySqlServer(Flavour flavour) throws IOException {
    this.flavour = flavour;
    program = flavour.program();
    home = Files.createTempDirectory("registrar-test-mysql-");
    try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      port = free.getLocalPort();
    }
  }

  /** The one server that most tests share, each in a database of its own. */
  public static synchronized MySqlServer shared(Flavour flavour) {
    try {
      if (!SHARED.containsKey(flavour)) {
        MySqlServer server = startNew(flavour);
        Runtime.getRuntime().addShutdownHook(new Thread(server::closeAtExit));
        SHARED.put(flavour, server);
      }
      return SHARED.get(flavour);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** A new, running server, with more options. */
  public static MySqlServer startNew(Flavour flavour, String... more) throws IOException {
    return startNew(flavour, Map.of(), more);
  }

  /** The same, with more environment variables. */
  public static MySqlServer startNew(
      Flavour flavour, Map<String, String> environment, String... more) throws IOException {
    MySqlServer server = new MySqlServer(flavour);
    server.install();
    environment.forEach((name, value) -> server.launcher.add(name + "=" + value));
    server.options.addAll(List.of(more));
    server.resume();
    return server;
  }

  /** A server that can be either end of {@link #follow}, configured as the manual says. */
  public static MySqlServer startReplicating(Flavour flavour) throws IOException {
    return flavour == Flavour.MARIADB
        ? startNew(
            flavour,
            "--log-bin=binlog",
            "--sync-binlog=1",
            "--log-slave-updates",
            "--rpl-semi-sync-slave-enabled",
            "--rpl-semi-sync-master-wait-point=AFTER_SYNC",
            "--rpl-semi-sync-master-timeout=4000000000")
        : startNew(
            flavour,
            "--plugin-load-add=semisync_source.so;semisync_replica.so",
            "--rpl-semi-sync-replica-enabled",
            "--rpl-semi-sync-source-timeout=4000000000",
            "--gtid-mode=ON",
            "--enforce-gtid-consistency");
  }

  private void install() throws IOException {
    Files.writeString(passwordFile(), PASSWORD);
    Files.writeString(
        home.resolve("init.sql"),
        """
        set sql_log_bin = 0;
        create user if not exists admin@'%' identified by 'correct horse';
        grant all on *.* to admin@'%' with grant option;
        create user if not exists registrar@'%' identified by 'correct horse';
        grant select, insert, update, delete, create, create view, show view, drop on `test%`.* to registrar@'%';
        """
            + "grant "
            + rightToAsk()
            + " on *.* to registrar@'%';\n");
    options.addAll(
        List.of(
            "--no-defaults",
            "--datadir=" + home.resolve("data"),
            "--tmpdir=" + home, // a server that starts deletes the temporary tables that are there
            "--user=" + System.getProperty("user.name")));
    List<String> command = new ArrayList<>(options);
    if (flavour == Flavour.MARIADB) {
      command.add(0, "mariadb-install-db");
      command.addAll(List.of("--skip-test-db", "--skip-name-resolve", "--debug-no-sync"));
    } else {
      command.add(0, program.toString());
      command.add("--initialize-insecure");
      options.addAll(List.of("--mysqlx=OFF", "--performance-schema=OFF"));
    }
    if (launch(command).onExit().orTimeout(2, TimeUnit.MINUTES).join().exitValue() != 0) {
      throw new IOException(command + " failed:\n" + log());
    }
    options.addAll(
        List.of(
            "--bind-address=127.0.0.1",
            "--port=" + port,
            "--server-id=" + port,
            "--skip-name-resolve",
            "--socket=" + home.resolve("socket"),
            "--pid-file=" + home.resolve("pid"),
            "--init-file=" + home.resolve("init.sql")));
  }

  private Process launch(List<String> command) throws IOException {
    return new ProcessBuilder(command)
        .redirectErrorStream(true)
        .redirectOutput(ProcessBuilder.Redirect.appendTo(home.resolve("log").toFile()))
        .start();
  }

  @Override
  public void resume() throws IOException {
    if (process == null || !process.isAlive()) {
      process = launch(command());
    }
    Deadline.after(Duration.ofMinutes(2))
        .await("the server answers or ends", () -> !process.isAlive() || answers());
    if (!process.isAlive()) {
      throw new IOException("the server has ended:\n" + log());
    }
  }

  @Override
  public List<String> command() {
    List<String> command = new ArrayList<>(List.of("sh", "-c", UNTIL_PIPE_ENDS, "sh"));
    command.addAll(launcher);
    command.add(program.toString());
    command.addAll(options);
    return command;
  }

  @Override
  public Path redoLog() {
    return home.resolve("data")
        .resolve(flavour == Flavour.MARIADB ? "ib_logfile0" : "#innodb_redo");
  }

  private boolean answers() {
    try (Connection connection = connect("")) {
      return connection.isValid(1);
    } catch (SQLException notYet) {
      return false;
    }
  }

  @Override
  public void kill() throws IOException {
    process.getOutputStream().close();
    process.onExit().orTimeout(1, TimeUnit.MINUTES).join();
  }

  /** Sends {@code -STOP} or {@code -CONT}. */
  public void signal(String signal) throws IOException {
    PostgresServer.signal(Long.parseLong(Files.readString(home.resolve("pid")).strip()), signal);
  }

  /** Becomes a read-only replica of a primary, whose commits wait for it from now on. */
  public void follow(MySqlServer primary) throws SQLException {
    String side = flavour == Flavour.MARIADB ? "master" : "source";
    primary.sql("", "set global rpl_semi_sync_" + side + "_enabled = 1");
    sql("", "set global read_only = 1");
    replicate(primary);
  }

  /** Becomes an asynchronous replica, and stays writable. */
  public void replicate(MySqlServer primary) throws SQLException {
    boolean maria = flavour == Flavour.MARIADB;
    String source =
        "change master to master_host = '127.0.0.1', master_user = 'admin', master_password = '"
            + PASSWORD
            + "', master_port = "
            + primary.port;
    sql(
        "",
        maria
            ? source
            : source
                    .replace("change master", "change replication source")
                    .replace("master_", "source_")
                + ", source_auto_position = 1, get_source_public_key = 1");
    sql("", "start replica");
  }

  /** Applies all that this replica has received, and makes it a primary. */
  public void promote() throws SQLException {
    sql("", "stop replica io_thread");
    Deadline.after(Duration.ofMinutes(1)).await("the relay log is applied", this::hasAppliedAll);
    sql("", "stop replica; reset replica all; set global read_only = 0");
  }

  private boolean hasAppliedAll() {
    try (Connection connection = connect("");
        Statement statement = connection.createStatement();
        ResultSet row = statement.executeQuery("show replica status")) {
      String end = flavour == Flavour.MARIADB ? "_Master_Log_Pos" : "_Source_Log_Pos";
      return row.next() && row.getLong("Exec" + end) == row.getLong("Read" + end);
    } catch (SQLException e) {
      throw new AssertionError(e);
    }
  }

  @Override
  public String createDatabase() throws SQLException {
    String name = "test" + NUMBERS.incrementAndGet();
    sql("", "create database " + name);
    return name;
  }

  @Override
  public String url(String database) {
    return url(database, address());
  }

  /** The URL of a database at these hosts. */
  public String url(String database, InetSocketAddress... hosts) {
    return (flavour == Flavour.MARIADB ? "jdbc:mariadb://" : "jdbc:mysql://")
        + Stream.of(hosts).map(it -> "127.0.0.1:" + it.getPort()).collect(Collectors.joining(","))
        + "/"
        + database
        + "?allowPublicKeyRetrieval=true";
  }

  /** The options of a storage in this database. */
  public Map<String, String> options(String url) {
    return Map.of(
        "jdbc_url",
        url,
        "jdbc_user",
        USER,
        "jdbc_connect_timeout",
        "20secs",
        "jdbc_password_file",
        passwordFile().toString());
  }

  /** Opens the default registry as a master would. */
  public Storage open(String url) throws StorageException {
    JdbcStorageProvider jdbc = new JdbcStorageProvider();
    return jdbc.open(
        StorageSettings.read(jdbc, RegistryName.DEFAULT, home, options(url)),
        Duration.ofSeconds(20));
  }

  /** An administrator's connection. */
  public Connection connect(String database) throws SQLException {
    return DriverManager.getConnection(
        url(database).replace(":mysql:", ":mariadb:") + "&allowMultiQueries=true",
        "admin",
        PASSWORD);
  }

  /** Runs SQL as an administrator; the rows as text, columns joined by {@code |}. */
  public List<String> sql(String database, String sql) throws SQLException {
    try (Connection connection = connect(database);
        Statement statement = connection.createStatement()) {
      List<String> rows = new ArrayList<>();
      ResultSet row = statement.execute(sql) ? statement.getResultSet() : null;
      while (row != null && row.next()) {
        StringJoiner columns = new StringJoiner("|");
        for (int i = 1; i <= row.getMetaData().getColumnCount(); i++) {
          columns.add(row.getString(i));
        }
        rows.add(columns.toString());
      }
      return rows;
    }
  }

  /** Waits until a query gives a row. */
  public void await(String database, String query) {
    Deadline.after(Duration.ofMinutes(1))
        .await(query, () -> !assertDoesNotThrow(() -> sql(database, query)).isEmpty());
  }

  /** The privilege to ask whether the server is a replica. */
  public String rightToAsk() {
    return flavour == Flavour.MARIADB ? "REPLICA MONITOR" : "REPLICATION CLIENT";
  }

  /** One of the server's own client programs, logged in. */
  public ProcessBuilder client(String name, String user, List<String> arguments) {
    String client = flavour == Flavour.MARIADB ? name : program.resolveSibling(name).toString();
    ProcessBuilder builder =
        new ProcessBuilder(
            client, "--no-defaults", "-h127.0.0.1", "-P" + port, "-u" + user, "-p" + PASSWORD);
    builder.command().addAll(arguments);
    return builder;
  }

  @Override
  public InetSocketAddress address() {
    return new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
  }

  @Override
  public String user() {
    return USER;
  }

  @Override
  public Path passwordFile() {
    return home.resolve("password");
  }

  private String log() throws IOException {
    return Files.readString(home.resolve("log"));
  }

  @Override
  public void close() throws IOException {
    kill();
    PostgresBinaries.delete(home);
  }

  private void closeAtExit() {
    try {
      close();
    } catch (IOException | RuntimeException e) {
      System.err.println("the server's files stay in " + home + ": " + e);
    }
  }
}

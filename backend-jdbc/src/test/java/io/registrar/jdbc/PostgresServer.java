package io.registrar.jdbc;

import io.registrar.tck.fault.Deadline;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;

/**
 * A PostgreSQL server of the tests' own, on a free port of the loopback address: fsync and
 * synchronous commit are on, passwords are asked for. Ends with this JVM, however that ends.
 */
public final class PostgresServer implements SqlServer {
  public static final String USER = "postgres";
  public static final String PASSWORD = "correct horse";

  // The server ends when the pipe to this JVM does; and the shell ends with the server.
  private static final String UNTIL_PIPE_ENDS =
      "exec 3<&0; \"$@\" 3<&- & server=$!; (read end <&3; kill -QUIT $server 2>&-) & wait $server";
  private static final Duration PATIENCE = Duration.ofSeconds(60);
  private static final AtomicInteger DATABASES = new AtomicInteger();

  private final Path bin;
  private final Path home;
  private final Queue<String> emptied = new ConcurrentLinkedQueue<>();
  private final int port;
  private Process process;

  private PostgresServer(Path bin, Path home, int port) {
    this.bin = bin;
    this.home = home;
    this.port = port;
  }

  /** The one server that most tests share, each in a database of its own. */
  public static PostgresServer shared() {
    return Shared.SERVER;
  }

  /** A new, running server, with more lines for its configuration. */
  public static PostgresServer startNew(String... configuration) throws IOException {
    PostgresServer server = new PostgresServer(PostgresBinaries.find(), newHome(), freePort());
    Path password = server.home.resolve("password");
    Files.writeString(password, PASSWORD);
    List<String> initdb =
        new ArrayList<>(
            List.of(
                server.bin.resolve("initdb").toString(),
                "--pgdata=" + server.data(),
                "--username=" + USER,
                "--pwfile=" + password,
                "--auth=scram-sha-256",
                "--encoding=UTF8",
                "--locale=C",
                "--no-sync"));
    // The kit logs in hundreds of times, and the 4,096 rounds of each login's hash were half of
    // what it computed. PostgreSQL has this setting since version 16.
    if (execute(List.of(initdb.get(0), "--help")).contains("--set")) {
      initdb.add("--set=scram_iterations=1");
    }
    server.run(initdb.toArray(String[]::new));
    List<String> lines = new ArrayList<>();
    lines.add("listen_addresses = '127.0.0.1'");
    lines.add("unix_socket_directories = ''");
    lines.add("fsync = on");
    lines.add("synchronous_commit = on");
    lines.add("shared_buffers = 64MB");
    lines.addAll(List.of(configuration));
    server.configure(lines.toArray(String[]::new));
    server.resume();
    return server;
  }

  /** A stopped copy of this server, which must be stopped, under another port. */
  public PostgresServer copy() throws IOException {
    PostgresServer copy = new PostgresServer(bin, newHome(), freePort());
    run("cp", "-a", data().toString(), passwordFile().toString(), copy.home.toString());
    return copy;
  }

  /** Adds lines to the configuration; counts from the next start. */
  public PostgresServer configure(String... lines) throws IOException {
    Files.write(data().resolve("postgresql.auto.conf"), List.of(lines), StandardOpenOption.APPEND);
    return this;
  }

  /** Has the next start begin as a standby. */
  public PostgresServer standby() throws IOException {
    run("touch", data().resolve("standby.signal").toString());
    return this;
  }

  /**
   * Has this server, which must be stopped, begin anew as a standby of another, which must be
   * stopped too: the other's commits wait from now on until this one has them, and its own, once it
   * is promoted, for nobody.
   */
  public void follow(PostgresServer primary) throws IOException {
    PostgresBinaries.delete(data());
    run("cp", "-a", primary.data().toString(), home.toString());
    primary.configure("synchronous_standby_names = '*'");
    configure(
        "synchronous_standby_names = ''",
        "primary_conninfo = 'host=127.0.0.1 port="
            + primary.port
            + " user="
            + USER
            + " password=''"
            + PASSWORD
            + "'''");
    standby();
  }

  /** Starts it again, and has it take connections through TLS alone. */
  void requireTls(TestCertificate own) throws IOException {
    stop();
    configure(
        "ssl = on",
        "ssl_cert_file = '" + takeOver(own.certificate()) + "'",
        "ssl_key_file = '" + takeOver(own.key()) + "'");
    Path access = data().resolve("pg_hba.conf");
    Files.writeString(access, "hostssl all all 127.0.0.1/32 scram-sha-256\n");
    resume();
  }

  /** A copy of a file that the server alone may read, as it insists for a key. */
  private Path takeOver(Path file) throws IOException {
    Path own = Files.copy(file, home.resolve(file.getFileName()));
    Files.setPosixFilePermissions(own, PosixFilePermissions.fromString("rw-------"));
    UnprivilegedUser.give(own);
    return own;
  }

  /** Starts the server that was stopped or killed, and waits until it answers. */
  @Override
  public void resume() throws IOException {
    Deadline deadline = Deadline.after(PATIENCE);
    while (!answers()) {
      // After a kill it refuses to start until the last of its earlier processes has ended.
      if (process == null || !process.isAlive()) {
        start();
      }
      if (deadline.hasPassed()) {
        throw new IOException("the server on port " + port + " does not answer:\n" + log());
      }
      LockSupport.parkNanos(20_000_000);
    }
  }

  @Override
  public List<String> command() {
    return UnprivilegedUser.command(
        List.of(
            "sh",
            "-c",
            UNTIL_PIPE_ENDS,
            "sh",
            bin.resolve("postgres").toString(),
            "-D",
            data().toString(),
            "-p",
            Integer.toString(port)));
  }

  @Override
  public Path redoLog() {
    return data().resolve("pg_wal");
  }

  /** Starts it, and does not wait. */
  void start() throws IOException {
    process =
        new ProcessBuilder(command())
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.appendTo(home.resolve("log").toFile()))
            .start();
  }

  /** Ends it as {@code pg_ctl stop -m immediate} does: without a checkpoint. */
  public void stopImmediately() throws IOException {
    end("-QUIT");
  }

  /** Ends it in order: sessions are cut, and all is written. */
  public void stop() throws IOException {
    end("-INT");
  }

  /** SIGKILL to the first process of the server; the others end when they notice. */
  @Override
  public void kill() throws IOException {
    end("-KILL");
  }

  private void end(String signal) throws IOException {
    long pid = pid();
    if (ProcessHandle.of(pid).isPresent()) {
      signal(pid, "-CONT"); // one that is suspended would never end
      signal(pid, signal);
    }
    Deadline.after(PATIENCE)
        .await(
            "the server of process " + pid + " has ended",
            () -> !process.isAlive() && ProcessHandle.of(pid).isEmpty());
    process.getOutputStream().close();
  }

  /** Has all its processes do nothing, and say nothing, until it is woken: nobody is refused. */
  public void suspend() throws IOException {
    long first = pid();
    signal(first, "-STOP"); // so that it starts no more
    signalChildren(first, "-STOP");
  }

  /** Has a suspended server go on as if nothing had been. */
  public void wake() throws IOException {
    long first = pid();
    signalChildren(first, "-CONT"); // they cannot vanish before the first sees their end
    signal(first, "-CONT");
  }

  private static void signalChildren(long first, String signal) throws IOException {
    for (ProcessHandle child : ProcessHandle.of(first).orElseThrow().children().toList()) {
      signal(child.pid(), signal);
    }
  }

  /** Makes a running standby the primary; returns when it is. */
  public void promote() throws SQLException {
    try (Connection connection = connect("postgres");
        Statement statement = connection.createStatement()) {
      statement.execute("select pg_promote()");
    }
  }

  public static void signal(long pid, String signal) throws IOException {
    execute(List.of("kill", signal, Long.toString(pid)));
  }

  long pid() throws IOException {
    return Long.parseLong(Files.readAllLines(data().resolve("postmaster.pid")).get(0).strip());
  }

  @Override
  public InetSocketAddress address() {
    return new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
  }

  Path data() {
    return home.resolve("data");
  }

  @Override
  public String user() {
    return USER;
  }

  @Override
  public Path passwordFile() {
    return home.resolve("password");
  }

  public String log() throws IOException {
    return Files.readString(home.resolve("log"));
  }

  /** The name of an empty database that nobody uses. */
  @Override
  public String createDatabase() throws SQLException {
    String empty = emptied.poll();
    if (empty != null) {
      return empty;
    }
    String name = "test_" + DATABASES.incrementAndGet();
    try (Connection connection = connect("postgres");
        Statement statement = connection.createStatement()) {
      statement.execute("create database " + name);
    }
    return name;
  }

  /**
   * Takes a database back that its test is done with: its connections are ended and all in it is
   * dropped. Each one is three hundred files, which cost more than what most tests do with them.
   */
  void takeBack(String database) throws SQLException {
    try (Connection connection = connect(database);
        Statement statement = connection.createStatement()) {
      statement.execute(
          "select pg_terminate_backend(pid) from pg_stat_activity"
              + " where datname = current_database() and pid <> pg_backend_pid()");
      statement.execute("drop schema public cascade");
      statement.execute("create schema public");
      statement.execute("grant usage on schema public to public"); // as in a new database
    }
    emptied.add(database);
  }

  @Override
  public String url(String database) {
    return url(address(), database);
  }

  public static String url(InetSocketAddress address, String database) {
    return "jdbc:postgresql://127.0.0.1:" + address.getPort() + "/" + database;
  }

  /** A connection of the superuser, with nothing set. */
  public Connection connect(String database) throws SQLException {
    return DriverManager.getConnection(url(database), USER, PASSWORD);
  }

  private boolean answers() {
    try (Connection connection = connect("postgres")) {
      return connection.isValid(1);
    } catch (SQLException notYet) {
      return false;
    }
  }

  @Override
  public void close() throws IOException {
    if (process != null && process.isAlive()) {
      stopImmediately();
    }
    PostgresBinaries.delete(home);
  }

  private void run(String... command) throws IOException {
    execute(UnprivilegedUser.command(List.of(command)));
  }

  private static String execute(List<String> command) throws IOException {
    Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
    process.getOutputStream().close();
    String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    try {
      if (!process.waitFor(PATIENCE.toSeconds(), TimeUnit.SECONDS) || process.exitValue() != 0) {
        throw new IOException(command + " failed: " + said);
      }
      return said;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted while waiting for " + command, e);
    }
  }

  private static Path newHome() throws IOException {
    Path home = Files.createTempDirectory("registrar-test-postgres-home-");
    UnprivilegedUser.give(home);
    return home;
  }

  private static int freePort() throws IOException {
    try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      return free.getLocalPort();
    }
  }

  private static final class Shared {
    static final PostgresServer SERVER = begin();

    private static PostgresServer begin() {
      try {
        PostgresServer server = startNew("max_connections = 200");
        Runtime.getRuntime().addShutdownHook(new Thread(server::closeAtExit));
        return server;
      } catch (IOException e) {
        throw new java.io.UncheckedIOException(e);
      }
    }
  }

  /** The shell ends the server when the pipe ends; nothing here may keep this JVM for long. */
  private void closeAtExit() {
    try {
      long pid = pid();
      process.getOutputStream().close();
      ProcessHandle.of(pid)
          .ifPresent(server -> server.onExit().orTimeout(5, TimeUnit.SECONDS).join());
      PostgresBinaries.delete(home);
    } catch (IOException | RuntimeException e) {
      System.err.println("the server's files stay in " + home + ": " + e);
    }
  }
}

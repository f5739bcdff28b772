package io.registrar.example.fleet;

import io.registrar.fixture.sql.SqlServer;
import io.registrar.tck.fault.ChildJvm;
import io.registrar.tck.fault.Deadline;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Masters in processes of their own that share one storage, and elect one of them. Each has a name,
 * its own work directory, and, from its second start on, the port of its first.
 *
 * <p>Used by one thread.
 */
final class MasterCluster implements AutoCloseable {
  private static final Duration PATIENCE = Duration.ofMinutes(2);

  private final List<String> storage;
  private final Path directory;
  private final List<String> flags;
  private final Map<String, ChildMaster> members = new TreeMap<>();
  private final Map<String, URI> addresses = new TreeMap<>();
  private final Map<String, String[]> ownFlags = new TreeMap<>();

  /**
   * @param storage the flags that name it
   * @param directory for their work directories
   */
  MasterCluster(List<String> storage, Path directory, String... flags) {
    this.storage = List.copyOf(storage);
    this.directory = directory;
    this.flags = List.of(flags);
  }

  /**
   * A cluster on an SQL database.
   *
   * @param url the database, as the masters reach it
   */
  MasterCluster(SqlServer server, String url, Path directory, String... flags) {
    this(
        List.of(
            "--registry=jdbc",
            "--jdbc_url=" + url,
            "--jdbc_user=" + server.user(),
            "--jdbc_password_file=" + server.passwordFile(),
            "--jdbc_connect_timeout=20secs"),
        directory,
        flags);
  }

  /** A cluster in a new database of a server. */
  static MasterCluster on(SqlServer server, Path directory, String... flags) throws SQLException {
    return new MasterCluster(server, server.url(server.createDatabase()), directory, flags);
  }

  /** Starts a master, and waits until it listens. */
  ChildMaster start(String name, String... more) throws IOException, InterruptedException {
    ChildMaster member = ChildMaster.standingBy(name, launch(name, more));
    members.put(name, member);
    addresses.put(name, member.address());
    ownFlags.put(name, more);
    return member;
  }

  /** A master of this name will listen there, so that its address is known before it starts. */
  void reserve(String name, int port) {
    addresses.put(name, URI.create("http://127.0.0.1:" + port));
  }

  /** Kills a master, which is not restarted. */
  void kill(String name) {
    Objects.requireNonNull(members.remove(name)).process().close();
  }

  /** Stops a master for good. */
  void retire(String name) {
    suspend(name).process().close();
  }

  /** Stops a master, until it is restarted. */
  ChildMaster suspend(String name) {
    ChildMaster member = Objects.requireNonNull(members.remove(name));
    member.terminate();
    return member;
  }

  /** Starts those that have ended again, as a process supervisor does; how many they were. */
  int restartEnded() throws IOException, InterruptedException {
    int ended = 0;
    for (ChildMaster member : List.copyOf(members.values())) {
      if (!member.process().isAlive()) {
        restart(member);
        ended++;
      }
    }
    return ended;
  }

  /** Starts a master again that has ended, as its name was started last. */
  ChildMaster restart(ChildMaster member) throws IOException, InterruptedException {
    member.process().close();
    return start(member.name(), ownFlags.get(member.name()));
  }

  /** Starts a master that is expected to fail; its end is for the caller to see. */
  ChildJvm launch(String name, String... more) throws IOException {
    List<String> arguments = new ArrayList<>(storage);
    arguments.add("--work_dir=" + directory.resolve(name));
    URI before = addresses.get(name);
    arguments.add("--port=" + (before == null ? 0 : before.getPort()));
    arguments.addAll(flags);
    arguments.addAll(List.of(more));
    return ChildMaster.launch(arguments);
  }

  /** Those that were started and not retired. */
  List<ChildMaster> members() {
    return List.copyOf(members.values());
  }

  /** Where all masters are or were. */
  List<URI> addresses() {
    return List.copyOf(addresses.values());
  }

  /** The master that leads, and is not one of these; waits until there is one. */
  ChildMaster awaitLeader(ChildMaster... others) {
    List<ChildMaster> not = List.of(others);
    Deadline deadline = Deadline.after(PATIENCE);
    for (Optional<ChildMaster> leader = find(not); ; leader = find(not)) {
      if (leader.isPresent()) {
        return leader.get();
      }
      if (deadline.hasPassed()) {
        throw new AssertionError("no other master leads:\n" + members.values());
      }
      LockSupport.parkNanos(1_000_000);
    }
  }

  /** Where the masters are that were started and not retired. */
  List<URI> running() {
    return members.values().stream().map(ChildMaster::address).toList();
  }

  private Optional<ChildMaster> find(List<ChildMaster> not) {
    return members.values().stream()
        .filter(member -> !not.contains(member))
        .filter(ChildMaster::leads)
        .findFirst();
  }

  /** How long this took, in milliseconds. */
  static long millisSince(long start) {
    return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - start);
  }

  /** How each of them stands, and what it has said. */
  @Override
  public String toString() {
    return members.values().toString();
  }

  @Override
  public void close() {
    members.values().forEach(member -> member.process().close());
  }
}

package io.registrar.server.fleet;

import io.registrar.fixture.process.Cluster;
import io.registrar.fixture.sql.SqlServer;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Masters that share one storage, and elect one of them. Each has its own work directory, and, from
 * its second start on, the port of its first.
 */
class MasterCluster extends Cluster<ChildMaster> {
  private final List<String> flags;
  private final Path directory;
  private final Map<Integer, URI> addresses = new TreeMap<>();

  /**
   * @param storage the flags that name it
   * @param directory for their work directories
   */
  MasterCluster(List<String> storage, Path directory, String... more) {
    super(Duration.ofMinutes(2));
    this.directory = directory;
    flags = new ArrayList<>(storage);
    flags.addAll(List.of(more));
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

  /** Starts a master, and waits until it listens. */
  ChildMaster start(int id, String... more) {
    ChildMaster member = start(id, () -> launch(id, more).listening(ChildMaster.STANDS_BY));
    reserve(id, member.address());
    return member;
  }

  /** Starts a master that is expected to fail; its end is for the caller to see. */
  ChildMaster launch(int id, String... more) {
    List<String> all = new ArrayList<>(flags);
    all.add("--work_dir=" + work(id));
    all.add("--port=" + (addresses.containsKey(id) ? addresses.get(id).getPort() : 0));
    all.addAll(List.of(more));
    return new ChildMaster(ChildMaster.command(all, ChildMaster.SMALL_HEAP));
  }

  /** This master will listen there, so that its address is known before it starts. */
  void reserve(int id, URI address) {
    addresses.put(id, address);
  }

  Path work(int id) {
    return directory.resolve("m" + id);
  }

  /** Where all masters are, were or will be. */
  List<URI> addresses() {
    return List.copyOf(addresses.values());
  }

  /** Where the masters are that were started and not removed. */
  List<URI> running() {
    return members().stream().map(ChildMaster::address).toList();
  }

  /** The master that leads, and is not one of these; waits until there is one. */
  ChildMaster awaitLeader(ChildMaster... others) {
    List<ChildMaster> not = List.of(others);
    return member(
        awaitOne(
            "another master leads",
            id -> !not.contains(member(id)) && member(id).hasLed() && member(id).isAlive()));
  }

  int awaitLeaderId() {
    return idOf(awaitLeader());
  }
}

package io.registrar.benchmark.scenario;

import io.registrar.benchmark.harness.Loopback;
import io.registrar.benchmark.harness.Subprocess;
import io.registrar.benchmark.harness.Trial;
import io.registrar.record.Agent;
import io.registrar.record.Digest;
import java.io.IOException;
import java.io.InputStream;
import java.lang.ProcessBuilder.Redirect;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * The routes and verbs of {@link WideScenario}, at a reference master on what {@link WideLibrary}
 * has left. Each line has a figure's name, and then what is called.
 */
record WideOperator(WideScenario times, Path directory) {
  private static final List<String> ROUTES =
      List.of(
          "status /status",
          "metrics /metrics",
          "health /health/in-order",
          "history /history",
          "kinds /records",
          "page /records?kind=tiny&after=r10000900",
          "last-page /records?kind=tiny&after=r9",
          "search /records?kind=tiny&search=none",
          "record /records?kind=nested&id=r10000500",
          "agent /agents/a1000000500",
          "agents /agents?limit=50&after=a1000000900",
          "agents-state /agents?limit=50&state=GONE",
          "agents-search /agents?limit=50&search=agent-999.",
          "summary /state-summary",
          "maintenance /maintenance/status");
  private static final List<String> VERBS =
      List.of(
          "status status",
          "kinds list",
          "list-agent list agent",
          "list-tiny list tiny",
          "list-nested list nested",
          "list-bean list bean",
          "get get agent a1000000500 --to=value",
          "history history",
          "watch watch tiny --times=1",
          "member member list",
          "logging logging",
          "upgrade upgrade status",
          "save snapshot save saved",
          "verify verify",
          "delete delete agent a1000000500 --replaces=DIGEST",
          "take-back take-back agent a1000000500",
          "set-aside set-aside agent a1000000500 --replaces=DIGEST",
          "put put agent a1000000500 value",
          "put-back put-back saved --kind=tiny --dry_run",
          "migrate migrate --registry=leveldb --work_dir=moved");
  private static final List<String> VERBS_WITHOUT_MASTER =
      List.of(
          "check snapshot verify saved",
          "restore snapshot restore saved --registry=leveldb --registry_name=registry --work_dir=restored",
          "log log verify replicated_log/registry.log",
          "credential credential --file=logins agent-1");

  void run() throws Exception {
    int port = Loopback.freePorts(1).get(0);
    String master = "http://" + Loopback.HOST + ":" + port;
    Process server =
        Subprocess.server(
            List.of(
                program("reference-master"),
                "--port=" + port,
                "--allow_repairs=true",
                "--work_dir=" + directory));
    command(List.of("--version")); // has the command's classes archived meanwhile
    Loopback.awaitAny(List.of(port), any -> read(master + "/health/ready"));
    for (String line : ROUTES) {
      String[] words = line.split(" ", -1);
      times.repeat("route-" + words[0], () -> read(master + words[1]));
    }
    for (String line : VERBS) {
      time(
          (line.contains("DIGEST") ? line.replace("DIGEST", digest()) : line)
              + " --master="
              + master);
    }
    server.destroy();
    server.waitFor();
    for (String line : VERBS_WITHOUT_MASTER) {
      time(line);
    }
  }

  /** That of the value which {@code get} has saved. */
  private String digest() throws IOException {
    return Digest.of(Agent.TYPE.key("a1000000500"), Files.readAllBytes(directory.resolve("value")))
        .toString();
  }

  private void time(String line) throws Exception {
    List<String> words = List.of(line.split(" ", -1));
    times.once("verb-" + words.get(0), () -> command(words.subList(1, words.size())));
  }

  private int command(List<String> arguments) throws IOException, InterruptedException {
    List<String> command = new ArrayList<>(List.of(program("registrar")));
    command.addAll(arguments);
    int status =
        new ProcessBuilder(command)
            .directory(directory.toFile())
            .redirectOutput(Redirect.DISCARD)
            .redirectError(Redirect.INHERIT)
            .start()
            .waitFor();
    if (status != 0) {
      throw new IOException(command + " has ended with status " + status);
    }
    return status;
  }

  private static String program(String name) {
    return Trial.checkout().toAbsolutePath().resolve("bin").resolve(name).toString();
  }

  private static byte[] read(String url) throws IOException {
    try (InputStream body = URI.create(url).toURL().openStream()) {
      return body.readAllBytes();
    }
  }
}

package io.registrar.cluster;

import io.registrar.release.RunningProgram;
import io.registrar.tck.fault.Deadline;
import io.registrar.tck.fault.internal.FreePorts;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/** A reference master with a port and a work directory of its own. */
record MasterProcess(RunningProgram program, int port) {
  static final String MAIN = "io.registrar.example.master.Main";

  /** Makes the command line from the flags. */
  interface Version {
    List<String> command(List<String> flags) throws IOException;
  }

  /** Today's master from the tests' own class path, which needs no jar to be built. */
  static List<String> today(List<String> flags) {
    List<String> command =
        new ArrayList<>(
            List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-Xmx200m",
                "-cp",
                System.getProperty("java.class.path"),
                MAIN));
    command.addAll(flags);
    return command;
  }

  static MasterProcess start(Version version, Path parent, List<String> flags) throws IOException {
    Path work = Files.createTempDirectory(parent, "master");
    int port = FreePorts.next();
    List<String> all = new ArrayList<>(flags);
    all.addAll(List.of("--port=" + port, "--work_dir=" + work, "--after_lost_lead=standby"));
    Path said = work.resolveSibling(work.getFileName() + ".out");
    return new MasterProcess(RunningProgram.start(version.command(all), said), port);
  }

  String get(String path) throws IOException {
    try (InputStream body = URI.create("http://127.0.0.1:" + port + path).toURL().openStream()) {
      return new String(body.readAllBytes(), StandardCharsets.UTF_8);
    }
  }

  void awaitWrite(Duration within) {
    Deadline.after(within).await("the master at " + port + " takes a write", this::writes);
  }

  /** Whether it has acknowledged a new agent itself. */
  boolean writes() {
    try {
      URI agent = URI.create("http://127.0.0.1:" + port + "/agents/" + UUID.randomUUID());
      HttpURLConnection request = (HttpURLConnection) agent.toURL().openConnection();
      request.setInstanceFollowRedirects(false);
      request.setReadTimeout(30_000);
      request.setRequestMethod("PUT");
      request.setRequestProperty("Content-Type", "application/json");
      request.setDoOutput(true);
      request
          .getOutputStream()
          .write("{\"hostname\":\"h\",\"port\":1}".getBytes(StandardCharsets.UTF_8));
      return request.getResponseCode() == 201;
    } catch (IOException notListeningYet) {
      return false;
    }
  }
}

package io.registrar.example.scheduled;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.fixture.net.Requests;
import io.registrar.fixture.process.Cluster;
import io.registrar.fixture.process.Command;
import io.registrar.fixture.process.Ports;
import io.registrar.fixture.process.Program;
import io.registrar.fixture.sql.PostgresServer;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the service of {@code docs/spring-job.md}, which has no other copy, on free ports. */
@Tag("slow")
class SpringJobTest {
  private static final String RESOURCES = "src/main/resources";

  private final Ports ports = new Ports();
  private final Cluster<Program> instances = new Cluster<>(ofMinutes(3), ofMillis(100));
  @TempDir private Path project;
  private SpringJobPage page;
  private PostgresServer server;

  @BeforeEach
  void buildTheService() throws IOException, SQLException {
    page = SpringJobPage.read();
    server = PostgresServer.startNew();
    execute("postgres", "CREATE DATABASE jobs");
    save(page.block("properties").replace(":5432/", ":" + server.address().getPort() + "/"));
    String source = save(page.block("java")).toString();
    String[] arguments = {"-proc:none", "-cp", page.classPath(), "-d", project + "/out", source};
    var said = new ByteArrayOutputStream();
    int status = ToolProvider.getSystemJavaCompiler().run(null, said, said, arguments);
    assertThat(status).as(said.toString(UTF_8)).isZero();
  }

  @AfterEach
  void stopAll() throws IOException {
    instances.close();
    if (server != null) {
      server.close();
    }
  }

  @Test
  void oneInstanceRunsTheJobAndTheOtherTakesOverAfterAStopAndAfterACrash() throws SQLException {
    execute("jobs", page.block("sql"));
    String beat = page.only("(?m)^grep '(.*?)'") + " ";
    String refusal = page.only("The other says `(.*?)`");
    start(1);
    start(2);
    int first = instances.awaitOne("one beats", id -> instances.member(id).said(beat));
    Program leader = instances.member(first);
    Program standby = instances.member(3 - first);
    standby.await(refusal);
    int before = leader.after(beat).size();
    instances.await("two more beats", () -> leader.after(beat).size() >= before + 2);
    assertThat(standby.after(beat)).isEmpty();

    leader.terminate();
    standby.await(beat);

    Program restarted = instances.restart(first);
    restarted.await(refusal);
    assertThat(restarted.after(beat)).isEmpty();
    standby.kill();
    restarted.await(beat);

    assertThat(Stream.of(leader, standby, restarted).flatMap(it -> it.after(beat).stream()))
        .map(Instant::parse)
        .isSorted();
  }

  @Test
  void withoutTheGrantAnInstanceStartsButFailsItsLivenessProbe() throws SQLException {
    execute("jobs", page.block("sql").replace("GRANT", "--"));
    execute("jobs", "REVOKE CREATE ON SCHEMA public FROM PUBLIC"); // as from PostgreSQL 15 on
    URI probe = ports.url(1).resolve(page.only("`(/actuator/\\S+)` fails"));

    Program instance = start(1);

    instance.await("Started JobService");
    instances.await(
        "the probe fails", () -> Requests.sendAsync("GET", probe, "").join().statusCode() == 503);
    assertThat(instance.text()).contains("permission denied").doesNotContain("beat at");
  }

  private Program start(int id) {
    String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    String classPath = String.join(File.pathSeparator, "out", RESOURCES, page.classPath());
    List<String> words = new ArrayList<>(List.of("env", page.only("export (\\S+)"), java));
    words.addAll(List.of("-Xmx256m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1"));
    words.addAll(List.of("-cp", classPath, "jobs.JobService", "--server.address=127.0.0.1"));
    for (String argument : page.only("java -jar \\S+ (.*?) >").split(" ")) {
      words.add(argument.replace("808$i", "" + ports.of(id)).replace("$i", "" + id));
    }
    return instances.start(id, () -> new Program("job" + id, Command.of(words).in(project)));
  }

  /** Saves a file under the path in its first line. */
  private Path save(String text) throws IOException {
    Path file = project.resolve(text.split("\\s", 3)[1]);
    Files.createDirectories(file.getParent());
    return Files.writeString(file, text);
  }

  private void execute(String database, String sql) throws SQLException {
    try (Connection connection = server.connect(database);
        Statement statement = connection.createStatement()) {
      statement.execute(sql);
    }
  }
}

package io.registrar.example.flags;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.fixture.process.Cluster;
import io.registrar.fixture.process.Command;
import io.registrar.fixture.process.Ports;
import io.registrar.fixture.process.Program;
import io.registrar.tck.fault.Deadline;
import io.registrar.tck.fault.internal.Requests;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The program of {@code docs/tutorial.md}, which has no other copy, answers as the page says. */
class TutorialTest {
  private static final String PAGE = read(Path.of("../../docs/tutorial.md"));
  private static final Pattern SOURCE =
      Pattern.compile("Save this as `(\\S+\\.java)`.*?```java\n(.*?)```", Pattern.DOTALL);
  private static final Pattern PRINTED = Pattern.compile(":800.*\n```\n\n```text\n([^`]*)```");
  private static final String CLASS_PATH = System.getProperty("java.class.path");
  private static final Duration PATIENCE = Duration.ofSeconds(60);

  private final Ports http = new Ports();
  private final String members = new Ports().members(3);
  @AutoClose private final Cluster<Program> instances = new Cluster<>(PATIENCE);
  @TempDir private Path project;

  @Test
  void bookingSurvivesTheKillOfTheLeader() throws IOException {
    compile();
    for (int id = 1; id <= 3; id++) {
      start(id);
    }
    assertPageShows(0, book(1, "12A", "Ada"), book(2, "12A", "Bob"), list(3));

    int port = answer(1, "PUT", "12A", "Ada").uri().getPort();
    int leader = instances.awaitOne("one has the port that answered", id -> http.of(id) == port);
    instances.member(leader).await("instance " + leader + " leads");
    instances.member(leader).kill();
    int other = leader % 3 + 1;
    assertPageShows(
        1,
        list(other),
        book(other, "12A", "Ada"),
        book(other, "12A", "Bob"),
        book(other, "12B", "Bob"));

    start(leader);
    assertPageShows(2, list(leader));
  }

  /** Compares with what the page prints below one of its blocks of requests, counted from 0. */
  private static void assertPageShows(int block, String... answers) {
    List<String> printed = PRINTED.matcher(PAGE).results().map(match -> match.group(1)).toList();
    assertThat(String.join("", answers)).isEqualTo(printed.get(block));
  }

  private void compile() throws IOException {
    List<String> arguments = new ArrayList<>(List.of("-Werror", "-Xlint:all,-path", "-proc:none"));
    arguments.addAll(List.of("-cp", CLASS_PATH, "-d", project.resolve("classes").toString()));
    for (MatchResult source : SOURCE.matcher(PAGE).results().toList()) {
      Path file = project.resolve(source.group(1));
      Files.createDirectories(file.getParent());
      arguments.add(Files.writeString(file, source.group(2)).toString());
    }
    ByteArrayOutputStream said = new ByteArrayOutputStream();
    int status =
        ToolProvider.getSystemJavaCompiler()
            .run(null, said, said, arguments.toArray(String[]::new));
    assertThat(status).as(said.toString(UTF_8)).isZero();
  }

  private void start(int id) {
    String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    List<String> command =
        new ArrayList<>(List.of(java, "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1"));
    command.addAll(List.of("-cp", "classes" + File.pathSeparator + CLASS_PATH, "seats.SeatServer"));
    command.addAll(List.of(String.valueOf(id), String.valueOf(http.of(id)), "0", members));
    instances.start(id, () -> new Program("seats-" + id, Command.of(command).in(project)));
  }

  private String book(int id, String seat, String guest) {
    return answer(id, "PUT", seat, guest).body();
  }

  private String list(int id) {
    return answer(id, "GET", "", "").body();
  }

  /** Follows redirects and repeats the request, as the page's {@code retry} does. */
  private HttpResponse<String> answer(int id, String method, String seat, String guest) {
    URI first = URI.create(http.url(id) + "/" + seat);
    URI next = first;
    String last = "nothing";
    Deadline deadline = Deadline.after(PATIENCE);
    while (!deadline.hasPassed() && instances.member(id).isAlive()) {
      try {
        HttpResponse<String> answer = Requests.sendAsync(method, next, guest).join();
        if (answer.statusCode() != 307 && answer.statusCode() != 503) {
          return answer;
        }
        last = answer.body();
        next = answer.headers().firstValue("Location").map(URI::create).orElse(first);
      } catch (CompletionException notListening) {
        last = notListening.toString();
        next = first;
      }
      LockSupport.parkNanos(50_000_000); // leaves the processors to the instances
    }
    throw new AssertionError(first + " last answered " + last + "; " + instances.member(id));
  }

  private static String read(Path file) {
    try {
      return Files.readString(file);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}

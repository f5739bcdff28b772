package io.registrar.example.flags;

import static java.util.stream.Collectors.toMap;
import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.fixture.checkout.Checkout;
import io.registrar.fixture.net.Requests;
import io.registrar.fixture.net.WriteAtSigterm;
import io.registrar.fixture.process.Cluster;
import io.registrar.fixture.process.Command;
import io.registrar.fixture.process.Ports;
import io.registrar.fixture.process.Program;
import io.registrar.tck.fault.Deadline;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionException;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The program of {@code docs/tutorial.md}, which has no other copy, answers as the page says. */
class TutorialTest {
  private static final String PAGE = read(Checkout.file("docs/tutorial.md"));
  private static final Pattern SOURCE =
      Pattern.compile("Save this as `(\\S+\\.java)`.*?```java\n(.*?)```", Pattern.DOTALL);
  private static final Pattern PRINTED = Pattern.compile(":800.*\n```\n\n```text\n([^`]*)```");
  private static final Duration PATIENCE = Duration.ofSeconds(60);

  private final Ports http = new Ports();
  private final String members = new Ports().members(3);
  @AutoClose private final Cluster<Program> instances = new Cluster<>(PATIENCE);
  @TempDir private Path project;

  @Test
  @Tag("slow")
  void bookingSurvivesTheKillAndTheStopOfTheLeader() throws IOException {
    Map<String, String> sources =
        SOURCE.matcher(PAGE).results().collect(toMap(it -> it.group(1), it -> it.group(2)));
    PrintedProgram seats = PrintedProgram.compile(project, sources);
    for (int id = 1; id <= 3; id++) {
      start(seats, id);
    }
    assertPageShows(0, book(1, "12A", "Ada"), book(2, "12A", "Bob"), list(3));

    int leader = instances.awaitOne("one leads", this::hasLed);
    instances.member(leader).kill();
    int other = leader % 3 + 1;
    assertPageShows(
        1,
        list(other),
        book(other, "12A", "Ada"),
        book(other, "12A", "Bob"),
        book(other, "12B", "Bob"));

    start(seats, leader);
    assertPageShows(2, list(leader));

    int last = instances.awaitOne("a survivor leads", id -> id != leader && hasLed(id));
    Program stopped = instances.member(last);
    assertThat(WriteAtSigterm.answer(stopped.pid(), http.of(last), "/12C", "Cy"))
        .contains("12C is booked for Cy");
    assertThat(stopped.awaitExit()).isEqualTo(143);
  }

  /** Compares with what the page prints below one of its blocks of requests, counted from 0. */
  private static void assertPageShows(int block, String... answers) {
    List<String> printed = PRINTED.matcher(PAGE).results().map(match -> match.group(1)).toList();
    assertThat(String.join("", answers)).isEqualTo(printed.get(block));
  }

  private void start(PrintedProgram seats, int id) {
    Command command =
        seats.command(
            "seats.SeatServer", String.valueOf(id), String.valueOf(http.of(id)), "0", members);
    instances.start(id, () -> new Program("seats-" + id, command));
  }

  private boolean hasLed(int id) {
    return instances.member(id).said("instance " + id + " leads");
  }

  private String book(int id, String seat, String guest) {
    return answer(id, "PUT", seat, guest);
  }

  private String list(int id) {
    return answer(id, "GET", "", "");
  }

  /** Repeats the request, as the page's {@code retry} does. */
  private String answer(int id, String method, String seat, String guest) {
    URI uri = URI.create(http.url(id) + "/" + seat);
    String last = "nothing";
    Deadline deadline = Deadline.after(PATIENCE);
    while (!deadline.hasPassed() && instances.member(id).isAlive()) {
      try {
        HttpResponse<String> answer = Requests.sendAsync(method, uri, guest).join();
        if (answer.statusCode() != 503) {
          return answer.body();
        }
        last = answer.body();
      } catch (CompletionException notListening) {
        last = notListening.toString();
      }
      LockSupport.parkNanos(50_000_000); // leaves the processors to the instances
    }
    throw new AssertionError(uri + " last answered " + last + "; " + instances.member(id));
  }

  private static String read(Path file) {
    try {
      return Files.readString(file);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}

package io.registrar.release;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.registrar.Registrar;
import io.registrar.fixture.net.FreePorts;
import io.registrar.fixture.process.Command;
import io.registrar.fixture.process.Program;
import io.registrar.leader.LeaderElector;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A checkpoint that a damaged leader writes from its memory is one like any other to 2.1.0.
 *
 * <p>{@code -Dregistrar.built.COMMIT=DIRECTORY} names a checkout that is built already.
 */
@Tag("long")
class MendedLogTest {
  private static final Duration WAIT = Duration.ofMinutes(3);
  private static final String ROTTEN = "this will rot";
  private static final String WHOLE = "0 damaged, kept=13 large=900001";

  @TempDir private static Path built;
  @TempDir private Path home;

  @Test
  void aMemberOfTheReleaseFollowsItAndStartsFromIt() throws Exception {
    String members = members(2);
    try (LeaderElector today = LogMaster.start(home.resolve("1"), "1", members)) {
      try (Program follower = released(2, members)) {
        ask(follower, "started");
        ask(follower, "stand down");
        rotAndMend(today.awaitLead(WAIT));
        assertThat(ask(follower, "following")).isEqualTo(WHOLE);
        close(follower);
      }
      try (Program follower = released(2, members)) {
        assertThat(ask(follower, "restarted")).isEqualTo(WHOLE);
      }
    }
  }

  @Test
  void theReleaseOpensAMendedDirectory() throws Exception {
    String members = members(1);
    try (LeaderElector today = LogMaster.start(home.resolve("1"), "1", members)) {
      rotAndMend(today.awaitLead(WAIT));
    }
    try (Program rolledBack = released(1, members)) {
      assertThat(ask(rolledBack, "rolled back")).isEqualTo(WHOLE);
    }
  }

  /** The damaged record stays current, so only memory can give it to the checkpoint. */
  private void rotAndMend(Registrar leader) throws Exception {
    put(leader, "kept", ROTTEN);
    Path segment = firstSegment(1);
    await().atMost(WAIT).until(() -> Files.readString(segment, ISO_8859_1).contains(ROTTEN));
    int offset = Files.readString(segment, ISO_8859_1).indexOf(ROTTEN);
    try (RandomAccessFile file = new RandomAccessFile(segment.toFile(), "rw")) {
      file.seek(offset);
      file.write('#');
    }
    for (int i = 0; i < 10; i++) {
      put(leader, "large", i + "x".repeat(900_000));
    }
    await().atMost(WAIT).until(() -> !Files.exists(segment));
  }

  private static void put(Registrar leader, String id, String text) throws Exception {
    leader
        .applyAndWait(
            edit -> {
              edit.put(LogMaster.ROW, new LogMaster.Row(id, text));
              return true;
            })
        .result();
  }

  private Path firstSegment(int member) {
    return home.resolve(member + "/replicated_log/registry.log/current/segment-0000000001.log");
  }

  private Program released(int id, String members) throws Exception {
    List<String> arguments = List.of(home.resolve("" + id).toString(), "" + id, members);
    List<String> words = BuiltRelease.of(Release.V2_1_0, built).command(LogMaster.class, arguments);
    return new Program("released", Command.of(words).patience(WAIT));
  }

  private static String ask(Program master, String line) throws Exception {
    master.send(line);
    return master.await(line + ": ");
  }

  private static void close(Program master) throws Exception {
    master.send("close");
    assertThat(master.awaitExit()).isZero();
  }

  private static String members(int count) {
    return IntStream.rangeClosed(1, count)
        .mapToObj(id -> id + "@127.0.0.1:" + FreePorts.next())
        .collect(Collectors.joining(","));
  }
}

package io.registrar.server.fleet;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.registrar.server.fleet.AgentStatus.Presence;
import io.registrar.tck.fault.ChildJvm;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FleetJournalTest {
  private static final AgentStatus FIRST = new AgentStatus(Presence.REGISTERED, 0);
  private static final AgentStatus SECOND = new AgentStatus(Presence.REGISTERED, 1);
  private static final AgentStatus LEFT = new AgentStatus(Presence.ABSENT, 1);

  @TempDir private Path directory;

  @Test
  void acknowledgedStateIsCertain() throws IOException {
    write(
        journal -> {
          journal.sent(5, FIRST);
          journal.acknowledged(5);
          journal.sent(5, SECOND);
          journal.acknowledged(5);
        });
    assertThat(read().account(5).possible()).containsExactly(SECOND);
  }

  @Test
  void withoutAnAnswerBothAreLeftPossible() throws IOException {
    write(
        journal -> {
          journal.sent(5, FIRST);
          journal.acknowledged(5);
          journal.sent(5, LEFT);
        });
    assertThat(read().account(5).possible()).containsExactly(FIRST, LEFT);
    assertThat(read().account(5).isCertain()).isFalse();
  }

  @Test
  void aFailureLeavesWhatWasPossibleBefore() throws IOException {
    write(
        journal -> {
          journal.sent(5, FIRST);
          journal.sent(5, FIRST);
          journal.failed(5);
        });
    assertThat(read().account(5).possible()).containsExactly(AgentStatus.NEVER_SEEN, FIRST);
  }

  @Test
  void truncatedLineIsIgnored() throws IOException {
    write(
        journal -> {
          journal.sent(5, FIRST);
          journal.acknowledged(5);
        });
    Files.writeString(file(), "{\"agent\":5,\"sent\":\"ABS", StandardOpenOption.APPEND);
    assertThat(read().account(5).possible()).containsExactly(FIRST);
    write(journal -> journal.sent(6, FIRST));
    assertThat(Files.readString(file(), StandardCharsets.UTF_8)).doesNotContain("ABS");
    assertThat(read().account(6).possible()).containsExactly(AgentStatus.NEVER_SEEN, FIRST);
  }

  @Test
  void requestsAfterAReadAllowBothOldAndNewStates() throws IOException {
    write(
        journal -> {
          journal.sent(5, FIRST);
          journal.acknowledged(5);
        });
    ExpectedStates expectedStates = new ExpectedStates();
    try (FileChannel file = FileChannel.open(file())) {
      JournalReader earlier = JournalReader.of(file);
      write(
          journal -> {
            journal.sent(5, SECOND);
            journal.acknowledged(5);
            journal.sent(6, FIRST);
          });
      earlier.replay(expectedStates);
      JournalReader.of(file).replaySince(earlier, expectedStates);
    }
    assertThat(expectedStates.account(5).possible()).containsExactly(FIRST, SECOND);
    assertThat(expectedStates.knows(6)).isTrue();
  }

  @Test
  void theFileOfAnotherFleetIsRefused() throws IOException {
    write(journal -> journal.sent(5, FIRST));
    assertThatThrownBy(() -> FleetJournal.append(file(), 2, new ExpectedStates()))
        .isInstanceOf(IOException.class)
        .hasMessageContaining("--seed=1");
  }

  @Test
  void aFileThatIsNoJournalIsRefused() throws IOException {
    Files.writeString(file(), "root:x:0:0\n");
    assertThatThrownBy(() -> write(journal -> {}))
        .isInstanceOf(IOException.class)
        .hasMessageContaining(file() + " cannot be resumed: not a fleet journal");
    assertThat(Files.readString(file())).isEqualTo("root:x:0:0\n");
  }

  @Test
  void secondFleetOnOneFileIsRefused() throws Exception {
    write(
        journal -> {
          journal.sent(5, FIRST);
          assertThatThrownBy(() -> write(second -> second.sent(6, FIRST)))
              .isInstanceOf(IOException.class)
              .hasMessageContaining("in use by another fleet");
          assertThat(read().knows(5)).as("a check may read it meanwhile").isTrue();
          journal.acknowledged(5);
        });
    assertThat(read().account(5).possible()).containsExactly(FIRST);
    assertThat(read().knows(6)).isFalse();
  }

  @Test
  @Tag("slow")
  void memoryDoesNotGrowWithRequests() throws Exception {
    try (ChildJvm small =
        ChildJvm.start(
            Reading.class, Duration.ofMinutes(5), List.of("-Xmx24m"), List.of(file().toString()))) {
      assertThat(small.awaitExit()).as(small.errorText()).isZero();
    }
  }

  /** Writes 300,000 requests of ten agents, and reads them: as trees of JSON they take 200 MB. */
  public static final class Reading {
    private Reading() {}

    public static void main(String[] arguments) throws IOException {
      StringBuilder lines = new StringBuilder();
      Path path = Path.of(arguments[0]);
      Files.writeString(path, "{\"fleet\":1}\n");
      for (int i = 1; i <= 300_000; i++) {
        lines.append("{\"agent\":").append(i % 10).append(",\"sent\":\"REGISTERED\"}\n");
        lines.append("{\"agent\":").append(i % 10).append(",\"answer\":\"acknowledged\"}\n");
        if (i % 1_000 == 0) {
          Files.writeString(path, lines, StandardOpenOption.APPEND);
          lines.setLength(0);
        }
      }
      ExpectedStates expectedStates = new ExpectedStates();
      try (FileChannel file = FileChannel.open(path)) {
        JournalReader.of(file).replay(expectedStates);
      }
      List<Integer> agents = new ArrayList<>();
      expectedStates.forEach((agent, account) -> agents.add(agent));
      System.exit(agents.size() == 10 ? 0 : 1);
    }
  }

  private Path file() {
    return directory.resolve("fleet.log");
  }

  private void write(Writing writing) throws IOException {
    try (FleetJournal journal = FleetJournal.append(file(), 1, new ExpectedStates())) {
      writing.to(journal);
    }
  }

  private ExpectedStates read() throws IOException {
    ExpectedStates expectedStates = new ExpectedStates();
    try (FileChannel file = FileChannel.open(file())) {
      JournalReader.of(file).replay(expectedStates);
    }
    return expectedStates;
  }

  private interface Writing {
    void to(FleetJournal journal) throws IOException;
  }
}

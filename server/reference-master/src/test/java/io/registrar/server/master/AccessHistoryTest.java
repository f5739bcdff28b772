package io.registrar.server.master;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.registrar.internal.tools.login.DrawnSecret;
import io.registrar.spi.StorageCatalog;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Who may log in is a decision, and in the history when the credentials file has changed. */
@Tag("slow")
class AccessHistoryTest {
  private static final Duration PATIENCE = Duration.ofSeconds(30);

  @TempDir private Path directory;
  private final ElectingProvider storage = new ElectingProvider();
  private Path file;

  AccessHistoryTest() throws Exception {}

  @BeforeEach
  void credentials() throws Exception {
    file = directory.resolve("credentials");
    write("alice operator", "bob reader", "carol agent");
  }

  @Test
  void recordsAddedChangedAndRemovedLogins() throws Exception {
    try (RunningMaster master = start()) {
      write("alice administrator", "carol agent", "dave operator for-others", "erin operator");
      await().atMost(PATIENCE).until(() -> told(master).size() == 4);
      assertThat(told(master))
          .containsExactlyInAnyOrder(
              "access changed [\"alice\"] administrator",
              "access revoked [\"bob\"] ",
              "access granted [\"dave\"] operator, for others",
              "access granted [\"erin\"] operator");
      assertThat(master.get("/history").json().toString()).doesNotContain(secretOf("dave"));
      write("alice operator", "carol agent", "erin operator");
      await().atMost(PATIENCE).until(() -> told(master).size() == 6);
    }
  }

  /** A master that led then has noted the change; the next one, which has seen it too, does not. */
  @Test
  void unchangedLoginsAreNotRecordedAgain() throws Exception {
    try (RunningMaster first = start();
        RunningMaster second = start()) {
      write("alice operator", "bob reader", "carol agent", "dave agent");
      await().atMost(PATIENCE).until(() -> told(first).size() == 1);
      first.close();
      second.awaitLeads();
      write("alice operator", "carol agent", "dave agent");
      await().atMost(PATIENCE).until(() -> told(second).size() == 2);
      assertThat(told(second))
          .containsExactly("access granted [\"dave\"] agent", "access revoked [\"bob\"] ");
    }
  }

  private RunningMaster start() throws Exception {
    return RunningMaster.start(
        StorageCatalog.of(List.of(storage)), "--registry=electing", "--credentials=" + file);
  }

  /** As a tool would that leaves no half of a file. */
  private void write(String... who) throws Exception {
    List<String> lines = new ArrayList<>();
    for (String one : who) {
      String[] words = one.split(" ", 3);
      String more = words.length > 2 ? " " + words[2] : "";
      lines.add(words[0] + " " + words[1] + " " + DrawnSecret.kept(secretOf(words[0])) + more);
    }
    Files.write(file, lines);
  }

  private static String secretOf(String name) {
    return "the-secret-of-" + name;
  }

  /** What the history says of access, the oldest first. */
  private static List<String> told(RunningMaster master) {
    List<String> told = new ArrayList<>();
    for (JsonNode entry : master.get("/history").json().path("entries")) {
      if (entry.path("subjectKind").asText().equals("access")) {
        told.add(
            String.join(
                " ",
                entry.path("action").asText(),
                entry.path("subjects").toString(),
                entry.path("detail").asText()));
      }
    }
    return told;
  }
}

package io.registrar.admin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.registrar.Principal;
import io.registrar.RegistrarObserver;
import io.registrar.leader.LeaderElector;
import io.registrar.memory.SharedMemory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Several admin ports on one elector. */
@Isolated("counts threads")
class TwoPortsTest {
  private static final ConditionFactory SOON = await().atMost(Duration.ofSeconds(30));

  private final SharedMemory memory = new SharedMemory();

  @AutoClose private LeaderElector leader;

  @TempDir private Path work;

  @BeforeEach
  void lead() {
    leader =
        EmbeddedMaster.elector(
            EmbeddedMaster.on(memory, work.resolve("leader")), RegistrarObserver.NONE);
    SOON.until(() -> leader.registrar().isPresent());
  }

  /** A capital starts a port, and its small letter closes it. */
  @ParameterizedTest
  @ValueSource(strings = {"ABbaC", "ABab", "ABCbca"})
  @Tag("slow")
  void standbysRedirectToTheNewestOpenPort(String steps) throws Exception {
    Map<Character, AdminServer> ports = new HashMap<>();
    List<String> open = new ArrayList<>();
    try (EmbeddedMaster standby =
        new EmbeddedMaster(EmbeddedMaster.on(memory, work.resolve("standby")), Map.of())) {
      for (char step : steps.toCharArray()) {
        if (Character.isUpperCase(step)) {
          ports.put(step, AdminServer.start(leader, Map.of("port", "0")));
          open.add(0, ports.get(step).address() + "/");
        } else {
          AdminServer closed = ports.get(Character.toUpperCase(step));
          closed.close();
          open.remove(closed.address() + "/");
        }
        SOON.untilAsserted(
            () -> assertThat(redirect(standby)).isEqualTo(open.stream().findFirst()));
      }
    }
  }

  @Test
  @Tag("slow")
  void aPortThatWasClosedBetweenTwoTermsIsForgotten() throws Exception {
    AdminServer port = AdminServer.start(leader, Map.of("port", "0"));
    SOON.until(() -> addresses() == 1);
    memory.cutOff();
    memory.depose();
    leader.handOver();
    SOON.until(() -> leader.registrar().isEmpty());

    port.close();
    memory.reconnect();

    SOON.until(() -> leader.registrar().isPresent() && addresses() == 0);
  }

  @Test
  void theyShareTheirBackupsAndAuditFileWhileOneIsOpen() throws Exception {
    Path link = Files.createSymbolicLink(work.resolve("link"), work);
    Set<Thread> others = Thread.getAllStackTraces().keySet();
    AdminServer first = AdminServer.start(leader, keepingIn(work));
    AdminServer second = AdminServer.start(leader, keepingIn(link));

    Set<Thread> own = new HashSet<>(Thread.getAllStackTraces().keySet());
    own.removeAll(others);
    assertThat(own).extracting(Thread::getName).containsOnlyOnce("registrar-backups", "audit-file");

    audit("both");
    first.close();
    audit("second");
    SOON.until(() -> Files.exists(work.resolve("backups")));
    Set<String> made = Set.of(work.resolve("backups").toFile().list());
    SOON.until(() -> !made.containsAll(Set.of(work.resolve("backups").toFile().list())));
    second.close();
    AdminServer.start(leader, keepingIn(work));
    audit("third");
    assertThat(Files.readAllLines(work.resolve("audit"))).hasSize(3);
  }

  private static Map<String, String> keepingIn(Path directory) {
    return Map.of(
        "port",
        "0",
        "backup_dir",
        directory.resolve("backups").toString(),
        "backup_interval",
        "1secs",
        "audit_file",
        directory.resolve("audit").toString());
  }

  private void audit(String action) throws Exception {
    leader
        .registrar()
        .orElseThrow()
        .applyAndWait(
            edit -> {
              edit.audit(action, EmbeddedMaster.NOTES, "a", "");
              edit.keepNotes();
              return action;
            },
            Principal.MASTER)
        .result();
    Path file = work.resolve("audit");
    SOON.until(() -> Files.exists(file) && Files.readString(file).contains(action));
  }

  private int addresses() {
    return leader.lastCopy().orElseThrow().registry().records().count("registrar-admin");
  }

  private static Optional<String> redirect(EmbeddedMaster standby) throws Exception {
    return standby.get("/redirect").headers().firstValue("Location");
  }
}

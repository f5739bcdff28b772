package io.registrar.tck;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.tck.report.TckReport;
import io.registrar.tck.report.Verdict;
import io.registrar.tck.wire.ScriptedStorageProvider;
import io.registrar.tck.wire.ServerMistake;
import io.registrar.tck.wire.WireServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The mandatory trials suffice to find each {@link ServerMistake}, whatever the seed. */
class ServerMistakesTest {
  private static final String RESTARTS = "rule_7_3_aStorageOutlivesARestartOfItsEngine";
  private static final String ELECTIONS = "rule_8_1_atMostOneLeadsAtEveryExchange";
  private static final String OUTAGES = "rule_7_3_aLostConnectionFailsCommitsCleanly";
  private static final String CLOSES = "rule_6_2_openingAndClosingAreHarmlessAtEveryExchange";
  private static final String UNSAFE = "rule_7_4_anUnsafeEngineIsRefused";

  @AutoClose private static WireServer server;
  private static @Nullable String seconds;
  private static volatile ServerMistake mistake = ServerMistake.NONE;

  @BeforeAll
  static void start() throws IOException {
    server = new WireServer();
    seconds = System.setProperty(ConnectionRules.SECONDS, "0");
  }

  @AfterAll
  static void restore() {
    if (seconds == null) {
      System.clearProperty(ConnectionRules.SECONDS);
    } else {
      System.setProperty(ConnectionRules.SECONDS, seconds);
    }
  }

  @Tag("long")
  @ParameterizedTest
  @ValueSource(strings = {RESTARTS, ELECTIONS, OUTAGES, CLOSES})
  void aStorageWithoutAMistakeIsAccepted(String test) throws IOException {
    assertThat(run(ServerMistake.NONE, test)).isEmpty();
    Path report = Path.of("target", "tck-report", Scripted.class.getSimpleName(), "report.json");
    assertThat(TckReport.read(report).count(Verdict.KEPT)).isOne();
  }

  @Tag("long")
  @ParameterizedTest
  @CsvSource({
    "FEED_LOADS_ITS_SCRIPT_ONCE, " + RESTARTS + ", 9.1, killed and started again",
    "ELECTION_LOADS_ITS_SCRIPT_ONCE, " + RESTARTS + ", 8.2|7.3, killed and started again",
    "REPLACES_IN_TWO_STEPS, " + ELECTIONS + ", 8.1, lead at once|the leader is told",
    "RENEWS_FROM_THE_REPLY, " + ELECTIONS + ", 8.1, lead at once",
    "WRITES_WITHOUT_A_TIMEOUT, " + OUTAGES + ", 5.4, the rest of the request is not read",
    "CLOSE_DELETES_LARGE_PARTS, " + CLOSES + ", 6.2, 'its last commit, of .* still on its way'"
  })
  void aMistakeIsPutDownToItsRule(ServerMistake made, String test, String rule, String words) {
    mustBreak(run(made, test), rule, words);
  }

  @Test
  void anUnsafeEngineMustBeRefused() {
    assertThat(run(ServerMistake.NONE, UNSAFE)).isEmpty();
    mustBreak(run(ServerMistake.IGNORES_THAT_NOTHING_IS_SYNCED, UNSAFE), "7.4", "did not fail");
  }

  private static void mustBreak(List<Throwable> failures, String rule, String words) {
    assertThat(failures).singleElement().isInstanceOf(RuleBroken.class);
    assertThat(failures.get(0).getMessage())
        .containsPattern("^rule (" + rule + ") is broken")
        .containsPattern(words);
  }

  private static List<Throwable> run(ServerMistake made, String test) {
    mistake = made;
    return BrokenStoragesTest.run(Scripted.class, ScriptedStorageProvider.class, test);
  }

  private static StorageTarget at(InetSocketAddress address, Path directory) {
    return at(StorageTarget.of(ScriptedStorageProvider.class, directory), address)
        .with(ScriptedStorageProvider.MISTAKE.name(), mistake.name());
  }

  private static StorageTarget at(StorageTarget target, InetSocketAddress address) {
    return target.with(ScriptedStorageProvider.PORT.name(), Integer.toString(address.getPort()));
  }

  /** The kit's class, run by {@link BrokenStoragesTest#run} alone. */
  static class Scripted extends StorageTck {
    @Override
    protected StorageTarget target(Path directory) {
      return at(server.address(), directory);
    }

    @Override
    protected Faults faults() {
      return Faults.none()
          .withConnection(server.address(), ServerMistakesTest::at)
          .withRestart(() -> new OwnServer(new WireServer()))
          .withUnsafeTargets(
              (directory, check) -> {
                try (WireServer unsynced = new WireServer()) {
                  ScriptedStorageProvider.turnSyncOff(unsynced);
                  check.accept(at(unsynced.address(), directory));
                }
              });
    }
  }

  private record OwnServer(WireServer own) implements Faults.RestartableEngine {
    @Override
    public StorageTarget target(Path directory) {
      return at(own.address(), directory);
    }

    @Override
    public InetSocketAddress address() {
      return own.address();
    }

    @Override
    public void restart() throws IOException {
      own.restart();
    }

    @Override
    public void close() throws IOException {
      own.close();
    }
  }
}

package io.registrar.tck;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.tck.report.TckReport;
import io.registrar.tck.report.Verdict;
import io.registrar.tck.wire.GatewayErrors;
import io.registrar.tck.wire.WireServer;
import io.registrar.tck.wire.WireStorageProvider;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A hook that causes no fault fails its test, and one that does is counted. */
@Tag("release")
class IdleHooksTest {
  private static final String RESTARTS = "rule_7_3_aStorageOutlivesARestartOfItsEngine";
  private static final String COMMITS = "rule_5_2_aCommitWhoseConnectionIsCutIsToldTruly";
  private static final String CONFIRMS = "rule_3_5_aConfirmIsTrueAtEveryExchange";
  private static final Path REPORT = Path.of("target", "tck-report", "Hooked", "report.json");

  @AutoClose private static WireServer server;
  private static @Nullable String seconds;
  private static volatile Faults offered = Faults.none();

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

  @Test
  void anErrorReplyThatNeverFitsFails() throws IOException {
    mustBlame("withErrorReply", run(connection().withErrorReply(request -> new byte[0]), COMMITS));
    assertThat(report().facts()).doesNotContainKey(TckReport.ERROR_REPLIES);
    assertThat(report().facts().get("faults injected into cut commits"))
        .contains("error after the effect 0")
        .containsPattern("reply lost [1-9]");
  }

  @Test
  void anErrorReplyThatFitsOnlyWritesPassesATestOfReads() throws IOException {
    Faults.ErrorReply toWrites =
        request ->
            new String(request, StandardCharsets.ISO_8859_1).contains("$Write")
                ? GatewayErrors.page()
                : new byte[0];
    assertThat(run(connection().withErrorReply(toWrites), CONFIRMS)).isEmpty();
    assertThat(report().count(Verdict.KEPT)).isOne();
  }

  @Test
  void aDetourThatBypassesTheProxyFails() throws IOException {
    Faults idle = Faults.none().withConnection(server.address(), (target, proxy) -> target);
    for (String test :
        List.of(
            COMMITS,
            "rule_5_4_aTimeoutBoundsTheWholeCall",
            "rule_6_4_opensThatFailAtTheNetworkLeakNothing",
            "rule_6_2_openingAndClosingAreHarmlessAtEveryExchange",
            "rule_9_1_aFeedGoesOnAfterACutConnection")) {
      mustBlame("withConnection", run(idle, test));
    }
  }

  @Test
  void aRestartThatDoesNothingFails() throws IOException {
    Faults idle = connection().withRestart(() -> new OwnServer(new WireServer(), false));
    mustBlame("withRestart", run(idle, RESTARTS));
  }

  @Test
  void restartsAreCounted() throws IOException {
    Faults real = connection().withRestart(() -> new OwnServer(new WireServer(), true));
    assertThat(run(real, RESTARTS)).isEmpty();
    assertThat(report().facts().get("restarts that happened")).containsPattern("^[1-9]\\d* of ");
  }

  @Test
  void aDirectoryWithoutTheFilesFails() throws IOException {
    Faults elsewhere = Faults.none().withFiles(StorageTarget::workDirectory);
    assertThat(run(elsewhere, "rule_7_1_aChangedByteIsNeverServed"))
        .singleElement()
        .satisfies(it -> assertThat(it).hasMessageStartingWith("the hook of Faults.withFiles"));
    assertThat(REPORT).as("the report of a run that has described no storage").doesNotExist();
  }

  private static void mustBlame(String hook, List<Throwable> failures) throws IOException {
    assertThat(failures).hasSize(1);
    assertThat(failures.get(0)).hasMessageStartingWith("the hook of Faults." + hook);
    assertThat(report().count(Verdict.KEPT) + report().count(Verdict.BROKEN)).isZero();
  }

  private static List<Throwable> run(Faults faults, String test) throws IOException {
    Files.deleteIfExists(REPORT);
    offered = faults;
    return BrokenStoragesTest.run(Hooked.class, WireStorageProvider.class, test);
  }

  private static TckReport report() throws IOException {
    return TckReport.read(REPORT);
  }

  private static Faults connection() {
    return Faults.none().withConnection(server.address(), IdleHooksTest::at);
  }

  private static StorageTarget at(StorageTarget target, InetSocketAddress address) {
    return target.with(WireStorageProvider.PORT.name(), Integer.toString(address.getPort()));
  }

  /** The kit's class, run by {@link BrokenStoragesTest#run} alone. */
  static class Hooked extends StorageTck {
    @Override
    protected StorageTarget target(Path directory) {
      return at(StorageTarget.of(WireStorageProvider.class, directory), server.address());
    }

    @Override
    protected Faults faults() {
      return offered;
    }
  }

  private record OwnServer(WireServer own, boolean restarts) implements Faults.RestartableEngine {
    @Override
    public StorageTarget target(Path directory) {
      return at(StorageTarget.of(WireStorageProvider.class, directory), own.address());
    }

    @Override
    public InetSocketAddress address() {
      return own.address();
    }

    @Override
    public void restart() throws IOException {
      if (restarts) {
        own.restart();
      }
    }

    @Override
    public void close() throws IOException {
      own.close();
    }
  }
}

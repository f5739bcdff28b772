package io.registrar.tck;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.tck.report.TckReport;
import io.registrar.tck.report.Verdict;
import io.registrar.tck.wire.BucketStorageProvider;
import io.registrar.tck.wire.GatewayErrors;
import io.registrar.tck.wire.WireMistake;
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

/** The mandatory network trials suffice to find each mistake and name the rule it breaks. */
@Tag("release")
class BucketMistakesTest {
  private static final String OPENS = "rule_6_2_openingAndClosingAreHarmlessAtEveryExchange";
  private static final String READS = "rule_4_2_aReadIsOfOneVersionAtEveryExchange";
  private static final String CUTS = "rule_5_2_aCommitWhoseConnectionIsCutIsToldTruly";
  private static final String FEEDS = "rule_9_1_aFeedGoesOnAfterACutConnection";

  @AutoClose private static WireServer server;
  private static @Nullable String seconds;
  private static volatile WireMistake mistake = WireMistake.NONE;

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

  @ParameterizedTest
  @CsvSource({OPENS, READS, CUTS, FEEDS})
  void aBucketWithoutAMistakeIsAccepted(String test) throws IOException {
    assertThat(run(Bucket.class, WireMistake.NONE, test)).isEmpty();
    assertThat(report(Bucket.class).count(Verdict.KEPT)).isOne();
    assertThat(report(Bucket.class).headline()).doesNotContain("errors after the effect");
  }

  @ParameterizedTest
  @CsvSource({
    "CREATES_WITHOUT_A_CONDITION, " + OPENS + ", 6.2, nobody has opened the registry before",
    "CLOSE_UNDOES, " + OPENS + ", 6.2, has an unknown outcome",
    "CLOSE_REPLAYS, " + OPENS + ", 5.3, is still on its way",
    "SKIPS_WHAT_IS_GONE, " + READS + ", 4.2, 'key \\S+ is missing.*: Read'",
    "SKIPS_WHAT_FAILED, " + CUTS + ", 2.1, fill",
    "SKIPS_KNOWN_VALUES, " + CUTS + ", 2.1|4.1|4.2|9.1, recurring",
    "WAITS_AGAIN_FROM_NOW, " + FEEDS + ", 9.1, the feed has caught up"
  })
  void aMistakeIsPutDownToItsRule(WireMistake made, String test, String rule, String words) {
    mustBreak(run(Bucket.class, made, test), rule, words);
  }

  @Test
  void anErrorAfterTheEffectIsNoRefusal() {
    mustBreak(
        run(BehindAGateway.class, WireMistake.NONE, CUTS),
        "5.1|5.2",
        "an error comes in the place of its reply");
  }

  @Test
  void theVerdictSaysIfNoErrorIsOffered() throws IOException {
    assertThat(run(WithoutErrors.class, WireMistake.NONE, CUTS)).isEmpty();
    assertThat(report(WithoutErrors.class).headline())
        .startsWith("Not tested: errors after the effect");
  }

  @Tag("long")
  @Test
  void aCallThatHangsFailsOnAnyMachine() {
    mustBreak(run(Bucket.class, WireMistake.HANGS, READS), "5.4", "has not ended");
  }

  @Tag("long")
  @ParameterizedTest
  @CsvSource({OPENS, "rule_3_4_anAcquireIsSafeAtEveryExchange"})
  void connectingToASilentHostNeedsATimeout(String test) {
    mustBreak(
        run(Bucket.class, WireMistake.CONNECTS_WITHOUT_A_TIMEOUT, test),
        "5.4",
        "attempts to connect get no answer");
  }

  private static void mustBreak(List<Throwable> failures, String rule, String words) {
    assertThat(failures).singleElement().isInstanceOf(RuleBroken.class);
    assertThat(failures.get(0).getMessage())
        .containsPattern("^rule (" + rule + ") is broken")
        .containsPattern(words)
        .contains(" -Dregistrar.tck.seed=" + HistoryRules.SEED + " test");
  }

  private static List<Throwable> run(Class<? extends Bucket> kit, WireMistake made, String test) {
    mistake = made;
    return BrokenStoragesTest.run(kit, BucketStorageProvider.class, test);
  }

  private static TckReport report(Class<?> kit) throws IOException {
    return TckReport.read(Path.of("target", "tck-report", kit.getSimpleName(), "report.json"));
  }

  /** The kit's class, run by {@link BrokenStoragesTest#run} alone. */
  static class Bucket extends StorageTck {
    @Override
    protected StorageTarget target(Path directory) {
      return at(StorageTarget.of(BucketStorageProvider.class, directory), server.address())
          .with(BucketStorageProvider.MISTAKE.name(), mistake.name());
    }

    @Override
    protected Faults faults() {
      return connection()
          .withForgetting(BucketStorageProvider::forget)
          .withErrorReply(request -> GatewayErrors.page());
    }

    static Faults connection() {
      return Faults.none().withConnection(server.address(), Bucket::at);
    }

    private static StorageTarget at(StorageTarget target, InetSocketAddress address) {
      return target.with(BucketStorageProvider.PORT.name(), Integer.toString(address.getPort()));
    }
  }

  static class BehindAGateway extends Bucket {
    @Override
    protected Faults faults() {
      return connection().withErrorReply(request -> GatewayErrors.refusal());
    }
  }

  static class WithoutErrors extends Bucket {
    @Override
    protected Faults faults() {
      return connection();
    }
  }
}

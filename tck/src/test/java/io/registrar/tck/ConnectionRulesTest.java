package io.registrar.tck;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.registrar.tck.plain.PlainServer;
import io.registrar.tck.plain.RemotePlainStorageProvider;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The connection rules accept a correct remote storage, and reject broken ones. */
class ConnectionRulesTest {
  @AutoClose private static PlainServer server;

  @BeforeAll
  static void start() throws Exception {
    server = PlainServer.start();
  }

  @Tag("release")
  @ParameterizedTest
  @CsvSource({"5.2", "5.3", "7.3"})
  void aStorageThatTellsTheTruthIsAccepted(String rule) {
    assertThat(BrokenStoragesTest.run(Behind.class, RemotePlainStorageProvider.class, rule))
        .isEmpty();
  }

  @Tag("release")
  @ParameterizedTest
  @CsvSource({
    "5.2, CallsALostAnswerAFailure",
    "5.2, TakesALostAnswerForAFence",
    "5.3, WritesWithoutACondition",
    "7.3, SendsTheFailedWithTheNext",
    "7.3, ConnectsAgainWithoutADeadline"
  })
  void aBrokenOneIsRejectedByTheTestsOfItsRule(String rule, String broken) throws Exception {
    Class<?> provider = Class.forName(BrokenConnections.class.getName() + "$" + broken);
    // Try all combinations until one fails, so that the verdict does not depend on sampling.
    String before = System.setProperty(ConnectionRules.SECONDS, "all");
    try {
      List<Throwable> failures = BrokenStoragesTest.run(Behind.class, provider, rule);
      // Each of these breaks several rules, and the seed decides which shows first.
      assertThat(failures).isNotEmpty().allMatch(RuleBroken.class::isInstance);
      assertThat(failures.get(0).getMessage())
          .containsPattern(
              "call: .*commit.*\n *state: .+\n *exchange: .+\n *fault: .+\n *meanwhile: .+\n *broke: +rule \\d");
    } finally {
      if (before == null) {
        System.clearProperty(ConnectionRules.SECONDS);
      } else {
        System.setProperty(ConnectionRules.SECONDS, before);
      }
    }
  }

  @Test
  void theTimeIsSecondsOrAll() {
    assertThat(ConnectionRules.time("20")).contains(Duration.ofSeconds(20));
    assertThat(ConnectionRules.time("all")).isEmpty();
    assertThatThrownBy(() -> ConnectionRules.time("-1"))
        .hasMessageContainingAll("networkSeconds=-1", "or all");
  }

  /** The kit's class, run by {@link BrokenStoragesTest#run} alone. */
  static class Behind extends BrokenStoragesTest.KitOfTheBroken {
    @Override
    protected StorageTarget target(Path directory) {
      return super.target(directory)
          .with(
              RemotePlainStorageProvider.PORT.name(), Integer.toString(server.address().getPort()));
    }

    @Override
    protected Faults faults() {
      return Faults.none()
          .withConnection(
              server.address(),
              (target, proxy) ->
                  target.with(
                      RemotePlainStorageProvider.PORT.name(), Integer.toString(proxy.getPort())));
    }
  }
}

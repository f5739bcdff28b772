package io.registrar.spring.comparison;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertAll;

import io.registrar.fixture.junit.ThisRun;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.SpringBootVersion;

/**
 * Sends generated requests to a leader and through its standby, and compares what comes of them.
 *
 * <p>Only the differences and refusals that docs/forwarding.md lists may occur. Each seed picks one
 * value of every {@code Dimension}. The test needs the address 127.0.0.2, which macOS lacks by
 * default. {@code -Dforwarding.log=WARN} shows the applications' logs.
 */
class ForwardedAlikeTest {
  private static final long SEED = ThisRun.seed(1);
  private static final int COUNT = ThisRun.cases(Coverage.ENOUGH);

  private final Map<Setup, ShopPair> pairs = new EnumMap<>(Setup.class);

  @TempDir Path work;

  @Test
  void aStandbyAnswersAsTheLeaderDoes() throws Exception {
    List<Sample> samples = LongStream.range(SEED, SEED + COUNT).mapToObj(Sample::draw).toList();
    for (Setup setup : samples.stream().map(it -> it.get(Dimension.SETUP)).distinct().toList()) {
      pairs.computeIfAbsent(setup, ShopPair::new).start(work);
    }
    for (ShopPair pair : pairs.values()) {
      pair.awaitLeader();
    }

    var findings = new Findings();
    var coverage = new Coverage();
    for (int i = 0; i < COUNT; i++) {
      ShopPair pair = requireNonNull(pairs.get(samples.get(i).get(Dimension.SETUP)));
      Comparison comparison = pair.compare(samples.get(i));
      coverage.add(comparison);
      if (!comparison.differences().isEmpty()) {
        findings.add(SEED + i, comparison, pair);
      }
    }

    System.out.println("Boot " + SpringBootVersion.getVersion() + ": " + coverage);
    var late = pairs.values().stream().flatMap(pair -> pair.lateCalls().stream()).toList();
    assertAll(
        findings::assertNone,
        () -> assertThat(late).as("calls after the answer").isEmpty(),
        coverage::assertBroad);
  }

  @AfterEach
  void stop() {
    pairs.values().parallelStream().forEach(ShopPair::close);
  }
}

package io.registrar.tck;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.tck.fault.ChildJvm;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class HistoryRulesTest {
  private static final Duration LONGEST = Duration.ofMinutes(2);

  @Test
  @Tag("release")
  void aHistoryTooShortToSayAnythingDoesNotPass() throws Exception {
    List<String> options = List.of("-Dregistrar.tck.historyCalls=0");
    List<String> arguments = List.of(InMemoryTckTest.class.getName(), HistoryRules.NUMBER);
    try (ChildJvm child = ChildJvm.start(KitProcess.class, LONGEST, options, arguments)) {
      assertThat(child.await("failed ")).contains("registrar.tck.historyCalls=0", "at least 300");
    }
  }
}

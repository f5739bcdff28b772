package io.registrar.jdbc.internal.session;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class PeriodicProbeTest {
  @Test
  void aProbeRunsAgainAfterAnError() throws InterruptedException {
    CountDownLatch runs = new CountDownLatch(2);
    PeriodicProbe periodic =
        new PeriodicProbe(
            "test",
            Duration.ZERO,
            () -> {
              runs.countDown();
              throw new NoClassDefFoundError("a class of the driver");
            });
    try {
      assertThat(runs.await(20, TimeUnit.SECONDS)).isTrue();
    } finally {
      periodic.end();
    }
  }

  @Test
  void aProbeThatThrowsRunsAgainAndIsLoggedOnce() throws InterruptedException {
    CountDownLatch runs = new CountDownLatch(3);
    ByteArrayOutputStream log = new ByteArrayOutputStream();
    PrintStream before = System.err;
    System.setErr(new PrintStream(log, true, StandardCharsets.UTF_8));
    PeriodicProbe periodic =
        new PeriodicProbe(
            "test",
            Duration.ZERO,
            () -> {
              runs.countDown();
              throw new IllegalStateException("a fault of the driver");
            });
    try {
      assertThat(runs.await(20, TimeUnit.SECONDS)).isTrue();
    } finally {
      periodic.end();
      System.setErr(before);
    }
    assertThat(log.toString(StandardCharsets.UTF_8)).containsOnlyOnce("a fault of the driver");
  }
}

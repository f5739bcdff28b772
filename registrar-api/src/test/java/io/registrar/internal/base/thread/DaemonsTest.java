package io.registrar.internal.base.thread;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class DaemonsTest {
  @Test
  void aPeriodicTaskThatThrowsRunsAgain() throws InterruptedException {
    CountDownLatch delayed = new CountDownLatch(3);
    CountDownLatch paced = new CountDownLatch(3);
    ScheduledExecutorService timer = Daemons.scheduler("test-timer");
    try {
      timer.scheduleWithFixedDelay(failing(delayed), 0, 10, TimeUnit.MILLISECONDS);
      timer.scheduleAtFixedRate(failing(paced), 0, 10, TimeUnit.MILLISECONDS);
      assertThat(delayed.await(20, TimeUnit.SECONDS)).isTrue();
      assertThat(paced.await(20, TimeUnit.SECONDS)).isTrue();
    } finally {
      timer.shutdownNow();
    }
  }

  private static Runnable failing(CountDownLatch runs) {
    return () -> {
      runs.countDown();
      throw new NoClassDefFoundError("as the test asks");
    };
  }
}

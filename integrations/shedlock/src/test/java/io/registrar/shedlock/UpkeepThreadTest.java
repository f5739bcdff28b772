package io.registrar.shedlock;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.slf4j.Logger;

class UpkeepThreadTest {
  @Test
  void itGoesOnAfterErrorsAndLogsOnceWhenTheLogWorksAgain() throws InterruptedException {
    AtomicInteger triesToLog = new AtomicInteger();
    Logger log =
        (Logger)
            Proxy.newProxyInstance(
                Logger.class.getClassLoader(),
                new Class<?>[] {Logger.class},
                (proxy, method, arguments) -> {
                  if (triesToLog.incrementAndGet() < 3) {
                    throw new OutOfMemoryError("too full to log");
                  }
                  return null;
                });
    CountDownLatch runs = new CountDownLatch(10);
    Runnable check =
        () -> {
          runs.countDown();
          throw new OutOfMemoryError("as the test asks");
        };
    try (UpkeepThread thread = new UpkeepThread("test", Duration.ofMillis(1), log, check)) {
      thread.start();
      assertThat(runs.await(20, TimeUnit.SECONDS)).isTrue();
    }
    assertThat(triesToLog).hasValue(3);
  }
}

package io.registrar.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.registrar.jdbc.internal.Watchdog;
import io.registrar.spi.support.Deadline;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class WatchdogTest {
  private static final Deadline SOON = Deadline.after(Duration.ofMillis(1));

  @Test
  void overdueCallIsAborted() throws Exception {
    CountDownLatch ended = new CountDownLatch(1);
    try (Watchdog watchdog = new Watchdog("test");
        Watchdog.Guard guard = watchdog.after(SOON, ended::countDown)) {
      assertThat(ended.await(60, TimeUnit.SECONDS)).isTrue();
    }
  }

  @Test
  void slowAbortDoesNotBlockOtherGuards() throws Exception {
    CountDownLatch ending = new CountDownLatch(1);
    CountDownLatch ended = new CountDownLatch(1);
    CountDownLatch other = new CountDownLatch(1);
    Connection slow =
        (Connection)
            Proxy.newProxyInstance(
                Connection.class.getClassLoader(),
                new Class<?>[] {Connection.class},
                (proxy, method, arguments) -> {
                  assertThat(method.getName()).isEqualTo("abort");
                  ending.countDown();
                  ended.await();
                  return null;
                });
    try (Watchdog watchdog = new Watchdog("test");
        Watchdog.Guard first = watchdog.guard(slow, SOON)) {
      assertThat(ending.await(60, TimeUnit.SECONDS)).isTrue();
      try (Watchdog.Guard second = watchdog.after(SOON, other::countDown)) {
        assertThat(other.await(20, TimeUnit.SECONDS)).isTrue();
      }
    } finally {
      ended.countDown();
    }
  }

  @Test
  void aCallThatIsUnderWayAtTheCloseIsStillEndedInTime() throws Exception {
    CountDownLatch ended = new CountDownLatch(1);
    Watchdog watchdog = new Watchdog("test");
    Deadline later = Deadline.after(Duration.ofSeconds(1));
    try (Watchdog.Guard guard = watchdog.after(later, ended::countDown)) {
      watchdog.close();
      assertThat(ended.await(20, TimeUnit.SECONDS)).isTrue();
    }
  }

  @Test
  void aCallThatBeginsBesideTheCloseIsRefusedAsOneThatTheServerRefuses() {
    Watchdog watchdog = new Watchdog("test");
    watchdog.close();
    assertThatThrownBy(() -> watchdog.after(SOON, () -> {}))
        .isInstanceOf(SQLException.class)
        .hasMessageContaining("closed");
  }
}

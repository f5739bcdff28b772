package io.registrar.tck.fault;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class UplinkTest {
  private final Uplink uplink = new Uplink();
  private final long now = System.nanoTime() + TimeUnit.SECONDS.toNanos(1);

  @Test
  void connectionsShareTheBandwidth() {
    uplink.limit(8_000_000);

    long first = uplink.reserve(100_000, now);
    long second = uplink.reserve(100_000, now);

    assertThat(second - first).isEqualTo(TimeUnit.MILLISECONDS.toNanos(100));
  }

  @Test
  void aLimitHoldsUntilAllAreLifted() {
    uplink.limit(8_000_000);
    uplink.limit(8_000_000);

    uplink.lift();
    assertThat(uplink.reserve(100_000, now)).isPositive();

    uplink.lift();
    assertThat(uplink.reserve(100_000, now)).isZero();
  }
}

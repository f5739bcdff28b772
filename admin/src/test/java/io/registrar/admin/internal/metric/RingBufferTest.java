package io.registrar.admin.internal.metric;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class RingBufferTest {
  @Test
  void evictsTheOldestBeyondCapacity() {
    RingBuffer<Integer> latest = new RingBuffer<>(3);
    for (int n = 1; n <= 5; n++) {
      latest.add(n);
    }
    assertThat(latest.all()).containsExactly(3, 4, 5);
  }
}

package io.registrar.internal.expiry;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class QueueExtensionTest {
  private static final long LED = 100_000;

  @Test
  void oneLongWaitIsForgottenWhileTheQueueStaysBusy() {
    QueueExtension extension = QueueExtension.none(1_000);
    extension = extension.afterWait(45_000, LED);
    for (long now = 100; now <= 30_000; now += 100) {
      extension = extension.afterWait(1_200, LED + now);
      assertThat(extension.millisAt(LED + now))
          .isEqualTo(16 * (now <= 16 * 1_200 ? 45_000 : 1_200));
    }
  }
}

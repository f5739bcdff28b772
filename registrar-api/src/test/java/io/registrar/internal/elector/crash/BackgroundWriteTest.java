package io.registrar.internal.elector.crash;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.Registrar;
import io.registrar.RegistrarOptions;
import io.registrar.memory.InMemoryStorage;
import io.registrar.record.MasterInfo;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class BackgroundWriteTest {
  @Test
  void aFailedWriteIsRepeated() throws Exception {
    RegistrarOptions options = RegistrarOptions.leading(new MasterInfo("m", "h", "", "")).build();
    CountDownLatch attempts = new CountDownLatch(3);
    try (Registrar registrar = Registrar.recover(new InMemoryStorage(), options)) {
      BackgroundWrite.start(
          registrar,
          "an address",
          edit -> {
            attempts.countDown();
            if (attempts.getCount() > 0) {
              throw new IllegalStateException("not yet");
            }
            return true;
          });

      assertThat(attempts.await(60, TimeUnit.SECONDS)).as("there is a third attempt").isTrue();
    }
  }
}

package io.registrar.leader;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.registrar.memory.SharedMemory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SeveralListenersTest {
  @Test
  void theCallsAddUpAndEachListenerIsToldOnce(@TempDir Path work) throws Exception {
    List<String> told = new CopyOnWriteArrayList<>();
    LeaderListener first = registrar -> told.add("first");
    LeaderListener second = registrar -> told.add("second");

    try (LeaderElector elector =
        LeaderElector.on("memory", work, new SharedMemory()::open)
            .listener(first)
            .listener(LeaderListener.all(first, second))
            .listener(registrar -> told.add("third"))
            .start()) {
      elector.awaitLead(Duration.ofMinutes(1));
      await().atMost(Duration.ofMinutes(1)).until(() -> told.size() >= 3);
    }

    assertThat(told).containsExactlyInAnyOrder("first", "second", "third");
  }
}

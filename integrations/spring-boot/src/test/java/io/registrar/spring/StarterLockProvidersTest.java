package io.registrar.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.leader.LeaderElector;
import io.registrar.leader.LeaderHealth;
import io.registrar.memory.SharedMemory;
import io.registrar.shedlock.RegistrarLockProvider;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.LockProvider;
import net.javacrumbs.shedlock.core.SimpleLock;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.context.support.GenericApplicationContext;

class StarterLockProvidersTest {
  @ParameterizedTest
  @ValueSource(ints = {0, 1})
  void aStopClosesEveryProviderAndWaitsForTheRunOfAny(int busy, @TempDir Path work)
      throws Exception {
    try (var elector = LeaderElector.on("memory", work, new SharedMemory()::open).start();
        var context = new GenericApplicationContext()) {
      elector.awaitLead(Duration.ofMinutes(1));
      var providers =
          List.of(new RegistrarLockProvider(elector), new RegistrarLockProvider(elector));
      ApplicationStop stop = new ShedLockAutoConfiguration().registrarLockShutdown(context);
      for (Object bean : List.of(providers.get(0), providers.get(1), stop, new ClosingListener())) {
        context.getBeanFactory().registerSingleton(bean.toString(), bean);
      }
      context.refresh();
      SimpleLock run = lock(providers.get(busy), "running").orElseThrow();

      ApplicationStop.begin(context, elector);

      assertThat(providers).allSatisfy(provider -> assertThat(lock(provider, "new")).isEmpty());
      elector.holdLead().orElseThrow().close();
      run.unlock();
      stop.stop();
      assertThat(elector.health().state()).isEqualTo(LeaderHealth.State.ENDED);
    }
  }

  private static Optional<SimpleLock> lock(LockProvider locks, String name) {
    return locks.lock(
        new LockConfiguration(Instant.now(), name, Duration.ofHours(1), Duration.ZERO));
  }
}

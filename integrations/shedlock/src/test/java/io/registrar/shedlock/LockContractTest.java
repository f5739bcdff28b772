package io.registrar.shedlock;

import static java.time.Duration.ZERO;
import static java.time.Duration.ofDays;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.registrar.Registrar;
import io.registrar.leader.LeaderElector;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import net.javacrumbs.shedlock.core.DefaultLockingTaskExecutor;
import net.javacrumbs.shedlock.core.LockAssert;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.LockExtender;
import net.javacrumbs.shedlock.core.SimpleLock;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The public class under ShedLock's own executor, with real clocks and its own thread. */
class LockContractTest {
  @AutoClose private final LeaderElector elector;
  private final RegistrarLockProvider provider;

  LockContractTest(@TempDir Path work) throws Exception {
    elector = LeaderElector.on("in_memory", work, Map.of()).start();
    provider = new RegistrarLockProvider(elector);
    elector.awaitLead(LockInstance.PATIENCE);
  }

  static LockConfiguration named(String name, Duration atMost, Duration atLeast) {
    return new LockConfiguration(Instant.now(), name, atMost, atLeast);
  }

  private Optional<SimpleLock> lock() {
    return provider.lock(named("a", ofDays(1), ZERO));
  }

  @Test
  void aTaskHoldsItsLockAndCanExtendIt() {
    Runnable task =
        () -> {
          LockAssert.assertLocked();
          assertThat(lock()).isEmpty();
          LockExtender.extendActiveLock(ofDays(2), ofDays(1));
        };
    new DefaultLockingTaskExecutor(provider).executeWithLock(task, named("a", ofDays(1), ZERO));
    assertThat(lock()).as("held for the extension's lockAtLeastFor").isEmpty();
  }

  @Test
  void aLockThatWasReleasedOrExtendedIsOfNoFurtherUse() {
    SimpleLock first = lock().orElseThrow();
    SimpleLock second = first.extend(ofDays(1), ZERO).orElseThrow();
    assertThatThrownBy(first::unlock).isInstanceOf(IllegalStateException.class);
    second.unlock();
    assertThatThrownBy(() -> second.extend(ofDays(1), ZERO))
        .isInstanceOf(IllegalStateException.class);
    lock().orElseThrow().unlock();
  }

  @Test
  void oneOfManyThreadsGetsIt() {
    var attempts =
        Stream.generate(
                () -> CompletableFuture.supplyAsync(this::lock, it -> new Thread(it).start()))
            .limit(16)
            .toList();
    var granted = attempts.stream().flatMap(it -> it.join().stream()).toList();
    assertThat(granted).hasSize(1);
    granted.get(0).unlock();
  }

  @Test
  void anAbandonedLockGoesByItselfAndTheThreadEndsWithTheElector() {
    provider.lock(named("a", ofSeconds(2), ZERO)).orElseThrow();
    Registrar registrar = elector.registrar().orElseThrow();
    await().atMost(ofSeconds(30)).until(() -> registrar.registry().count(StoredLock.TYPE) == 0);
    assertThat(threadRuns()).isTrue();
    elector.close();
    await().atMost(ofSeconds(30)).until(() -> !threadRuns());
    assertThat(lock()).isEmpty();
  }

  private static boolean threadRuns() {
    return Thread.getAllStackTraces().keySet().stream()
        .anyMatch(it -> it.getName().equals("registrar-locks"));
  }
}

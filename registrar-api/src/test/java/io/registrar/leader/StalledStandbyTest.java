package io.registrar.leader;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.registrar.internal.elector.view.ElectorView;
import io.registrar.memory.SharedMemory;
import io.registrar.spi.Candidate;
import io.registrar.spi.Election;
import io.registrar.spi.Leadership;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageException;
import io.registrar.spi.UnavailableException;
import io.registrar.testing.ForwardingStorage;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The storage stalls for a standby alone, as when its application has taken all connections. */
@Tag("slow")
class StalledStandbyTest {
  private static final Duration LONG = Duration.ofMinutes(1);

  private final SharedMemory memory = new SharedMemory();
  private final CountDownLatch stalls = new CountDownLatch(1);
  private final CountDownLatch released = new CountDownLatch(1);
  private volatile boolean fails;
  private volatile boolean hangs;

  @Test
  void aStandbyKeepsNamingTheLeaderToItsProgramButNotToOperators(@TempDir Path work)
      throws Exception {
    try (var leader = LeaderElector.on("memory", work.resolve("a"), memory::open).start()) {
      String id = leader.awaitLead(LONG).master().id();
      try (var standby = LeaderElector.on("memory", work.resolve("b"), this::open).start()) {
        await().atMost(LONG).ignoreExceptions().until(() -> standby.leader().isPresent());
        fails = true;
        await().atMost(LONG).untilAsserted(() -> assertUnavailable(standby::leader));
        hangs = true;
        FutureTask<Optional<Candidate>> waiting = new FutureTask<>(standby::leader);
        new Thread(waiting, "asks-who-leads").start();
        try {
          assertThat(stalls.await(60, TimeUnit.SECONDS)).isTrue();
          ElectorView view = ElectorView.of(standby);
          await().atMost(LONG).untilAsserted(() -> assertUnavailable(view::recentLeader));

          assertThat(standby.leader()).map(Candidate::id).contains(id);
        } finally {
          released.countDown();
        }
        await().atMost(LONG).until(waiting::isDone);
      }
    }
  }

  private static void assertUnavailable(ThrowingCallable question) {
    assertThatThrownBy(question).isInstanceOf(UnavailableException.class);
  }

  private Storage open() throws StorageException {
    return new ForwardingStorage(memory.open()) {
      @Override
      public Election election() throws StorageException {
        return stalling(super.election());
      }
    };
  }

  private Election stalling(Election inner) {
    return new Election() {
      @Override
      public Optional<Leadership> campaign(Candidate self, Duration timeout)
          throws StorageException {
        return inner.campaign(self, timeout);
      }

      @Override
      public Optional<Candidate> leader(Duration timeout) throws StorageException {
        if (hangs) {
          stalls.countDown();
          await().atMost(LONG.multipliedBy(2)).until(() -> released.getCount() == 0);
        }
        if (fails) {
          throw new UnavailableException("no connection is free");
        }
        return inner.leader(timeout);
      }
    };
  }
}

package io.registrar.internal.registrar.expiry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.registrar.Registrar;
import io.registrar.leader.LeaderElector;
import io.registrar.memory.SharedMemory;
import io.registrar.record.RecordType;
import io.registrar.spi.Batch;
import io.registrar.spi.CommitUnknownException;
import io.registrar.spi.Floor;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageException;
import io.registrar.spi.StorageSession;
import io.registrar.testing.ForwardingSession;
import io.registrar.testing.ForwardingStorage;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A timer takes effect once, although its commit is in doubt and a standby takes over. */
@Tag("slow")
class TimerFailoverTest {
  private static final Duration LONG = Duration.ofSeconds(60);

  record Timer(String id, Instant at) {}

  private static final RecordType<Timer> FIRED = RecordType.json("fired", Timer.class, Timer::id);
  private static final RecordType<Timer> TIMERS =
      RecordType.json("timer", Timer.class, Timer::id)
          .dueAt(
              it -> Optional.of(it.at()),
              it ->
                  edit -> {
                    edit.put(FIRED, new Timer(it.id() + edit.count(FIRED), edit.now()));
                    return true;
                  });

  @TempDir private Path work;
  private final SharedMemory memory = new SharedMemory();
  private final AtomicBoolean doubted = new AtomicBoolean();

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void itTakesEffectOnce(boolean stored) throws Exception {
    LeaderElector first =
        LeaderElector.on("memory", work.resolve("1"), () -> doubting(memory.open(), stored))
            .types(TIMERS, FIRED)
            .start();
    try (first) {
      Registrar leader = awaitLead(first);
      try (LeaderElector standby =
          LeaderElector.on("memory", work.resolve("2"), memory::open)
              .types(TIMERS, FIRED)
              .start()) {
        Instant due =
            leader
                .applyAndWait(
                    edit -> {
                      edit.put(TIMERS, new Timer("a", edit.now()));
                      edit.put(TIMERS, new Timer("b", edit.now().plusSeconds(2)));
                      return edit.now().plusSeconds(2);
                    })
                .result();
        await().atMost(LONG).untilTrue(doubted);
        first.close();

        Registrar next = awaitLead(standby);
        await().atMost(LONG).until(() -> next.registry().count(TIMERS) == 0);
        assertThat(next.registry().all(FIRED).map(Timer::id)).containsExactly("a0", "b1");
        assertThat(next.registry().get(FIRED, "b1").orElseThrow().at()).isAfterOrEqualTo(due);
      }
    }
  }

  private static Registrar awaitLead(LeaderElector elector) {
    return await().atMost(LONG).until(elector::registrar, Optional::isPresent).orElseThrow();
  }

  private Storage doubting(Storage storage, boolean stored) {
    return new ForwardingStorage(storage) {
      @Override
      public StorageSession acquire(String owner, Floor floor, Duration timeout)
          throws StorageException {
        return new ForwardingSession(super.acquire(owner, floor, timeout)) {
          @Override
          public long commit(Batch batch, Duration timeout) throws StorageException {
            if (!batch.deletes().toString().contains(TIMERS.kind())) {
              return super.commit(batch, timeout);
            }
            if (stored) {
              super.commit(batch, timeout);
            }
            doubted.set(true);
            throw new CommitUnknownException("the answer was lost");
          }
        };
      }
    };
  }
}

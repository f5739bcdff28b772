package io.registrar.leader;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.registrar.Registrar;
import io.registrar.memory.SharedMemory;
import io.registrar.record.RecordType;
import io.registrar.record.Records;
import io.registrar.spi.StoredRecord;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A constructor fails for a while, for a reason that has nothing to do with the record. */
class PassingFailureTest {
  private static final Duration LONG = Duration.ofSeconds(60);
  private static final AtomicReference<Runnable> IN_CONSTRUCTOR = new AtomicReference<>(() -> {});
  private static final RecordType<Sound> SOUND = RecordType.json("job", Sound.class, Sound::id);
  private static final RecordType<Frail> FRAIL = RecordType.json("job", Frail.class, Frail::id);

  record Sound(String id) {}

  record Frail(String id) {
    Frail {
      IN_CONSTRUCTOR.get().run();
    }
  }

  @TempDir Path work;
  private final SharedMemory memory = new SharedMemory();

  @AfterEach
  void mend() {
    IN_CONSTRUCTOR.set(() -> {});
  }

  private static void runOutOfMemory() {
    throw new OutOfMemoryError("Java heap space");
  }

  private static void missAService() {
    throw new IllegalStateException("a service is not ready");
  }

  static Stream<Runnable> failures() {
    return Stream.of(PassingFailureTest::runOutOfMemory, PassingFailureTest::missAService);
  }

  @Test
  void anErrorDoesNotMakeARecordUnreadable() {
    List<StoredRecord> stored = Records.EMPTY.with(SOUND, new Sound("a")).stored().toList();
    IN_CONSTRUCTOR.set(PassingFailureTest::runOutOfMemory);

    assertThatThrownBy(() -> Records.load(stored, List.of(FRAIL)))
        .isInstanceOf(OutOfMemoryError.class);
  }

  @ParameterizedTest
  @MethodSource("failures")
  @Tag("slow")
  void aStandbyReadsTheRecordAgainWithoutARepair(Runnable failure) throws Exception {
    try (var leader =
        LeaderElector.on("memory", work.resolve("1"), memory::open).types(SOUND).start()) {
      Registrar registrar = leader.awaitLead(LONG);
      try (var standby =
          LeaderElector.on("memory", work.resolve("2"), memory::open).types(FRAIL).start()) {
        await().atMost(LONG).until(() -> standby.health().isInOrder());
        AtomicInteger failures = new AtomicInteger();
        IN_CONSTRUCTOR.set(
            () -> {
              failures.incrementAndGet();
              failure.run();
            });
        registrar
            .applyAndWait(
                edit -> {
                  edit.put(SOUND, new Sound("a"));
                  return true;
                })
            .result();
        await().atMost(LONG).dontCatchUncaughtExceptions().until(() -> failures.get() > 0);

        mend();

        await()
            .atMost(LONG)
            .dontCatchUncaughtExceptions()
            .ignoreExceptions()
            .until(
                () -> standby.copy().registry().count(FRAIL) == 1 && standby.health().isInOrder());
        assertThat(standby.current(LONG).get(FRAIL, "a")).contains(new Frail("a"));
      }
    }
  }
}

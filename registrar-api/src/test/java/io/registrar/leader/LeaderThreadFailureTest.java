package io.registrar.leader;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.registrar.Operation;
import io.registrar.Principal;
import io.registrar.Registrar;
import io.registrar.RegistrarEndedException;
import io.registrar.memory.SharedMemory;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Whatever kills a leader's threads, its term ends and its lease is free. */
@Timeout(value = 20, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class LeaderThreadFailureTest {
  @TempDir private Path work;
  private final SharedMemory memory = new SharedMemory();
  private final RecordingMaster master = new RecordingMaster();

  /** Simulates a heap that is still full when this error is logged or described. */
  private static final class LastingShortage extends OutOfMemoryError {
    private static final long serialVersionUID = 1;
    private final AtomicInteger left = new AtomicInteger(3);

    @Override
    public String getMessage() {
      if (left.getAndDecrement() > 0) {
        throw new OutOfMemoryError("again");
      }
      return "Java heap space";
    }
  }

  static Stream<Operation<String>> fatalOperations() {
    return Stream.of(new LastingShortage(), new StackOverflowError(), new IOException("undeclared"))
        .map(fault -> edit -> raise(fault));
  }

  @ParameterizedTest
  @MethodSource("fatalOperations")
  void onTheWritersThread(Operation<String> fatal) throws Exception {
    try (LeaderElector elector = start(master)) {
      assertThat(master.awaitLead().apply(fatal, Principal.MASTER))
          .failsWithin(Duration.ofSeconds(15))
          .withThrowableThat()
          .withCauseInstanceOf(RegistrarEndedException.class);
      assertGivenUp(elector);
    }
  }

  @Test
  void aFullHeapIsExplained() throws Exception {
    try (LeaderElector elector = start(master)) {
      Registrar registrar = master.awaitLead();
      assertThatThrownBy(
              () -> registrar.applyAndWait(edit -> raise(new LastingShortage()), Principal.MASTER))
          .isInstanceOf(RegistrarEndedException.class);
      assertThat(assertGivenUp(elector).explanation()).contains("-Xmx");
    }
  }

  @Test
  void onTheListenersThread() throws Exception {
    try (LeaderElector elector = start(registrar -> raise(new LastingShortage()))) {
      assertGivenUp(elector);
    }
  }

  private LeaderEnd assertGivenUp(LeaderElector elector) throws Exception {
    LeaderEnd end = elector.ended().get(15, TimeUnit.SECONDS);
    assertThat(end.reason()).isEqualTo(LeaderEnd.Reason.FAULT);
    assertThat(memory.open().election().leader(Duration.ofSeconds(5))).isEmpty();
    return end;
  }

  private LeaderElector start(LeaderListener listener) {
    return LeaderElector.on("memory", work, memory::open).listener(listener).start();
  }

  @SuppressWarnings("unchecked")
  private static <T extends Throwable> String raise(Throwable fault) throws T {
    throw (T) fault;
  }
}

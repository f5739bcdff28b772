package io.registrar.shedlock;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.tck.fault.ChildJvm;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * A program's call holds no monitor of ours while it waits for the user's code, a peer or a server.
 * Up to Java 23, it would stop all virtual threads of a JVM that has one carrier.
 */
@Tag("slow")
class VirtualThreadsTest {
  private static final List<String> ONE_CARRIER =
      List.of(
          "-Djdk.virtualThreadScheduler.parallelism=1",
          "-Djdk.virtualThreadScheduler.maxPoolSize=1");

  static List<Callers.Kind> kindsOfThisJdk() {
    return Runtime.version().feature() < 21
        ? List.of(Callers.Kind.PLATFORM)
        : List.of(Callers.Kind.values());
  }

  @ParameterizedTest
  @MethodSource("kindsOfThisJdk")
  void noWaitingCallKeepsItsCarrier(Callers.Kind kind, @TempDir Path work) throws Exception {
    List<String> arguments = List.of(kind.name(), work.toString());
    try (ChildJvm child =
        ChildJvm.start(WaitingCalls.class, Duration.ofMinutes(4), ONE_CARRIER, arguments)) {
      assertThat(child.readLine()).as(child::errorText).isEqualTo(WaitingCalls.PASSED);
    }
  }
}

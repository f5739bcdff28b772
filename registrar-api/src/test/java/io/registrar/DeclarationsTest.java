package io.registrar;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.datatype.jdk8.Jdk8Module;
import io.registrar.leader.LeaderListener;
import io.registrar.operation.UpdateWeights;
import io.registrar.record.JsonCodec;
import io.registrar.record.RecordIndex;
import io.registrar.record.RecordType;
import io.registrar.record.Weight;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A main class's constants are made before {@code main} can set up its logging. */
@Tag("slow")
class DeclarationsTest {
  @Test
  @Timeout(300)
  void startNoLoggingUntilThereIsSomethingToWarnOf() throws Exception {
    Process child =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-verbose:class",
                "-cp",
                System.getProperty("java.class.path"),
                Program.class.getName())
            .redirectErrorStream(true)
            .start();

    String output = new String(child.getInputStream().readAllBytes(), UTF_8);
    assertThat(child.waitFor()).as(output).isZero();
    assertThat(output.indexOf("org.slf4j.LoggerFactory "))
        .as("where the list of loaded classes has SLF4J")
        .isGreaterThan(output.indexOf("main begins"));
    assertThat(output.lines()).anyMatch(line -> line.contains("main begins"));
  }

  static final class Program {
    record Show(String name, Optional<Instant> ended, Map<Thread.State, List<Long>> seats) {}

    static final RecordType<Show> SHOW = RecordType.json("show", Show.class, Show::name);
    static final Operation<Boolean> EXISTS = edit -> edit.get(SHOW, "gala").isPresent();
    static final List<Object> MORE =
        List.of(
            SHOW.heldAsBytes()
                .expiring(Show::ended, Duration.ofDays(1))
                .withGrace(Duration.ofMinutes(1))
                .onExpiry(show -> EXISTS),
            SHOW.key("gala"),
            RecordType.of(
                "other", JsonCodec.of(Show.class).withModules(new SimpleModule("own")), Show::name),
            RecordIndex.of(SHOW, show -> Set.of(show.name())),
            RegistrarOptions.BUILT_IN,
            new UpdateWeights(List.of(new Weight("role", 2))),
            RequestKey.of("scope", "key", RequestKey.fingerprintOf(new Weight("role", 2))),
            LeaderListener.all(LeaderListener.every(Duration.ofSeconds(1), registrar -> {})));

    public static void main(String[] arguments) {
      System.out.println("main begins");
      JsonCodec.of(Show.class).withModules(new Jdk8Module()); // warns that it has no effect
    }
  }
}

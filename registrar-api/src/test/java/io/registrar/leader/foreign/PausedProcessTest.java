package io.registrar.leader.foreign;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.Registrar;
import io.registrar.leader.LeaderElector;
import io.registrar.leader.foreign.HookedMaster.Site;
import io.registrar.leader.foreign.TrappedMaster.Item;
import io.registrar.memory.SharedMemory;
import io.registrar.record.RecordType;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A pause of the whole process does not count towards the time limit of a running call. */
@Tag("slow")
class PausedProcessTest {
  private static final Duration LIMIT = Duration.ofSeconds(3);
  private static final Duration PAUSE = LIMIT.plusSeconds(5 + 3);

  @TempDir private Path work;

  @Test
  void theWriteSucceedsAndTheTermGoesOn() throws Exception {
    try (Trials trials = new Trials()) {
      trials.start("commit", () -> pauseIn(Site.COMMIT));
      trials.start("operation", () -> pauseIn(Site.OPERATION));
      trials.requireAllPass();
    }
  }

  private void pauseIn(Site site) throws Exception {
    Path own = Files.createDirectory(work.resolve(site.name()));
    Path output = own.resolve("output");
    Process child =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                Child.class.getName(),
                site.name(),
                own.toString())
            .redirectErrorStream(true)
            .redirectOutput(output.toFile())
            .start();
    try {
      LifeCycle.until("the call", () -> Files.exists(own.resolve("called")) || !child.isAlive());
      assertThat(child.isAlive()).as("%s", Files.readString(output)).isTrue();
      signal("STOP", child);
      Thread.sleep(PAUSE.toMillis());
      signal("CONT", child);
      Thread.sleep(1200); // the call lasts on, so that the master looks at it after the pause
      Files.createFile(own.resolve("returns"));
      assertThat(child.waitFor(1, TimeUnit.MINUTES)).isTrue();
      assertThat(child.exitValue()).as("%s", Files.readString(output)).isZero();
    } finally {
      child.destroyForcibly().waitFor();
    }
  }

  private static void signal(String name, Process child) throws Exception {
    assertThat(
            new ProcessBuilder("sh", "-c", "kill -" + name + " " + child.pid()).start().waitFor())
        .isZero();
  }

  /** Leads, and stays in one call until the file "returns" exists. */
  static final class Child {
    private Child() {}

    public static void main(String[] arguments) throws Exception {
      Path own = Path.of(arguments[1]);
      AtomicBoolean armed = new AtomicBoolean();
      HookedMaster master =
          new HookedMaster(
              Site.valueOf(arguments[0]),
              () -> {
                if (armed.getAndSet(false)) {
                  assertThat(own.resolve("called").toFile().mkdir()).isTrue();
                  LifeCycle.until(
                      "the end of the pause", () -> Files.exists(own.resolve("returns")));
                }
              });
      RecordType<Item> type = master.type();
      try (LeaderElector elector =
          master.start(
              own.resolve("work"),
              new SharedMemory(),
              type,
              it -> it.storeTimeout(LIMIT).operationLimit(LIMIT.plusSeconds(3)))) {
        Registrar term = elector.awaitLead(LifeCycle.LONG);
        armed.set(true);
        master.put(term, type, "paused").get();
        master.put(term, type, "later").get();
        assertThat(term.registry().all(type).map(Item::id))
            .containsExactlyInAnyOrder("paused", "later");
        assertThat(elector.registrar()).containsSame(term);
        assertThat(elector.warnings()).noneMatch(it -> it.contains("has not returned"));
      }
    }
  }
}

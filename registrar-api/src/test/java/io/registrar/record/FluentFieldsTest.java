package io.registrar.record;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.CapturedLog;
import io.registrar.record.OddClassesTest.Entity;
import java.time.DayOfWeek;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.UUID;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** Jackson does not see an accessor without "get", so what lies behind one is lost, and named. */
@SuppressWarnings("NullAway")
class FluentFieldsTest {
  static final class Job extends Entity {
    private final List<String> lines = new ArrayList<>();
    private int attempts;
    private Long size;
    private DayOfWeek day;
    private Instant ended;
    private String state = "waiting";
    private List<String> hosts = new ArrayList<>();
    private String label;

    List<String> lines() {
      return lines;
    }

    int attempts() {
      return attempts;
    }

    Long size() {
      return size;
    }

    DayOfWeek day() {
      return day;
    }

    Instant ended() {
      return ended;
    }

    String state() {
      return state;
    }

    List<String> hosts() {
      return hosts;
    }

    String label() {
      label = label == null ? "job " + id : label;
      return label;
    }
  }

  @Test
  void aNumberAnEnumAndATimeAreNamed() {
    assertThat(lost(job -> job.attempts++)).containsExactly("attempts");
    assertThat(lost(job -> job.size = 3L)).containsExactly("size");
    assertThat(lost(job -> job.day = DayOfWeek.MONDAY)).containsExactly("day");
    assertThat(lost(job -> job.ended = Instant.EPOCH)).containsExactly("ended");
  }

  @Test
  void aFieldThatLeavesItsDefaultIsNamed() {
    assertThat(lost(job -> job.state = "done")).containsExactly("state");
    assertThat(lost(job -> job.hosts = List.of("a"))).containsExactly("hosts");
  }

  @Test
  void defaultsAndAFilledCacheAreNotNamed() {
    assertThat(lost(Job::label)).isEmpty();
  }

  @Test
  void aFieldThatOutgrowsTheWalkIsNamedAndHidesNoOther() {
    Consumer<Job> print = job -> job.lines.addAll(Collections.nCopies(5_000, "line"));

    assertThat(lost(print.andThen(job -> job.attempts++)))
        .containsExactlyInAnyOrder("lines", "attempts");
  }

  private static List<String> lost(Consumer<Job> change) {
    Job job = new Job();
    change.accept(job);
    String kind = "k" + UUID.randomUUID().toString().substring(0, 8);
    try (CapturedLog log = new CapturedLog("io.registrar.record")) {
      var unused = Records.EMPTY.with(RecordType.json(kind, Job.class, any -> "a"), job);
      return log.lines().stream().map(it -> it.replaceAll(".*its field '(\\w+)'.*", "$1")).toList();
    }
  }
}

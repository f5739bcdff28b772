package io.registrar.admin;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.registrar.internal.elector.view.ElectorView;
import io.registrar.internal.registrar.watch.LatestRegistry;
import io.registrar.leader.LeaderElector;
import io.registrar.memory.SharedMemory;
import io.registrar.record.Registry;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A standby that is cut off says how old its answers are, and passes none off as current. */
class CopyAgeTest {
  private static final Duration LONG = Duration.ofMinutes(1);
  private static final Duration AGE = Duration.ofHours(1);

  @Test
  void answersTellTheAgeAndThereIsNoSnapshot(@TempDir Path one, @TempDir Path two)
      throws Exception {
    SharedMemory memory = new SharedMemory();
    SharedMemory link = memory.link();
    try (LeaderElector leader = EmbeddedMaster.on(memory, one).start()) {
      leader.awaitLead(LONG);
      try (EmbeddedMaster standby = new EmbeddedMaster(EmbeddedMaster.on(link, two), Map.of())) {
        standby.awaitStatus("/health/in-order", 200);
        standby.elector.current(LONG);
        link.cutOff();
        long begun = System.nanoTime();
        makeOld(ElectorView.of(standby.elector).localCopy().latest());

        HttpResponse<String> answer = standby.get("/records");
        Duration most = AGE.plusNanos(System.nanoTime() - begun);

        assertThat(answer.headers().firstValueAsLong("Age").orElseThrow())
            .isBetween(AGE.toSeconds(), most.toSeconds());
        assertThat(new ObjectMapper().readTree(answer.body()).get("ageMillis").asLong())
            .isBetween(AGE.toMillis(), most.toMillis());
        assertThat(standby.status("GET", "/snapshot")).isEqualTo(503);
      }
    }
  }

  /** Only a rollback sets the time of a copy back. */
  private static void makeOld(LatestRegistry latest) {
    LatestRegistry.State now = latest.state().orElseThrow();
    latest.read(
        new LatestRegistry.Mark(now, System.nanoTime() - AGE.toNanos()),
        new Registry(0, 0, now.registry().records()),
        now.lineage());
  }
}

package io.registrar.campaign;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.campaign.check.History;
import io.registrar.campaign.cluster.Cluster;
import io.registrar.campaign.cluster.Engine;
import io.registrar.campaign.cluster.Hardware;
import io.registrar.campaign.cluster.Master;
import io.registrar.tck.fault.Deadline;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Three masters on the log, of which the leader's syncs take longer than its lease, or hang. */
@Tag("long")
class SlowDiskHandoverTest {
  private final History history = new History();
  private final List<String> events = new CopyOnWriteArrayList<>();

  @ParameterizedTest
  @CsvSource({"SYNC_MILLIS, 1000", "SYNCS_STALLED, 1"})
  void theLeaderGoesOnAndThenHandsOver(Hardware.Knob knob, int value, @TempDir Path directory)
      throws Exception {
    Path home = directory.toRealPath();
    try (Cluster cluster = new Cluster(Engine.LOG, home, history, events::add);
        Schedule schedule = new Schedule(history, home.resolve("schedule.log"))) {
      Moves moves = new Moves(cluster, home, schedule);
      moves.configure(moves.registry());
      schedule.every(100, cluster::supervise);
      schedule.every(20, new Clients(cluster, history, 1, 1)::tick);
      awaitAcknowledgement();
      Deadline.after(Campaign.BOUND)
          .await(
              "all masters follow",
              () ->
                  cluster.masters().stream()
                      .allMatch(it -> it.conversation().flatMap(to -> to.heard()).isPresent()));
      Master slow = cluster.leader().orElseThrow();
      events.clear();

      slow.machine().hardware().turn(knob, value);

      awaitAcknowledgement();
      Deadline.after(Campaign.BOUND)
          .await("another leads", () -> cluster.leader().filter(it -> it != slow).isPresent());
      awaitAcknowledgement();
      assertThat(events)
          .filteredOn(event -> event.contains(" stopped "))
          .singleElement()
          .asString()
          .startsWith(slow + " stopped it has handed over, because its disk stays behind");
      String logged = Files.readString(home.resolve(slow + ".log"));
      assertThat(logged.substring(0, logged.lastIndexOf("releases its lease")))
          .as("the lease does not wait for the last write of the witness")
          .doesNotContain("was not written within 5000 ms");
      history.requireNoViolation();
    }
  }

  private void awaitAcknowledgement() {
    long since = history.now();
    Deadline.after(Campaign.BOUND)
        .await("a write is acknowledged", () -> history.hasAcknowledgedSince(since));
  }
}

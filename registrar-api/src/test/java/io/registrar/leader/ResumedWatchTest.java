package io.registrar.leader;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;

import io.registrar.internal.elector.view.ElectorView;
import io.registrar.internal.elector.view.Resumption;
import io.registrar.internal.registrar.watch.WatchPosition;
import io.registrar.memory.SharedMemory;
import io.registrar.record.Migration;
import io.registrar.record.RecordType;
import io.registrar.watch.Watch;
import io.registrar.watch.Watch.Event;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** A client resumes its watch at another master. */
@Execution(ExecutionMode.CONCURRENT)
@Tag("slow")
class ResumedWatchTest {
  private static final Duration LONG = Duration.ofSeconds(60);
  private static final RecordType<Shard> SHARD = RecordType.json("shard", Shard.class, Shard::id);
  private static final RecordType<Shard> OTHER = RecordType.json("other", Shard.class, Shard::id);

  record Shard(String id, int owner) {}

  @TempDir private Path work;
  private final SharedMemory memory = new SharedMemory();
  private final SharedMemory standbysLink = memory.link();
  private final BlockingQueue<Event<Shard>> events = new LinkedBlockingQueue<>();
  private LeaderElector leader;
  private LeaderElector standby;

  @BeforeEach
  void start() throws Exception {
    leader =
        LeaderElector.on("memory", work.resolve("1"), memory::open).types(SHARD, OTHER).start();
    leader.awaitLead(LONG);
    standby =
        LeaderElector.on("memory", work.resolve("2"), standbysLink::open)
            .types(SHARD, OTHER)
            .start();
    standby.current(LONG);
    put(SHARD, "kept", "changed", "removed");
  }

  @AfterEach
  void close() {
    standby.close();
    leader.close();
  }

  @Test
  void aNewClientGetsAllRecordsAndThenEachChange() throws Exception {
    leader.watchAfter(SHARD, "", events::add);
    Event<Shard> first = next();
    assertThat(first.reset()).isTrue();
    assertThat(ids(first)).containsExactly("changed", "kept", "removed");
    put(SHARD, "changed");
    Event<Shard> second = next();
    assertThat(second.reset()).isFalse();
    assertThat(second.update().changes().get(0).before()).isPresent();
    assertThat(second.position()).isNotEqualTo(first.position());
  }

  @Test
  void anotherMasterSendsOnlyWhatHasChangedSince() throws Exception {
    String position = positionAt(leader);
    put(SHARD, "changed");
    put(OTHER, "unwatched");
    leader
        .awaitLead(LONG)
        .applyAndWait(
            edit -> {
              edit.remove(SHARD, "removed");
              return true;
            })
        .result();
    standby.current(LONG);
    standby.watchAfter(SHARD, position, events::add);
    Event<Shard> resumed = next();
    assertThat(resumed.reset()).isFalse();
    assertThat(resumed.update().changes())
        .extracting(Watch.Change::id, it -> it.after().isPresent())
        .containsExactly(tuple("changed", true), tuple("removed", false));
  }

  @Test
  void aMasterThatStaysBehindSaysSoAndResumesOnceItHasCaughtUp() throws Exception {
    cutOffAndLeaveBehind();
    Watch watch = standby.watchAfter(SHARD, positionAt(leader), events::add);
    awaitBehind(watch);
    put(SHARD, "changed");
    standbysLink.reconnect();
    Event<Shard> first = next();
    assertThat(first.update().wentBack()).isFalse();
    assertThat(first.update().registry().get(SHARD, "new")).isPresent();
    await().atMost(LONG).until(() -> watch.trouble().isEmpty());
  }

  @Test
  void aMasterThatSeemedBehindAnnouncesALossOnceItReachesTheStorage() throws Exception {
    cutOffAndLeaveBehind();
    String[] parts = positionAt(leader).split(":", -1);
    Watch watch = standby.watchAfter(SHARD, parts[0] + ":1:999:" + parts[3], events::add);
    awaitBehind(watch);
    standbysLink.reconnect();
    Event<Shard> event = next();
    assertThat(event.reset()).isTrue();
    assertThat(event.update().wentBack()).isTrue();
    await().atMost(LONG).until(() -> watch.trouble().isEmpty());
  }

  @Test
  void aPositionOfAnotherRegistryIsResetEvenAtAMasterThatIsCutOff() throws Exception {
    cutOffAndLeaveBehind();
    standby.watchAfter(SHARD, "another:1:999:" + "0".repeat(32), events::add);
    Event<Shard> event = next();
    assertThat(event.reset()).isTrue();
    assertThat(event.update().wentBack()).isFalse();
  }

  @Test
  void aWatchThatWaitsEndsWithItsElector() throws Exception {
    cutOffAndLeaveBehind();
    Watch watch = standby.watchAfter(SHARD, positionAt(leader), events::add);
    awaitBehind(watch);
    standby.close();
    assertThat(watch.trouble()).contains("the watch has ended");
    assertThat(events).isEmpty();
  }

  @Test
  void aPositionThatTheStorageNeverReachedWentBack() throws Exception {
    String[] parts = positionAt(leader).split(":", -1);
    leader.watchAfter(SHARD, parts[0] + ":1:999:" + parts[3], events::add);
    Event<Shard> event = next();
    assertThat(event.reset()).isTrue();
    assertThat(event.update().wentBack()).isTrue();
  }

  @Test
  void thePositionStaysRecentWhileOnlyOtherTypesChange() throws Exception {
    leader.watchAfter(SHARD, positionAt(leader), events::add);
    String first = next().position();
    await()
        .atMost(LONG)
        .until(
            () -> {
              put(OTHER, "unwatched");
              return !events.isEmpty();
            });
    Event<Shard> later = next();
    assertThat(later.update().changes()).isEmpty();
    assertThat(later.position()).isNotEqualTo(first);
  }

  @Test
  void onlyACurrentReadProvesThatAPositionWasLost() throws Exception {
    var earlier = ElectorView.of(leader).localCopy().last().orElseThrow();
    put(SHARD, "new");
    String reached = positionAt(leader);
    assertThat(
            Resumption.of(
                    ElectorView.of(leader),
                    WatchPosition.parse(reached),
                    earlier,
                    System.nanoTime())
                .wentBack())
        .as("the leader has reached it meanwhile")
        .isFalse();

    memory.cutOff();
    String[] parts = reached.split(":", -1);
    var ahead = WatchPosition.parse(parts[0] + ":1:999:" + parts[3]);
    assertThat(Resumption.of(ElectorView.of(leader), ahead, earlier, System.nanoTime()).wentBack())
        .as("a successor may have reached it")
        .isFalse();
  }

  @Test
  void aStandbyThatHasReachedAPositionMeanwhileDoesNotCallItLost() throws Exception {
    var earlier = ElectorView.of(standby).localCopy().last().orElseThrow();
    put(SHARD, "new");
    var reached = WatchPosition.parse(positionAt(leader));
    standby.current(LONG);
    long longAgo = System.nanoTime() - Duration.ofHours(1).toNanos();
    assertThat(Resumption.of(ElectorView.of(standby), reached, earlier, longAgo).wentBack())
        .isFalse();
  }

  @Test
  void aTextThatIsNoPositionIsRefused() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> leader.watchAfter(SHARD, "17", events::add))
        .withMessageContaining("'17'");
  }

  private void cutOffAndLeaveBehind() throws Exception {
    standby.current(LONG);
    standbysLink.cutOff();
    put(SHARD, "new");
  }

  private void awaitBehind(Watch watch) {
    await()
        .atMost(LONG)
        .until(() -> !events.isEmpty() || watch.trouble().orElse("").contains("is behind"));
    assertThat(events).isEmpty();
  }

  @Test
  void aPendingMigrationIsNoRollback() throws Exception {
    record Renamed(String id, int holder) {}
    RecordType<Renamed> renamed = RecordType.json("other", Renamed.class, Renamed::id);
    put(OTHER, "converted");
    try (LeaderElector next =
        LeaderElector.on("memory", work.resolve("3"), memory::open)
            .types(SHARD, renamed)
            .migrations(
                Migration.of(1, "renamed")
                    .convert(OTHER, renamed, it -> new Renamed(it.id(), it.owner())))
            .start()) {
      next.current(LONG);
      for (List<LeaderElector> way : List.of(List.of(leader, next), List.of(next, leader))) {
        try (Watch watch = way.get(1).watchAfter(SHARD, positionAt(way.get(0)), events::add)) {
          Event<Shard> first = next();
          assertThat(first.reset()).isTrue();
          assertThat(first.update().wentBack()).isFalse();
        }
      }
    }
  }

  private static String positionAt(LeaderElector master) {
    CompletableFuture<String> position = new CompletableFuture<>();
    try (Watch watch = master.watchAfter(SHARD, "", it -> position.complete(it.position()))) {
      return position.join();
    }
  }

  private void put(RecordType<Shard> type, String... ids) throws Exception {
    leader
        .awaitLead(LONG)
        .applyAndWait(
            edit -> {
              for (String id : ids) {
                edit.put(type, new Shard(id, 1 + edit.get(type, id).map(Shard::owner).orElse(0)));
              }
              return true;
            })
        .result();
  }

  private Event<Shard> next() throws InterruptedException {
    return Objects.requireNonNull(events.poll(LONG.toSeconds(), TimeUnit.SECONDS), "no event");
  }

  private static List<String> ids(Event<Shard> event) {
    return event.update().changes().stream().map(Watch.Change::id).toList();
  }
}

package io.registrar.leader;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.ThrowableProxyUtil;
import ch.qos.logback.core.read.ListAppender;
import io.registrar.Operation;
import io.registrar.Principal;
import io.registrar.RecoveryException;
import io.registrar.Registrar;
import io.registrar.internal.elector.candidacy.PendingRepair;
import io.registrar.internal.elector.follow.FeedFollower;
import io.registrar.internal.elector.view.ElectorView;
import io.registrar.internal.records.failure.DecodingFailure;
import io.registrar.internal.registrar.header.StoredRegistry;
import io.registrar.memory.SharedMemory;
import io.registrar.record.JsonCodec;
import io.registrar.record.MasterInfo;
import io.registrar.record.RecordType;
import io.registrar.spi.Capability;
import io.registrar.spi.ChangeFeed;
import io.registrar.spi.HeadLookup;
import io.registrar.spi.Snapshot;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageException;
import io.registrar.spi.UnavailableException;
import io.registrar.testing.ForwardingStorage;
import io.registrar.watch.Watch;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;

/** Version 2 of an application cannot read a job that version 1 has written. */
class UnreadableRecordTest {
  private static final Duration LONG = Duration.ofSeconds(30);
  private static final RecordType<Old> OLD = RecordType.json("job", Old.class, Old::id);
  private static final RecordType<New> NEW = RecordType.json("job", New.class, New::id);

  record Old(String id, String owner) {}

  record New(String id, String owner) {
    New {
      if (owner.startsWith("secret")) {
        throw new IllegalStateException("not an owner: " + owner);
      }
    }
  }

  @TempDir Path work;
  private final SharedMemory memory = new SharedMemory();
  private final AtomicInteger wholeReads = new AtomicInteger();

  private Storage counted() throws StorageException {
    class Counted extends ForwardingStorage implements HeadLookup {
      Counted() throws StorageException {
        super(memory.open());
      }

      @Override
      public Head readHead(Duration timeout) throws StorageException {
        try (Snapshot snapshot = super.read(timeout)) {
          return StoredRegistry.head(snapshot);
        }
      }

      @Override
      public Snapshot read(Duration timeout) throws StorageException {
        wholeReads.incrementAndGet();
        return super.read(timeout);
      }
    }
    return new Counted();
  }

  private static void put(Registrar registrar, String id, String owner) throws Exception {
    registrar
        .applyAndWait(
            edit -> {
              edit.put(OLD, new Old(id, owner));
              return true;
            })
        .result();
  }

  private static Operation<Boolean> remove(String id) {
    return edit -> {
      edit.remove(NEW, id);
      return true;
    };
  }

  @Test
  void aStandbyThatReadsOnDemandLogsTheCauseToo() throws Exception {
    Logger logger = (Logger) LoggerFactory.getLogger(FeedFollower.class);
    ListAppender<ILoggingEvent> log = new ListAppender<>();
    log.list = new CopyOnWriteArrayList<>();
    log.start();
    logger.addAppender(log);
    try (var leader = LeaderElector.on("memory", work, memory::open).types(OLD).start()) {
      put(leader.awaitLead(LONG), "polled", "secret");
      try (var standby =
          LeaderElector.on("memory", work, () -> new PolledStorage(memory.open()))
              .types(NEW)
              .start()) {
        await().atMost(LONG).until(() -> standby.health().explanation().contains("job/polled"));
      }
    } finally {
      logger.detachAppender(log);
    }
    assertThat(log.list)
        .filteredOn(event -> event.getFormattedMessage().contains("job/polled"))
        .singleElement()
        .extracting(event -> ThrowableProxyUtil.asString(event.getThrowableProxy()))
        .asString()
        .contains("New.<init>");
  }

  @Test
  @Tag("slow")
  void aStandbySaysWhichRecordWithoutItsValueAndReadsNothingUntilItIsRepaired() throws Exception {
    try (var leader = LeaderElector.on("memory", work, memory::open).types(OLD).start()) {
      Registrar registrar = leader.awaitLead(LONG);
      try (var standby =
          LeaderElector.on("memory", work, this::counted)
              .types(NEW)
              .copyAge(Duration.ZERO)
              .start()) {
        Watch others = standby.watch(MasterInfo.TYPE, update -> {});
        await().until(() -> standby.health().isInOrder() && others.trouble().isEmpty());
        put(registrar, "j1", "secret");
        await().until(() -> standby.health().explanation().contains("job/j1"));
        assertThat(standby.health().explanation())
            .contains("IllegalStateException in", "New.<init>", "registrar set-aside")
            .doesNotContain("secret");
        assertThat(others.trouble()).contains(standby.health().explanation());
        int reads = wholeReads.get();
        for (int i = 0; i < 5; i++) {
          put(registrar, "j1", "secret" + i);
          assertThatThrownBy(() -> standby.current(Duration.ofMillis(200)))
              .isInstanceOf(UnavailableException.class);
        }
        assertThat(wholeReads).hasValue(reads);
        put(registrar, "j1", "ann");
        await().atMost(LONG).until(() -> standby.health().isInOrder());
        assertThat(others.trouble()).isEmpty();
        assertThat(standby.current(LONG).get(NEW, "j1")).contains(new New("j1", "ann"));
      }
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aMasterThatNobodyCanReplaceRepairsOneRecordAfterTheOtherAndLeads(boolean elects)
      throws Exception {
    StorageSource source =
        () ->
            new ForwardingStorage(memory.open()) {
              @Override
              public Set<Capability> capabilities() {
                return elects ? super.capabilities() : Set.of();
              }
            };
    writeTwoBadJobs();
    try (var master = LeaderElector.on("memory", work, source).types(NEW).start()) {
      await().until(() -> master.health().explanation().contains("job/j1, job/j2"));
      assertThatThrownBy(() -> master.awaitLead(LONG)).hasMessageContaining("job/j1");
      PendingRepair repair = ElectorView.of(master).repair();
      assertThat(repair.run(remove("j1"), Principal.MASTER, LONG).result()).isTrue();
      await().until(() -> master.health().explanation().contains("the record job/j2"));
      repair.run(remove("j2"), Principal.MASTER, LONG);
      master.awaitLead(LONG);
      assertThat(master.current(LONG).all(NEW)).containsExactly(new New("j3", "ann"));
    }
  }

  @Test
  @Tag("slow")
  void awaitLeadDoesNotReportARecordThatAnotherMasterHasJustRepaired() throws Exception {
    writeTwoBadJobs();
    Semaphore feedGoesOn = new Semaphore(1); // for the feed that is opened during the first read
    StorageSource lagging =
        () ->
            new ForwardingStorage(memory.open()) {
              @Override
              public ChangeFeed changes(long afterVersion) throws StorageException {
                feedGoesOn.acquireUninterruptibly();
                return super.changes(afterVersion);
              }
            };
    try (var leader = LeaderElector.on("memory", work, memory::open).types(OLD).start()) {
      Registrar registrar = leader.awaitLead(LONG);
      try (var standby = LeaderElector.on("memory", work, lagging).types(NEW).start()) {
        assertThatThrownBy(() -> standby.awaitLead(LONG))
            .hasMessageContainingAll("cannot lead", "job/j1");
        put(registrar, "j1", "ann");
        put(registrar, "j2", "ann");
        leader.standDown();
        assertThatThrownBy(() -> standby.awaitLead(Duration.ofMillis(100)))
            .hasMessageContaining("does not lead after");
        feedGoesOn.release(1_000);
        assertThat(standby.awaitLead(LONG).registry().count(NEW)).isEqualTo(3);
      }
    }
  }

  @Test
  void aRepairChangesNothingWhileAnotherMasterLeads() throws Exception {
    writeTwoBadJobs();
    try (var leader = LeaderElector.on("memory", work, memory::open).types(OLD).start()) {
      Registrar registrar = leader.awaitLead(LONG);
      try (var standby = LeaderElector.on("memory", work, memory::open).types(NEW).start()) {
        await().until(() -> standby.health().explanation().contains("job/j1"));
        PendingRepair repair = ElectorView.of(standby).repair();
        assertThatThrownBy(() -> repair.run(remove("j1"), Principal.MASTER, Duration.ofMillis(300)))
            .hasMessageContaining("has not won the election");
        registrar.confirmLeadership(LONG);
        assertThat(registrar.registry().count(OLD)).isEqualTo(3);
      }
    }
  }

  @Test
  void anElectorMayEndInstead() throws Exception {
    writeTwoBadJobs();
    try (var master =
        LeaderElector.on("memory", work, memory::open).types(NEW).endIfUnreadable().start()) {
      LeaderEnd end = master.ended().get();
      assertThat(((RecoveryException) end.cause().orElseThrow()).unreadable()).hasSize(2);
      assertThat(end.explanation()).doesNotContain("secret");
    }
  }

  @Test
  void theCauseNamesAFieldButNoKeyOfAMap() {
    record Limits(Map<String, Integer> byUser) {}
    assertThatThrownBy(
            () -> JsonCodec.of(Limits.class).decode("{\"byUser\":{\"ann\":\"x\"}}".getBytes(UTF_8)))
        .extracting(DecodingFailure::causeOf)
        .asString()
        .endsWith(" at the field byUser.*");
  }

  private void writeTwoBadJobs() throws Exception {
    try (var first = LeaderElector.on("memory", work, memory::open).types(OLD).start()) {
      put(first.awaitLead(LONG), "j1", "secret");
      put(first.awaitLead(LONG), "j2", "secret");
      put(first.awaitLead(LONG), "j3", "ann");
    }
  }
}

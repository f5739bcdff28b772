package io.registrar.leader;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.registrar.Principal;
import io.registrar.Registrar;
import io.registrar.RegistrarException;
import io.registrar.leader.LeaderEnd.Next;
import io.registrar.leader.LeaderEnd.Reason;
import io.registrar.leader.LeaderHealth.State;
import io.registrar.memory.InMemoryStorage;
import io.registrar.memory.SharedMemory;
import io.registrar.operation.AdmitAgent;
import io.registrar.record.Agent;
import io.registrar.record.AgentInfo;
import io.registrar.spi.Candidate;
import io.registrar.spi.CommitUnknownException;
import io.registrar.spi.DamagedException;
import io.registrar.spi.Floor;
import io.registrar.spi.IncompatibleException;
import io.registrar.spi.UnavailableException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Masters on one registry in memory, of which one leads at a time. */
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class LeaderElectorTest {
  private static final AgentInfo INFO = new AgentInfo("host-1", 5051, Map.of(), Map.of());
  private static final Duration PATIENCE = Duration.ofSeconds(60);

  @TempDir private Path work;
  private final SharedMemory memory = new SharedMemory();
  private final FaultInjectingStorage storage = new FaultInjectingStorage(memory::open);
  private final RecordingMaster first = new RecordingMaster();
  private final RecordingMaster second = new RecordingMaster();
  private final Deque<LeaderElector> electors = new ArrayDeque<>();

  @AfterEach
  void close() {
    memory.reconnect();
    electors.forEach(LeaderElector::close);
  }

  @Test
  void standbyKnowsTheLeaderAndTheRecords() throws Exception {
    LeaderElector leader = start("m1", first);
    admit(first.awaitLead(), "a1");
    String id = first.awaitLead().master().id();
    LeaderElector standby = start("m2", second);
    second.awaitTold("stand by");
    for (LeaderElector any : electors) {
      assertThat(any.leader()).contains(new Candidate(id, "http://m1"));
      await()
          .atMost(PATIENCE)
          .untilAsserted(() -> assertThat(any.copy().registry().get(Agent.TYPE, "a1")).isPresent());
    }
    assertThat(standby.lastCopy().orElseThrow().age()).isPositive();
    assertThat(standby.registrar()).isEmpty();
    assertThat(leader.registrar()).isPresent();
  }

  /** Only the order of clock readings is asserted, so no delay can fail it. */
  @Test
  void theAgeOfALeadersCopyCountsFromItsLastProofOfTheLead() throws Exception {
    LeaderElector leader = start("m1", first);
    Registrar registrar = first.awaitLead();
    long beforeCommit = System.nanoTime();
    admit(registrar, "a1");
    assertThat(leader.copy().age()).isLessThanOrEqualTo(since(beforeCommit));
    long beforeConfirmation = System.nanoTime();
    registrar.confirmLeadership(PATIENCE);
    assertThat(leader.copy().age()).isLessThanOrEqualTo(since(beforeConfirmation));

    memory.cutOff();
    long cutOff = System.nanoTime();
    assertThatThrownBy(() -> registrar.confirmLeadership(Duration.ofMillis(50)))
        .isInstanceOf(RegistrarException.class);
    assertThat(since(cutOff)).isLessThanOrEqualTo(leader.copy().age());

    memory.depose();
    await().atMost(PATIENCE).until(() -> leader.registrar().isEmpty());
    assertThat(since(cutOff)).isLessThanOrEqualTo(leader.lastCopy().orElseThrow().age());
    assertThat(leader.lastCopy().orElseThrow().age())
        .isLessThanOrEqualTo(since(beforeConfirmation));
  }

  private static Duration since(long nanos) {
    return Duration.ofNanos(System.nanoTime() - nanos);
  }

  @Test
  void aMasterIsAnnouncedBeforeItReadsTheRegistryOrCampaigns() throws Exception {
    start("m1", first);
    first.awaitLead();

    assertThat(storage.calls)
        .filteredOn(Set.of("announce", "read", "campaign")::contains)
        .startsWith("announce");
  }

  @Test
  void deposedLeaderStandsByAndLeadsAgainWithAllWrites() throws Exception {
    start("m1", first);
    Registrar deposed = first.awaitLead();
    admit(deposed, "a1");
    LeaderElector other = start("m2", second);
    second.awaitTold("stand by");
    memory.depose();
    admit(second.awaitLead(), "a2");
    LeaderEnd why = first.awaitStop(1);
    assertThat(why.reason()).isEqualTo(Reason.LOST_LEAD);
    assertThat(why.next()).isEqualTo(Next.STANDS_BY);
    assertThatThrownBy(() -> admit(deposed, "forged")).hasMessageContaining("closed");
    first.awaitTold("stand by", "start", "stop", "stand by");
    other.close();
    assertThat(first.awaitLead().registry().all(Agent.TYPE).map(Agent::id))
        .containsExactly("a1", "a2");
    assertThat(second.ends.get(0).reason()).isEqualTo(Reason.CLOSED);
    assertThat(storage.opened).as("its storage stayed open").hasValue(2);
  }

  @Test
  void aLeaseThatRunsOutWhileAnotherLeadsMeanwhileEndsTheTerm() throws Exception {
    start("m1", first);
    first.awaitLead();
    memory.open().acquire("stranger", Floor.NONE, PATIENCE);
    memory.letLeaseRunOut();
    assertThat(first.awaitStop(1).reason()).as("won again or not").isEqualTo(Reason.LOST_LEAD);
    admit(first.awaitLead(), "a1");
  }

  @Test
  void fencedLeaderNoticesAtItsNextCommit() throws Exception {
    start("m1", first);
    Registrar fenced = first.awaitLead();
    memory.open().acquire("stranger", Floor.NONE, PATIENCE);
    assertThatThrownBy(() -> admit(fenced, "a1")).hasMessageContaining("another leader");
    assertThat(first.awaitStop(1).reason()).isEqualTo(Reason.LOST_LEAD);
    admit(first.awaitLead(), "a1");
  }

  @Test
  void electorSetToEndOnLossReportsWhyAndLetsAnotherLead() throws Exception {
    LeaderElector elector = start("m1", first, AfterLostLead.EXIT);
    first.awaitLead();
    start("m2", second);
    memory.depose();
    LeaderEnd end = elector.ended().get(60, TimeUnit.SECONDS);
    assertThat(end.reason()).isEqualTo(Reason.LOST_LEAD);
    assertThat(end.next()).isEqualTo(Next.START_AGAIN);
    second.awaitLead();
    assertThat(elector.leader()).as("it still sends people on").isPresent();
  }

  @Test
  void handOverCompletesAllOperationsAndAnotherLeads() throws Exception {
    LeaderElector elector = start("m1", first);
    Registrar leads = first.awaitLead();
    start("m2", second);
    second.awaitTold("stand by");
    var answer = leads.apply(new AdmitAgent("a1", INFO), Principal.MASTER);
    elector.resign();
    assertThat(second.awaitLead().registry().get(Agent.TYPE, "a1")).isPresent();
    assertThat(answer).isCompleted();
    assertThat(first.awaitStop(1).reason()).isEqualTo(Reason.RESIGNED);
    assertThat(elector.ended()).isNotDone();
  }

  @Test
  void handOverStandsByEvenIfSetToEndOnLoss() throws Exception {
    LeaderElector elector = start("m1", first, AfterLostLead.EXIT);
    first.awaitLead();
    start("m2", second);
    second.awaitTold("stand by");
    elector.handOver();
    second.awaitLead();
    assertThat(first.awaitStop(1).next()).isEqualTo(Next.STANDS_BY);
    assertThat(elector.ended()).isNotDone();
  }

  @Test
  void afterAnUnknownOutcomeTheStorageIsOpenedAnewBeforeItLeads() throws Exception {
    start("m1", first);
    Registrar doubtful = first.awaitLead();
    storage.inject("commit", new CommitUnknownException("the answer was lost"));
    assertThatThrownBy(() -> admit(doubtful, "a1")).hasMessageContaining("the answer was lost");
    LeaderEnd why = first.awaitStop(1);
    assertThat(why.reason()).isEqualTo(Reason.OUTCOME_UNKNOWN);
    assertThat(why.next()).isEqualTo(Next.STANDS_BY);
    admit(first.awaitLead(), "a1");
    assertThat(storage.opened).hasValue(2);
  }

  @Test
  void afterDamageItEndsWhateverWasChosen() throws Exception {
    LeaderElector elector = start("m1", first);
    Registrar damaged = first.awaitLead();
    storage.inject("commit", new DamagedException("a block is broken"));
    assertThatThrownBy(() -> admit(damaged, "a1")).hasMessageContaining("a block is broken");
    LeaderEnd end = elector.ended().get(60, TimeUnit.SECONDS);
    assertThat(end.reason()).isEqualTo(Reason.STORAGE_FAILED);
    assertThat(end.next()).isEqualTo(Next.REPAIR);
    assertThat(end.explanation()).contains("a block is broken");
    assertThat(first.ends).containsExactly(end);
  }

  @Test
  void aStorageThatIsAwayAtTheStartIsWaitedFor() throws Exception {
    memory.cutOff();
    LeaderElector elector = start("m1", first);
    first.awaitTold("stand by");
    assertThatThrownBy(elector::copy).isInstanceOf(UnavailableException.class);
    assertThat(elector.health().state()).isEqualTo(State.STANDING_BY);
    assertThat(elector.health().explanation()).contains("the shared memory is cut off");
    memory.reconnect();
    first.awaitLead();
    first.awaitTold("stand by", "start");
    assertThat(elector.health()).isEqualTo(new LeaderHealth(State.LEADING, ""));
    elector.close();
    assertThat(elector.ended().get(60, TimeUnit.SECONDS).reason()).isEqualTo(Reason.CLOSED);
    assertThat(elector.health().state()).isEqualTo(State.ENDED);
  }

  @Test
  void electorSetToEndOnLossDoesNotWaitForTheStorage() throws Exception {
    memory.cutOff();
    LeaderEnd end = start("m1", first, AfterLostLead.EXIT).ended().get(60, TimeUnit.SECONDS);
    assertThat(end.reason()).isEqualTo(Reason.CANNOT_OPEN);
    assertThat(end.next()).isEqualTo(Next.START_AGAIN);
    assertThat(first.told).isEmpty();
  }

  @Test
  void aStandbyThatIsCutOffShowsItsOldCopyAndWaits() throws Exception {
    LeaderElector leader = start("m1", first);
    admit(first.awaitLead(), "a1");
    LeaderElector standby = start("m2", second);
    second.awaitTold("stand by");
    assertThat(standby.copy().registry().count(Agent.TYPE)).isOne();
    memory.cutOff();
    leader.close();
    assertThat(standby.copy().registry().count(Agent.TYPE)).isOne();
    assertThatThrownBy(standby::leader).isInstanceOf(UnavailableException.class);
    memory.reconnect();
    second.awaitLead();
  }

  @Test
  void failedRecoveryLetsAnotherLead() throws Exception {
    storage.inject("acquire", new UnavailableException("no majority"));
    start("m1", first);
    first.awaitLead();
    storage.inject("acquire", new IncompatibleException("a newer format"));
    LeaderElector other = start("m2", second);
    memory.depose();
    LeaderEnd end = other.ended().get(60, TimeUnit.SECONDS);
    assertThat(end.reason()).isEqualTo(Reason.CANNOT_LEAD);
    assertThat(end.next()).isEqualTo(Next.REPAIR);
    first.awaitStop(1);
    first.awaitLead();
  }

  @Test
  void aMasterThatThrowsGivesTheLeadBackAndEnds() throws Exception {
    LeaderElector elector =
        start(
            "m1",
            new RecordingMaster() {
              @Override
              public void startLeading(Registrar registrar) {
                throw new IllegalStateException("no port is free");
              }
            });
    LeaderEnd end = elector.ended().get(60, TimeUnit.SECONDS);
    assertThat(end.reason()).isEqualTo(Reason.FAULT);
    assertThat(end.next()).isEqualTo(Next.START_AGAIN);
    assertThat(end.explanation()).contains("no port is free");
    start("m2", second);
    second.awaitLead();
  }

  @Test
  void aMasterMayLeadUntilItIsInterrupted() throws Exception {
    CountDownLatch never = new CountDownLatch(1);
    RecordingMaster busy =
        new RecordingMaster() {
          @Override
          public void startLeading(Registrar registrar) throws Exception {
            super.startLeading(registrar);
            never.await();
          }

          @Override
          public void stopLeading(LeaderEnd why) {
            assertThat(Thread.currentThread().isInterrupted()).isFalse();
            super.stopLeading(why);
          }
        };
    LeaderElector elector = start("m1", busy);
    busy.awaitLead();
    memory.depose();
    assertThat(busy.awaitStop(1).reason()).isEqualTo(Reason.LOST_LEAD);
    busy.awaitLead();
    elector.close();
    busy.awaitTold("stand by", "start", "stop", "stand by", "start", "stop");
    assertThat(elector.ended().join().reason()).isEqualTo(Reason.CLOSED);
  }

  @Test
  void theMasterMayCloseItsElectorItself() throws Exception {
    CountDownLatch closed = new CountDownLatch(1);
    LeaderElector elector =
        start(
            "m1",
            new RecordingMaster() {
              @Override
              public void startLeading(Registrar registrar) {
                electors.forEach(LeaderElector::close);
                closed.countDown();
              }
            });
    assertThat(closed.await(5, TimeUnit.SECONDS)).as("it did not wait for itself").isTrue();
    assertThat(elector.ended().get(60, TimeUnit.SECONDS).reason()).isEqualTo(Reason.CLOSED);
  }

  @Test
  @Tag("slow")
  void closedAtAnyMomentItLeavesNothingBehind() throws Exception {
    for (int moment = 0; moment < 60; moment++) {
      RecordingMaster master = new RecordingMaster();
      LeaderElector elector = start("m" + moment, master);
      LockSupport.parkNanos(moment * 200_000L); // so that each is closed at another stage
      elector.close();
      assertThat(elector.ended().get(10, TimeUnit.SECONDS).reason()).isEqualTo(Reason.CLOSED);
      assertThat(elector.registrar()).isEmpty();
      assertThat(master.told.stream().filter("start"::equals).count())
          .isEqualTo(master.ends.size());
      electors.clear();
    }
    start("last", second);
    second.awaitLead();
  }

  @Test
  void withoutAnElectionItLeadsAtOnceAndEndsWhenItIsReplaced() throws Exception {
    InMemoryStorage alone = new InMemoryStorage();
    LeaderElector elector = on("m1", () -> alone).listener(first).start();
    electors.push(elector);
    Registrar leads = first.awaitLead();
    assertThat(first.told).containsExactly("start");
    assertThat(elector.leader().orElseThrow().id()).isEqualTo(leads.master().id());
    elector.resign();
    assertThat(elector.registrar()).as("there is nobody to hand over to").isPresent();
    alone.acquire("stranger", Floor.NONE, PATIENCE);
    assertThatThrownBy(() -> admit(leads, "a1")).hasMessageContaining("another leader");
    LeaderEnd end = elector.ended().get(60, TimeUnit.SECONDS);
    assertThat(end.next()).isEqualTo(Next.REPAIR);
    assertThat(end.explanation()).contains("one master at a time");
    assertThat(elector.leader()).isEmpty();
  }

  @Test
  void staleOwnLeaseCountsAsNoLeader() throws Exception {
    memory
        .open()
        .election()
        .campaign(new Candidate("its earlier life", "http://m1"), PATIENCE)
        .orElseThrow();
    LeaderElector elector = start("m1", first);
    first.awaitTold("stand by");
    await().atMost(PATIENCE).untilAsserted(() -> assertThat(elector.leader()).isEmpty());
    memory.depose();
    first.awaitLead();
  }

  @Test
  void standbyWarmsUpTheLeaderPath() throws Exception {
    CountDownLatch played = new CountDownLatch(1);
    start("m1", first);
    first.awaitLead();
    start(
        "m2",
        new RecordingMaster() {
          @Override
          public void rehearse(Registrar registrar) throws Exception {
            admit(registrar, "in play");
            played.countDown();
            throw new IllegalStateException("harmless");
          }
        });
    assertThat(played.await(60, TimeUnit.SECONDS)).isTrue();
    assertThat(first.awaitLead().registry().count(Agent.TYPE)).isZero();
  }

  private LeaderElector start(String name, LeaderListener master) {
    return start(name, master, AfterLostLead.STANDBY);
  }

  private LeaderElector start(String name, LeaderListener master, AfterLostLead choice) {
    LeaderElector elector =
        on(name, storage).listener(master).afterLostLead(choice).copyAge(Duration.ZERO).start();
    electors.push(elector);
    return elector;
  }

  private ElectorBuilder on(String name, StorageSource source) {
    return LeaderElector.on("memory", work.resolve(name), source).address("http://" + name);
  }

  private static void admit(Registrar registrar, String agent) throws Exception {
    registrar.applyAndWait(new AdmitAgent(agent, INFO), Principal.MASTER).result();
  }
}

package io.registrar.log.internal.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.log.internal.consensus.model.DurableRecord;
import io.registrar.log.internal.consensus.model.Start;
import io.registrar.log.internal.consensus.state.ReplicaContext;
import io.registrar.log.internal.consensus.step.Damage;
import io.registrar.log.internal.consensus.step.Input;
import io.registrar.log.internal.consensus.step.Output;
import io.registrar.log.internal.consensus.step.ReplicaConfig;
import io.registrar.log.paxos.Incarnation;
import io.registrar.log.paxos.Member;
import io.registrar.log.paxos.MemberId;
import io.registrar.log.paxos.Phase;
import io.registrar.log.paxos.StopReason;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A replica asks for a sync of each record that a restart must not forget. */
class IdentitySyncsTest {
  private final SplittableRandom random = new SplittableRandom(3);
  private final Map<MemberId, Replica> replicas = new TreeMap<>();
  private final Map<MemberId, Long> sequences = new HashMap<>();
  private final Deque<Runnable> inFlight = new ArrayDeque<>();
  private final List<DurableRecord> synced = new ArrayList<>();

  @Test
  void aMemberWithANewDiskSyncsWhichLogItJoins() {
    foundWithThree();
    start(3);
    runUntilSynced(DurableRecord.Joined.class);
  }

  @Test
  void aMemberSyncsThatItHasStoppedForGood() {
    Member self = new Member(new MemberId(1), new Incarnation(1));
    ReplicaContext context =
        new ReplicaContext(config(self.id()), random::nextLong, self, new Start(1, 1));
    context.stop(StopReason.REPLACED);
    assertThat(context.journal.take()).contains(new DurableRecord.Retired(StopReason.REPLACED));
    assertThat(context.journal.synced(context.journal.mark())).isFalse();
  }

  private static ReplicaConfig config(MemberId self) {
    return ReplicaConfig.of(self, new TreeSet<>(Stream.of(1, 2, 3).map(MemberId::new).toList()));
  }

  private void foundWithThree() {
    Stream.of(1, 2, 3).forEach(this::start);
    for (int tick = 0; tick < 2000 && !allVote(); tick++) {
      tick();
    }
    assertThat(allVote()).isTrue();
    synced.clear();
  }

  private boolean allVote() {
    return replicas.values().stream().allMatch(replica -> replica.phase() == Phase.VOTING);
  }

  private void start(int id) {
    MemberId self = new MemberId(id);
    replicas.put(self, Replica.restore(config(self), List.of(), Damage.none(), random::nextLong));
    sequences.put(self, 0L);
    step(self, new Input.Start());
  }

  private void runUntilSynced(Class<? extends DurableRecord> kind) {
    for (int tick = 0; tick < 2000 && synced.stream().noneMatch(kind::isInstance); tick++) {
      tick();
    }
    assertThat(synced).hasAtLeastOneElementOfType(kind);
  }

  private void tick() {
    replicas.keySet().forEach(id -> step(id, new Input.Tick()));
    while (!inFlight.isEmpty()) {
      inFlight.remove().run();
    }
  }

  /** A step that asks for no sync keeps the sequence number of the one before. */
  private void step(MemberId id, Input input) {
    Output output = replicas.get(id).step(input);
    for (Output.Outgoing sent : output.send()) {
      inFlight.add(() -> step(sent.to(), new Input.Received(id, sent.frame())));
    }
    if (output.sequence() > sequences.put(id, output.sequence())) {
      synced.addAll(output.persist());
      step(id, new Input.Persisted(output.sequence()));
    }
  }
}

package io.registrar.log.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.log.internal.consensus.Replica;
import io.registrar.log.internal.consensus.message.ProtocolVersion;
import io.registrar.log.internal.consensus.model.DurableRecord;
import io.registrar.log.internal.consensus.step.Damage;
import io.registrar.log.internal.consensus.step.RandomSource;
import io.registrar.log.internal.consensus.step.ReplicaConfig;
import io.registrar.log.paxos.MemberId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedSet;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** A member knows which of the others run an older release, and which have not been heard. */
class OlderMemberTest {
  private static final MemberId ONE = new MemberId(1);
  private static final MemberId TWO = new MemberId(2);
  private static final MemberId THREE = new MemberId(3);

  private final Map<MemberId, Replica> replicas = new HashMap<>();

  private Stepped keep(
      ReplicaConfig config, Iterable<DurableRecord> survived, Damage damage, RandomSource entropy) {
    Replica replica = Replica.restore(config, survived, damage, entropy);
    replicas.put(config.self(), replica);
    return Stepped.of(replica);
  }

  private boolean isCurrentToOne(MemberId other) {
    return Objects.requireNonNull(replicas.get(ONE)).isCurrent(other);
  }

  @Test
  void anUpgradedMemberIsKnownOnceItIsHeard() {
    World world = new World(this::keep, 1);
    SortedSet<MemberId> all = new TreeSet<>(List.of(ONE, TWO, THREE));
    world.upgrade(THREE, ProtocolVersion.V1);
    all.forEach(id -> world.start(id, all));
    assertThat(isCurrentToOne(TWO)).as("not heard yet").isFalse();
    world.run(10);
    assertThat(isCurrentToOne(TWO)).isTrue();
    assertThat(isCurrentToOne(THREE)).isFalse();
    world.upgrade(THREE, ProtocolVersion.NEWEST);
    world.site(THREE).crash();
    world.start(THREE, all);
    world.run(10);
    assertThat(isCurrentToOne(THREE)).isTrue();
  }
}

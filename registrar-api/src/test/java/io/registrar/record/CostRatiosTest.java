package io.registrar.record;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import io.registrar.internal.records.json.JacksonCodec;
import io.registrar.operation.RegisterAgent;
import io.registrar.spi.StoredRecord;
import io.registrar.testing.TestRegistrar;
import java.lang.management.ManagementFactory;
import java.time.Instant;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Fails when an operation or a recovery becomes about twice as expensive. Each check is a ratio
 * within one run, of the bytes that this thread allocates or of its processor time, so other load
 * does not count.
 */
@Tag("slow")
class CostRatiosTest {
  private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();
  private static final int ROUNDS = 101;
  private static final int FEW = 100;
  private static final int MANY = 30_000;

  private final JacksonCodec<Agent> jackson = new JacksonCodec<>(Agent.class);

  @Test
  void anOperationCostsTheSameAmongManyRecords() {
    try (TestRegistrar small = withAgents(FEW);
        TestRegistrar large = withAgents(MANY)) {
      Cost ratio = ratio(round -> update(large, round), round -> update(small, round));
      assertThat(ratio.bytes).isLessThan(1.5);
      assertThat(ratio.time).isLessThan(2);
    }
  }

  @Test
  void oneDisplacedElementDoesNotMakeAPutQuadratic() {
    assertThat(ratio(addHost("a"), addHost("c")).time).isLessThan(3); // all pairs take over 10
  }

  /** The newer version sorts the second host by its zone, so "a" puts it before the first. */
  private static IntConsumer addHost(String zone) {
    record Host(String name, int port) {}
    record Pool(Set<Host> hosts) {
      Pool {
        hosts = Set.copyOf(hosts);
      }
    }
    record Zoned(String name, String zone, int port) {}
    record ZonedPool(Set<Zoned> hosts) {
      ZonedPool {
        hosts = Set.copyOf(hosts);
      }
    }
    RecordType<Pool> older = RecordType.json("pool", Pool.class, any -> "a");
    Set<Zoned> hosts = new HashSet<>(Set.of(new Zoned("h0", zone, 81)));
    IntStream.range(0, 1_000).forEach(i -> hosts.add(new Zoned("h" + i, "b", 80)));
    Records newer =
        Records.EMPTY.with(
            RecordType.json("pool", ZonedPool.class, any -> "a"), new ZonedPool(hosts));
    Records stored = Records.load(newer.stored().toList(), List.of(older));
    Set<Host> more = new HashSet<>(stored.get(older, "a").orElseThrow().hosts());
    more.add(new Host("new", 80));
    return round -> assertThat(stored.with(older, new Pool(more))).isNotSameAs(stored);
  }

  @Test
  void findingOneDifferenceCostsAboutTheSameAmongManyRecords() {
    assertThat(ratio(findOneDifference(MANY), findOneDifference(FEW)).time)
        .isLessThan(20); // a scan takes over 100
  }

  @Test
  void aLookupAfterAChangeCostsAboutTheSameAmongManyRecords() {
    int many = Integer.getInteger("index.records", MANY);
    Cost ratio = ratio(changeAndLookUp(many), changeAndLookUp(5_000));
    System.out.println("a lookup among " + many + " records over one among 5,000: " + ratio);

    assertThat(ratio.bytes).isLessThan(1.5);
    assertThat(ratio.time).isLessThan(2);
  }

  @Test
  void registeringByAddressCostsTheSameAmongManyMachinesInMaintenance() {
    try (TestRegistrar few = withMachinesDown(1);
        TestRegistrar many = withMachinesDown(250)) {
      Cost ratio = ratio(round -> registerByAddress(many), round -> registerByAddress(few));

      assertThat(ratio.bytes).isLessThan(1.5);
      assertThat(ratio.time).isLessThan(2);
    }
  }

  @Test
  void anOperationCostsAFewRoundTripsThroughJackson() {
    try (TestRegistrar registrar = withAgents(FEW)) {
      Cost ratio =
          ratio(
              round -> update(registrar, round),
              round -> agents(FEW).forEach(agent -> jackson.decode(jackson.encode(agent, null))));
      assertThat(ratio.bytes).isLessThan(3); // about 1.9
      assertThat(ratio.time).isLessThan(4); // 1.3 to 2.1, depending on the compiler
    }
  }

  @Test
  void recoveringARecordAllocatesLessThanJacksonDoesToDecodeIt() {
    List<StoredRecord> stored = agents(FEW).map(CostRatiosTest::stored).toList();
    EntryDecoder decoder = new EntryDecoder(List.of(Agent.TYPE), Runnable::run);
    Cost ratio =
        ratio(
            round -> Records.of(stored.stream().map(decoder::decode).toList()),
            round -> stored.forEach(record -> jackson.decode(record.value())));
    assertThat(ratio.bytes).isLessThan(1); // about 0.8
  }

  @Test
  void anAgentIsHeldAsItsBytesOnly() {
    List<Agent> agents = agents(2).toList();
    Records records =
        Records.load(List.of(stored(agents.get(0))), List.of(Agent.TYPE))
            .with(Agent.TYPE, agents.get(1));
    assertThat(records.all(Agent.TYPE).toList())
        .isEqualTo(agents)
        .zipSatisfy(
            records.all(Agent.TYPE).toList(),
            (first, again) -> assertThat(first).isNotSameAs(again));
  }

  /** Medians over rounds that run both sides back to back, so both meet the same machine. */
  private static Cost ratio(IntConsumer work, IntConsumer baseline) {
    double[] times = new double[ROUNDS];
    double[] bytes = new double[ROUNDS];
    for (int round = 0; round < ROUNDS; round++) {
      Cost measured = cost(work, round);
      Cost base = cost(baseline, round);
      times[round] = measured.time / base.time;
      bytes[round] = measured.bytes / base.bytes;
    }
    Arrays.sort(times);
    Arrays.sort(bytes);
    return new Cost(times[ROUNDS / 2], bytes[ROUNDS / 2]);
  }

  private static Cost cost(IntConsumer work, int round) {
    long bytes = THREADS.getCurrentThreadAllocatedBytes();
    long time = THREADS.getCurrentThreadCpuTime();
    work.accept(round);
    return new Cost(
        Math.max(1, THREADS.getCurrentThreadCpuTime() - time), // a coarse clock may not have ticked
        THREADS.getCurrentThreadAllocatedBytes() - bytes);
  }

  /** A lone caller commits on its own thread, so the whole commit is measured. */
  private static void update(TestRegistrar registrar, int round) {
    int stride = registrar.registry().count(Agent.TYPE) / FEW;
    Thread decidedOn = registrar.apply(edit -> Thread.currentThread());
    assertThat(decidedOn).isSameAs(Thread.currentThread());
    for (int i = 0; i < FEW; i++) {
      registrar.apply(new RegisterAgent("agent-" + i * stride, info(MANY + round)));
    }
  }

  private static IntConsumer findOneDifference(int count) {
    Records before = Records.load(agents(count).map(CostRatiosTest::stored).toList(), List.of());
    Records after = before.without(Agent.TYPE.key("agent-99"));
    return round -> assertThat(after.differences(before).next().id()).isEqualTo("agent-99");
  }

  private static IntConsumer changeAndLookUp(int count) {
    RecordIndex<Agent> byHost = RecordIndex.of(Agent.TYPE, agent -> Set.of(agent.hostname()));
    Records[] now = {Records.load(agents(count).map(CostRatiosTest::stored).toList(), List.of())};
    Random random = new Random(count);
    return round -> {
      for (int i = 0; i < FEW; i++) {
        Agent moved =
            Agent.registered("agent-" + random.nextInt(count), info(count + round * FEW + i));
        now[0] = now[0].with(Agent.TYPE, moved);
        assertThat(now[0].lookUp(byHost, moved.hostname())).contains(moved);
      }
    };
  }

  private static void registerByAddress(TestRegistrar registrar) {
    for (int i = 0; i < 10; i++) {
      registrar.apply(
          new RegisterAgent("a", new AgentInfo("10.1.0." + i, 5051, Map.of(), Map.of())));
    }
  }

  private static TestRegistrar withMachinesDown(int count) {
    TestRegistrar registrar = TestRegistrar.of();
    Unavailability always = new Unavailability(Instant.EPOCH, Optional.empty());
    registrar.apply(
        edit -> {
          for (int i = 0; i < count; i++) {
            MachineId id = new MachineId(Optional.of("host-" + i), Optional.of("10.0.0." + i));
            edit.put(Machine.TYPE, new Machine(id, Machine.Mode.DOWN, "default", 0, always));
          }
          return count;
        });
    return registrar;
  }

  private static TestRegistrar withAgents(int count) {
    TestRegistrar registrar = TestRegistrar.of();
    List<Agent> agents = agents(count).toList();
    for (int from = 0; from < count; from += FEW) {
      List<Agent> some = agents.subList(from, from + FEW);
      registrar.apply(
          edit -> {
            for (Agent agent : some) {
              edit.put(Agent.TYPE, agent);
            }
            return some.size();
          });
    }
    return registrar;
  }

  private static Stream<Agent> agents(int count) {
    return IntStream.range(0, count).mapToObj(i -> Agent.registered("agent-" + i, info(i)));
  }

  private static AgentInfo info(int number) {
    return new AgentInfo(
        "host-" + number + ".example.org",
        5051,
        Map.of("rack", "r" + number % 97, "zone", "z1", "image", "x".repeat(80)),
        Map.of("cpus", 32.0, "mem", 131_072.0, "disk", 2e6));
  }

  private static StoredRecord stored(Agent agent) {
    return new StoredRecord(Agent.TYPE.keyOf(agent), Agent.TYPE.codec().encode(agent, null));
  }

  private record Cost(double time, double bytes) {}
}

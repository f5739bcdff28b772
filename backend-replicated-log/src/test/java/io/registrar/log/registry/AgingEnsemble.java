package io.registrar.log.registry;

import static io.registrar.log.registry.TestEnsemble.CALL;

import io.registrar.fixture.net.FreePorts;
import io.registrar.log.internal.port.MemberAddress;
import io.registrar.log.node.Pace;
import io.registrar.log.paxos.MemberId;
import io.registrar.tck.fault.Deadline;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;

/**
 * Real members that an operator adds and removes by the manual. Each knows only the voters of its
 * first start, and a new one takes the address of a removed one if there is any.
 */
final class AgingEnsemble implements AutoCloseable {
  private static final Pace PACE = new Pace(Duration.ofSeconds(1), Duration.ofMillis(200));

  private record Machine(Path disk, Map<MemberId, InetSocketAddress> flags) {}

  private final Path root;
  private final Map<Integer, Machine> machines = new TreeMap<>();
  private final Map<Integer, LogStorage> running = new TreeMap<>();
  private final Map<Integer, InetSocketAddress> addresses = new TreeMap<>();
  private final Deque<InetSocketAddress> freed = new ArrayDeque<>();
  private int disks;
  private int leader = 1;

  AgingEnsemble(Path root) throws Exception {
    this.root = root;
    List<Integer> first = List.of(1, 2, 3);
    first.forEach(id -> addresses.put(id, nextAddress()));
    for (int id : first) {
      install(id, first);
    }
    lead(1);
  }

  int leader() {
    return leader;
  }

  LogStorage member(int id) {
    return running.get(id);
  }

  List<Integer> voters() {
    return member(leader).log().status().base().orElseThrow().membership().members().stream()
        .map(it -> it.id().value())
        .toList();
  }

  Path ensembleFile(int id) {
    return machines.get(id).disk().resolve("m" + id + ".ensemble");
  }

  /** Lets this member take over, and commit. */
  void lead(int id) throws Exception {
    leader = id;
    EnsembleTest.put(EnsembleTest.lead(member(id)), "leader", "m" + id);
  }

  /** The label is too long for DNS, so no name server is asked. */
  void addOneThatNeverStarts(int id) throws Exception {
    member(leader).addMember(id, "h".repeat(230) + id + ".invalid:5051", CALL);
  }

  void addAndStart(int id) throws Exception {
    addresses.put(id, nextAddress());
    member(leader).addMember(id, MemberAddress.write(addresses.get(id)), CALL);
    install(id, voters());
  }

  void promote(int id) throws Exception {
    member(leader).promoteMember(id, CALL, progress -> {});
    awaitVote(id);
  }

  void remove(int id) throws Exception {
    member(leader).removeMember(id, CALL, progress -> {});
  }

  /** Ends a removed member for good, and frees its address. */
  void scrap(int id) {
    stop(id);
    freed.add(addresses.remove(id));
  }

  void loseDisk(int id) throws Exception {
    stop(id);
    install(id, voters());
    awaitVote(id);
  }

  void stop(int id) {
    running.remove(id).close();
  }

  /** Lets the flags of the next start name one more member. */
  void addToFlags(int id, int other) {
    machines.get(id).flags().put(new MemberId(other), nextAddress());
  }

  void start(int id) throws Exception {
    Machine machine = machines.get(id);
    running.put(
        id, TestEnsemble.open(machine.disk(), PACE, id, addresses.get(id), machine.flags()));
  }

  static void await(String what, BooleanSupplier condition) {
    Deadline.after(CALL).await(what, condition::getAsBoolean);
  }

  private void awaitVote(int id) {
    await("member " + id + " votes", () -> member(id).log().status().votes());
  }

  private void install(int id, Collection<Integer> voters) throws Exception {
    Map<MemberId, InetSocketAddress> flags = new TreeMap<>();
    voters.forEach(voter -> flags.put(new MemberId(voter), addresses.get(voter)));
    flags.put(new MemberId(id), addresses.get(id));
    machines.put(id, new Machine(root.resolve("disk" + ++disks), flags));
    start(id);
  }

  private InetSocketAddress nextAddress() {
    return freed.isEmpty() ? MemberAddress.read("127.0.0.1:" + FreePorts.next()) : freed.remove();
  }

  @Override
  public void close() {
    running.values().forEach(LogStorage::close);
  }
}

package io.registrar.log.internal.runtime.loop;

import static io.registrar.log.internal.runtime.SyncRules.require;

import io.registrar.log.internal.consensus.message.ProtocolVersion;
import io.registrar.log.internal.consensus.model.Content;
import io.registrar.log.internal.consensus.step.Input;
import io.registrar.log.internal.consensus.step.ReplicaConfig;
import io.registrar.log.internal.consensus.step.ReplicaLimits;
import io.registrar.log.internal.consensus.step.RequestId;
import io.registrar.log.internal.runtime.HeldStore;
import io.registrar.log.internal.runtime.SyncRules;
import io.registrar.log.paxos.Bytes;
import io.registrar.log.paxos.LogBase;
import io.registrar.log.paxos.MemberId;
import io.registrar.log.paxos.Timing;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.SortedSet;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;

/**
 * One seeded history of an ensemble of {@link DrivenReplica}s. A job runs on the test's thread, and
 * wherever its store is held, the history goes on inside that call.
 */
public final class SyncHistory {
  private static final int MOVES = 1_000;
  private static final Timing BRISK = new Timing(2, 6, 2, 2, 2, 4, 10, 40);
  private static final int CALM_TICKS = 2_000;

  private record Frame(MemberId from, MemberId to, Bytes bytes) {}

  private final Map<MemberId, DrivenReplica> replicas = new TreeMap<>();
  private final SortedSet<MemberId> members = new TreeSet<>();
  private final List<Frame> wire = new ArrayList<>();
  private final Random random;
  private final SyncRules rules;
  private final ReplicaLimits bounds;
  private final int longestHold;
  private Optional<JobWaiter> waiter = Optional.empty();
  private MemberId writer = new MemberId(1);
  private int cutOff;
  private int movesLeft;
  private long requests;
  private boolean mayLoseDisk;

  public SyncHistory(long seed, Set<String> judged) {
    random = new Random(new SplittableRandom(seed).nextLong());
    int size = oneOf(1, 2, 3, 3, 3, 5);
    IntStream.rangeClosed(1, size).mapToObj(MemberId::new).forEach(members::add);
    rules = new SyncRules(size, judged);
    bounds = new ReplicaLimits(4 << 20, 64, oneOf(64, 1 << 20), 64, oneOf(1 << 10, 16 << 20));
    longestHold = oneOf(10, 40, 400);
  }

  public void play() throws Exception {
    for (MemberId id : members) {
      start(id);
    }
    for (int round = 0; round < 3; round++) {
      movesLeft = round == 0 ? random.nextInt(MOVES) : MOVES;
      cutOff = round > 0 && random.nextBoolean() ? 1 + random.nextInt(members.size()) : 0;
      while (movesLeft > 0) {
        move();
      }
      calmDown();
      mayLoseDisk = members.size() > 2;
    }
  }

  private int oneOf(int... values) {
    return values[random.nextInt(values.length)];
  }

  private void start(MemberId id) throws IOException {
    replicas.put(
        id,
        new DrivenReplica(
            new ReplicaConfig(id, members, BRISK, bounds, ProtocolVersion.NEWEST),
            Optional.ofNullable(replicas.get(id)),
            random,
            rules,
            this::hold,
            (to, frame) -> wire.add(new Frame(id, to, frame))));
  }

  private void move() throws Exception {
    movesLeft--;
    MemberId id = new MemberId(1 + random.nextInt(members.size()));
    DrivenReplica replica = replicas.get(id);
    int dice = random.nextInt(1000);
    if (dice < 400) {
      deliver(random.nextInt(8) == 0 ? random.nextInt(1 + wire.size()) : 0);
    } else if (dice < 900) {
      turn(id);
    } else if (dice < 940) {
      replica.driver().step(new Input.Tick());
    } else if (dice < 992) {
      ask(replica);
    } else if (dice < 995) {
      writer = id;
      replica.driver().step(new Input.Acquire(request(), Bytes.EMPTY, 0));
    } else if (dice < 998) {
      cutOff = random.nextBoolean() ? id.value() : 0;
    } else if (dice < 999) {
      start(id);
    } else {
      replica.store().fail();
    }
  }

  private void deliver(int index) throws IOException {
    if (index < wire.size()) {
      Frame frame = wire.remove(index);
      if (frame.from().value() != cutOff && frame.to().value() != cutOff) {
        replicas.get(frame.to()).driver().step(new Input.Received(frame.from(), frame.bytes()));
      }
    }
  }

  /** Each part of a turn may be left for later, so that steps fall between any two. */
  private void turn(MemberId id) throws Exception {
    DrivenReplica replica = replicas.get(id);
    try {
      if (random.nextInt(4) > 0) {
        replica.driver().collectJob();
      }
      if (random.nextInt(4) > 0) {
        replica.takeJob();
      }
      replica.inspect(random.nextInt(4));
      if (random.nextInt(4) > 0 && replica.runJob() && waiter.isPresent()) {
        try {
          waiter.get().join();
        } finally {
          waiter = Optional.empty();
        }
        if (replica.isClosed()) {
          start(id);
        }
      }
    } catch (HeldStore.DiskFailure e) {
      start(id);
    }
  }

  private void ask(DrivenReplica any) throws IOException {
    ReplicaDriver driver = replicas.get(writer).driver();
    Optional<LogBase> known = driver.latest().base();
    int dice = random.nextInt(20);
    if (dice == 0) {
      any.driver().step(new Input.Campaign(request()));
    } else if (dice < 3 || known.isEmpty()) {
      any.driver().step(new Input.Read(request()));
    } else if (known.get().epoch() == 0) {
      driver.step(new Input.Acquire(request(), Bytes.EMPTY, 0));
    } else if (dice < 7) {
      LogBase base = known.get();
      propose(driver, new Content.Chunk(base.epoch(), base.begin(), 0, Bytes.EMPTY));
      propose(driver, new Content.Cut(base.epoch(), base, 1));
    } else {
      LogBase base = known.get();
      Bytes payload = Bytes.of(new byte[random.nextInt(50) == 0 ? 70_000 : random.nextInt(200)]);
      propose(
          driver, new Content.Append(base.epoch(), base.version(), base.version() + 1, payload));
    }
  }

  private void propose(ReplicaDriver driver, Content.OfApplication content) throws IOException {
    driver.step(new Input.Propose(request(), content));
  }

  private RequestId request() {
    return new RequestId(++requests);
  }

  private void hold(DrivenReplica replica) {
    if (waiter.isPresent() || replica.hasEnded() || movesLeft <= 0) {
      return;
    }
    int moves = random.nextInt(4) == 0 ? random.nextInt(1 + random.nextInt(longestHold)) : 0;
    long before = replica.driver().latest().chosen().value();
    try {
      for (int made = 0; made < moves && movesLeft > 0; made++) {
        move();
      }
    } catch (Exception e) {
      throw new AssertionError(e);
    }
    // Closing and setting aside have the most to get wrong when records are queued behind the job.
    boolean queued = replica.driver().latest().chosen().value() > before;
    if (!replica.hasEnded() && random.nextInt(queued ? 6 : 200) == 0) {
      waitForTheJob(replica);
    }
  }

  /** Nothing else moves until the job and the waiter have both ended. */
  private void waitForTheJob(DrivenReplica replica) {
    boolean damage = mayLoseDisk && random.nextBoolean();
    mayLoseDisk &= !damage;
    waiter = Optional.of(new JobWaiter(damage ? replica::findDamage : replica::shutDown));
  }

  /** Holding everything back would keep the rules too, so all must vote and apply a new entry. */
  private void calmDown() throws Exception {
    cutOff = 0;
    long end = replicas.values().stream().mapToLong(it -> it.applied().value()).max().orElseThrow();
    for (int tick = 0; !replicas.values().stream().allMatch(it -> it.votesBeyond(end)); tick++) {
      require(tick < CALM_TICKS, "not every member votes and applies a position after", end);
      if (tick % 20 == 0) {
        writer = new MemberId(1 + random.nextInt(members.size()));
        replicas.get(writer).driver().step(new Input.Acquire(request(), Bytes.EMPTY, 0));
      }
      for (MemberId id : members) {
        replicas.get(id).driver().step(new Input.Tick());
      }
      for (int round = 0; round < 4; round++) {
        for (MemberId id : members) {
          turn(id);
        }
        for (int left = wire.size(); left > 0; left--) {
          deliver(0);
        }
      }
    }
  }
}

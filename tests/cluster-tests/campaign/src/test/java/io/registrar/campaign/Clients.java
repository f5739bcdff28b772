package io.registrar.campaign;

import io.registrar.campaign.check.History;
import io.registrar.campaign.check.Write;
import io.registrar.campaign.cluster.Cluster;
import io.registrar.campaign.cluster.Conversation;
import io.registrar.campaign.cluster.Master;
import java.util.Optional;
import java.util.Random;
import java.util.Set;

/**
 * Write, compare and set, repeat, call, renew and read at all masters: steadily, and in bursts that
 * overlap batches.
 */
final class Clients {
  /** Few enough that compare-and-set meets contention. */
  private static final int CELLS = 400;

  /** So many that some are renewed in time, and some are not. */
  private static final int LEASES = 64;

  private static final int MOST_UNANSWERED = 1_000;
  private static final int BURST = 700;

  /** Enough for the replicated log to take a snapshot every minute or two. */
  private static final int LARGE_BYTES = 16_000;

  private final Cluster cluster;
  private final Random random;
  private final int pace;
  private final Repeats repeats;
  private final long[] lastSent = new long[CELLS];
  private long number;
  private boolean resting;
  private Set<Master> doomed = Set.of();

  Clients(Cluster cluster, History history, long seed, int pace) {
    this.pace = pace;
    this.cluster = cluster;
    this.random = new Random(seed);
    this.repeats = new Repeats(history, random);
  }

  /** To be called about fifty times a second. */
  synchronized void tick() {
    for (Master master : cluster.masters()) {
      if (random.nextInt(10) == 0) {
        master.conversation().ifPresent(Conversation::read);
      }
      if (doomed.contains(master)) {
        master.conversation().ifPresent(to -> to.write(new Write(++number, 0, Long.MAX_VALUE, 0)));
        continue;
      }
      if (!resting && (master.leads() || random.nextInt(20) == 0)) {
        master
            .conversation()
            .filter(to -> to.unanswered() < MOST_UNANSWERED)
            .ifPresent(to -> repeats.take(master.leads() ? 50 : 1).forEach(to::write));
      }
      // A call from any master would make a doomed leader commit.
      if (!resting && doomed.isEmpty() && random.nextBoolean()) {
        master.conversation().ifPresent(this::call);
      }
      if (master.leads() && random.nextInt(150) < pace) {
        burst(master);
      } else if (!resting && (master.leads() || random.nextInt(20) == 0)) {
        send(master, 1, 100);
      }
    }
  }

  /** Writes so much that the replicated log soon takes a snapshot. */
  synchronized void flood() {
    cluster.leader().filter(it -> !resting).ifPresent(it -> send(it, BURST, 2 * LARGE_BYTES));
  }

  /** At each master that believes that it leads. */
  synchronized void renew() {
    for (Master master : cluster.masters()) {
      if (!resting && master.leads() && !doomed.contains(master)) {
        master.conversation().ifPresent(to -> to.renew(random.nextInt(LEASES)));
      }
    }
  }

  /** Some have large values, so that they fill several batches and segments. */
  synchronized void burst(Master master) {
    if (!resting) {
      send(master, BURST, random.nextInt(4) == 0 ? LARGE_BYTES : 100);
    }
  }

  /** Sends no more writes, but for {@link #probe}. */
  synchronized void rest(boolean rest) {
    resting = rest;
  }

  /** These masters get only writes that expect a value which no cell ever has. */
  synchronized void doom(Set<Master> masters) {
    doomed = masters;
  }

  /** It must get no current read either, which would make it ask its storage. */
  synchronized boolean isDoomed(Master master) {
    return doomed.contains(master);
  }

  /** One write that cannot be refused. */
  synchronized void probe(Conversation to) {
    to.write(new Write(++number, 0, Write.ANY, 0));
  }

  private void send(Master master, int count, int mostBytes) {
    Optional<Conversation> to = master.conversation();
    for (int i = 0; i < count && to.isPresent() && to.get().unanswered() < MOST_UNANSWERED; i++) {
      to.get().write(next(mostBytes));
    }
  }

  /** Never under a key, which would hide a second effect. */
  private void call(Conversation to) {
    if (to.hasIdleCaller()) {
      while (Write.hasKey(number + 1)) {
        number++;
      }
      to.call(next(100));
    }
  }

  private Write next(int mostBytes) {
    int cell = random.nextInt(CELLS);
    long expected = random.nextInt(3) == 0 ? lastSent[cell] : Write.ANY;
    int bytes = random.nextInt(10) == 0 ? Write.REMOVE : random.nextInt(mostBytes);
    Write write = new Write(++number, cell, expected, bytes);
    lastSent[cell] = bytes == Write.REMOVE ? 0 : number;
    return write;
  }
}

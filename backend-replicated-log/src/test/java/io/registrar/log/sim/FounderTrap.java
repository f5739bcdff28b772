package io.registrar.log.sim;

import io.registrar.log.internal.consensus.message.Message;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;

/**
 * Plays {@link FaultClass#NEW_FOUNDER}. Each time the founder begins to vote, it gets an empty
 * machine, and few members hear in time that anybody votes. A founding takes a fraction of a
 * second, so faults at random times would hardly ever meet it twice.
 */
final class FounderTrap {
  /** When the last message is let go: before the shortest run is healed. */
  static final long END_MILLIS = 2_800;

  private static final int FOUNDER = 0;
  private static final long NEVER = -1;

  private final World world;
  private final RandomStream random;

  /** For each process that votes, when each other one hears of that. */
  private final Map<Integer, long[]> heardAt = new HashMap<>();

  /** What each process last told the founder before it voted. */
  private final Map<Integer, SimPacket> statuses = new TreeMap<>();

  private boolean set;
  private long disksLeft;

  FounderTrap(World world) {
    this.world = world;
    this.random = RandomStream.of(world.seed(), "founder trap");
  }

  void set(long disks) {
    set = true;
    disksLeft = disks;
  }

  boolean wasSet() {
    return set;
  }

  /** Hands the packet to the network now, later or never. */
  void send(int from, int to, SimPacket packet) {
    long at = set && world.now() < END_MILLIS ? departure(from, to, packet) : 0;
    if (at > world.now()) {
      world.after(at - world.now(), () -> world.network().send(from, to, packet));
    } else if (at != NEVER) {
      world.network().send(from, to, packet);
    }
  }

  private long departure(int from, int to, SimPacket packet) {
    if (world.oracle().image(from).votesAfter() < 0) {
      if (to == FOUNDER && packet.kind() == Message.Status.class) {
        statuses.put(from, packet);
      }
      return 0;
    }
    if (!heardAt.containsKey(from)) {
      heardAt.put(from, drawDelays());
      if (from == FOUNDER && disksLeft-- > 0) {
        world.after(random.between(1, 60), this::replaceFounder);
      }
    }
    return heardAt.get(from)[to];
  }

  private long[] drawDelays() {
    long[] at = new long[Network.SPAN];
    int promptPerMille = random.oneOf(0, 500);
    for (int to = 0; to < at.length; to++) {
      long late = random.perMille(300) ? NEVER : random.between(world.now(), END_MILLIS);
      at[to] = random.perMille(promptPerMille) ? 0 : late;
    }
    return at;
  }

  private void replaceFounder() {
    // Later on, other faults may have taken the disks that make up for this one.
    if (world.now() < END_MILLIS) {
      world.tally("new founder");
      heardAt.remove(FOUNDER);
      world.host(FOUNDER).wipe(true);
      world.host(FOUNDER).start();
      statuses.forEach((from, status) -> world.network().send(from, FOUNDER, status));
    }
  }
}

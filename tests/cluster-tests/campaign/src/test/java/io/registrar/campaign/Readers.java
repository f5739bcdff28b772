package io.registrar.campaign;

import io.registrar.campaign.cluster.Cluster;
import io.registrar.campaign.cluster.Conversation;
import io.registrar.campaign.cluster.Machine;
import io.registrar.campaign.cluster.Master;
import io.registrar.campaign.cluster.Moment;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

/**
 * Send current reads: at random times, and to the other masters straight after an acknowledgement.
 * They come in spells. Within one, a read meets other reads under way. The first after a lull meets
 * what the master asks by itself, which steady reads would crowd out.
 */
final class Readers {
  /** The acknowledgements of one batch come faster, and a read for each would show no more. */
  private static final long PAUSE_NANOS = 2_000_000;

  // On average. A lull must outlast the reads of the spell before it, also on a link with delay.
  private static final int SPELL_TICKS = 4;
  private static final int LULL_TICKS = 10;

  private final Cluster cluster;
  private final Random random;
  private final Predicate<Master> spared;
  private final Set<Master> inSpell = ConcurrentHashMap.newKeySet();
  private volatile long lastPursuit = System.nanoTime();

  Readers(Cluster cluster, long seed, Predicate<Master> spared) {
    this.spared = spared;
    this.cluster = cluster;
    random = new Random(seed);
  }

  /** To be called about fifty times a second, by one thread. */
  void tick() {
    for (Master master : cluster.masters()) {
      if (spared.test(master)) {
        inSpell.remove(master);
      } else if (!inSpell.contains(master)) {
        if (random.nextInt(LULL_TICKS) == 0) {
          inSpell.add(master);
        }
      } else if (random.nextInt(SPELL_TICKS) == 0) {
        inSpell.remove(master);
      } else {
        master.conversation().ifPresent(Conversation::readCurrent);
      }
    }
  }

  /** Thread-safe, and does not block. */
  void hear(Moment moment, Machine at) {
    long now = System.nanoTime();
    if (moment == Moment.ACKNOWLEDGED && now - lastPursuit > PAUSE_NANOS) {
      lastPursuit = now;
      inSpell.stream()
          .filter(master -> master.machine() != at)
          .forEach(master -> master.conversation().ifPresent(Conversation::pursue));
    }
  }
}

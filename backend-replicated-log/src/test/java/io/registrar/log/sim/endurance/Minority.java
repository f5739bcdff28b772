package io.registrar.log.sim.endurance;

import io.registrar.log.sim.RandomStream;
import java.util.List;

/** Makes a minority of the machines suffer, again and again, until it is healed. */
final class Minority {
  /** After so long, the real network gives a silent connection up. */
  private static final long RESET_AFTER_MILLIS = 3_000;

  private final Cluster cluster;
  private final RandomStream random;
  private final List<Machine> victims;
  private boolean healed;

  Minority(Cluster cluster, RandomStream random, List<Machine> victims) {
    this.cluster = cluster;
    this.random = random;
    this.victims = victims;
  }

  void begin() {
    victims.forEach(it -> it.receiveLittle(cluster.conditions().has(Hardship.NARROW_LINK)));
    victims.forEach(victim -> later(random.between(0, 2_000), () -> strike(victim)));
  }

  /** Cuts every link of the victims. */
  void isolate() {
    victims.forEach(victim -> cut(victim, 1_000));
  }

  void heal() {
    healed = true;
    victims.forEach(victim -> victim.receiveLittle(false));
    victims.forEach(victim -> relieve(victim, 0));
  }

  private void strike(Machine victim) {
    Conditions conditions = cluster.conditions();
    long millis = random.between(200, 5_000);
    int kind = random.below(4);
    if (kind == 0 && conditions.has(Hardship.FLAPPING_LINK)) {
      cut(victim, 1_000);
    } else if (kind == 1 && conditions.has(Hardship.BROKEN_LINK)) {
      millis *= 4;
      cut(victim, 400);
    } else if (kind == 2 && conditions.has(Hardship.HANGING_DISK)) {
      millis *= 4;
      victim.hangUntil(cluster.now() + millis);
    } else if (kind == 3 && conditions.has(Hardship.RESTARTS)) {
      victim.losePower();
      reset(victim);
    } else {
      millis = 0;
    }
    long lasted = millis;
    later(
        lasted,
        () -> {
          relieve(victim, lasted);
          later(lasted == 0 ? 50 : random.between(20, 2_500), () -> strike(victim));
        });
  }

  /** Cuts so many in a thousand of the directed links to and from the victim. */
  private void cut(Machine victim, int perMille) {
    for (Machine other : cluster.machines()) {
      if (random.perMille(perMille)) {
        victim.uplink.cut(other.index);
      }
      if (random.perMille(perMille)) {
        other.uplink.cut(victim.index);
      }
    }
  }

  private void relieve(Machine victim, long lasted) {
    if (lasted > RESET_AFTER_MILLIS || random.perMille(100)) {
      reset(victim);
    }
    for (Machine other : cluster.machines()) {
      victim.uplink.mend(other.index);
      other.uplink.mend(victim.index);
    }
    victim.hangUntil(0);
    victim.start();
  }

  private void reset(Machine victim) {
    for (Machine other : cluster.machines()) {
      victim.uplink.reset(other.index);
      other.uplink.reset(victim.index);
    }
  }

  private void later(long millis, Runnable what) {
    cluster.after(
        millis,
        () -> {
          if (!healed) {
            what.run();
          }
        });
  }
}

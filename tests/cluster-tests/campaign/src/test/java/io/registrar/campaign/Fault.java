package io.registrar.campaign;

import io.registrar.campaign.cluster.Hardware;
import io.registrar.campaign.cluster.Machine;
import io.registrar.tck.fault.Direction;
import io.registrar.tck.fault.TcpProxy;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** What can go wrong. Each lasts for a time, and is then healed. */
enum Fault {
  KILL(Aim.ANY) {
    @Override
    void strike(Blow blow) throws Exception {
      blow.each(Machine::kill);
      blow.last();
      blow.each(Machine::release);
    }
  },
  POWER_LOSS(Aim.ANY) {
    @Override
    void strike(Blow blow) throws Exception {
      cutPower(blow);
      blow.restart();
    }
  },
  /**
   * The disks stop before the processes do, and the leader's last. Whatever is promised meanwhile
   * without a sync is lost, so no narrow window has to be hit.
   */
  FADING_POWER(Aim.ANY) {
    @Override
    void strike(Blow blow) throws Exception {
      List<Machine> first = new ArrayList<>(blow.victims());
      blow.cluster().leader().ifPresent(leader -> first.remove(leader.machine()));
      for (Machine victim : first) {
        victim.hardware().turn(Hardware.Knob.SYNCS_STALLED, 1);
      }
      blow.lastsAfter(300);
      cutPower(blow);
      for (Machine victim : first) {
        victim.hardware().turnBack(Hardware.Knob.SYNCS_STALLED, 1);
      }
      blow.restart();
    }
  },
  TERMINATE(Aim.MASTERS) {
    @Override
    void strike(Blow blow) throws Exception {
      blow.each(Machine::terminate);
    }
  },
  PAUSE(Aim.ANY) {
    @Override
    void strike(Blow blow) throws Exception {
      blow.each(Machine::pause);
      blow.last();
      blow.each(Machine::resume);
    }
  },
  /** Pauses of up to 0.2 s, as on an overloaded machine. */
  STUTTER(Aim.ANY) {
    @Override
    void strike(Blow blow) throws Exception {
      do {
        blow.each(Machine::pause);
        blow.lastsAfter(blow.random().nextInt(50, 200));
        blow.each(Machine::resume);
      } while (blow.lastsAfter(blow.random().nextInt(1_000, 2_500)));
    }
  },
  /** As slow as the storage's default timeouts must bear. */
  SLOW_DISK(Aim.DISKS) {
    @Override
    void strike(Blow blow) throws Exception {
      int most = blow.cluster().engine().bearableSyncMillis();
      int millis = blow.random().nextInt(4) == 0 ? most / 10 : most;
      blow.with(
          Hardware.Knob.WRITE_MILLIS,
          blow.random().nextInt(5),
          () -> blow.with(Hardware.Knob.SYNC_MILLIS, millis, blow::last));
    }
  },
  /** A volume that has used up its credit. */
  CRAWLING_DISK(Aim.DISKS) {
    @Override
    void strike(Blow blow) throws Exception {
      int millis = blow.random().nextInt(4) == 0 ? 700 : 1_500;
      blow.with(Hardware.Knob.SYNC_MILLIS, millis, blow::last);
    }
  },
  /** A master's own, which has its witness on every storage, and on request also its log file. */
  HUNG_DISK(Aim.MASTERS) {
    @Override
    void strike(Blow blow) throws Exception {
      Schedule.Task hang = () -> blow.with(anyStall(blow), 1, blow::last);
      if (Boolean.getBoolean("campaign.hungLogging")) {
        blow.with(Hardware.Knob.STDERR_STALLED, 1, hang);
      } else {
        hang.run();
      }
    }
  },
  /** Ends in recovery, or in the loss of what was not synced. */
  STALLED_DISK(Aim.DISKS) {
    @Override
    void strike(Blow blow) throws Exception {
      blow.with(
          anyStall(blow),
          1,
          () -> {
            blow.last();
            if (blow.random().nextBoolean()) {
              blow.note("the stall ends in a power loss");
              POWER_LOSS.strike(blow);
            }
          });
    }
  },
  FAILING_SYNCS(Aim.DISKS) {
    @Override
    void strike(Blow blow) throws Exception {
      blow.with(Hardware.Knob.SYNCS_FAIL, 1, blow::last);
    }
  },
  FULL_DISK(Aim.ANY) {
    @Override
    void strike(Blow blow) throws Exception {
      blow.with(Hardware.Knob.FULL, 1, blow::last);
    }
  },
  /** By a few seconds, or by up to a year, in either direction. */
  CLOCK_STEP(Aim.MASTERS) {
    @Override
    void strike(Blow blow) throws Exception {
      int most = blow.random().nextBoolean() ? 30 : 365 * 86_400;
      int seconds = blow.random().nextInt(-most, most);
      Runnable rightAgain = blow.cluster().announceStep(blow.victims(), seconds);
      blow.with(Hardware.Knob.CLOCK_SECONDS, seconds, blow::last);
      rightAgain.run();
    }
  },
  RESETS(Aim.LINKS) {
    @Override
    void strike(Blow blow) throws Exception {
      do {
        blow.links().forEach(TcpProxy::cut);
      } while (blow.lastsAfter(blow.random().nextInt(200, 2_500)));
    }
  },
  /** Connections are reset, and new ones too. */
  OUTAGE(Aim.LINKS) {
    @Override
    void strike(Blow blow) throws Exception {
      blow.links().forEach(TcpProxy::partition);
      blow.last();
      blow.links().forEach(TcpProxy::heal);
    }
  },
  /** Many outages of up to 0.2 s. */
  FLAPPING(Aim.LINKS) {
    @Override
    void strike(Blow blow) throws Exception {
      do {
        blow.links().forEach(TcpProxy::partition);
        blow.lastsAfter(blow.random().nextInt(50, 200));
        blow.links().forEach(TcpProxy::heal);
      } while (blow.lastsAfter(blow.random().nextInt(500, 3_500)));
    }
  },
  /** Of up to 80 ms in each direction, for every 16 KiB. */
  DELAY(Aim.LINKS) {
    @Override
    void strike(Blow blow) throws Exception {
      for (Direction direction : Direction.values()) {
        Duration by = Duration.ofMillis(blow.random().nextInt(5, 80));
        blow.note("delay " + direction + " of " + by.toMillis() + " ms");
        blow.links().forEach(link -> link.delay(direction, by));
      }
      blow.last();
      for (Direction direction : Direction.values()) {
        blow.links().forEach(link -> link.delay(direction, Duration.ZERO));
      }
    }
  },
  /** Each victim sends 16 Mbit/s, over all its connections together. */
  THIN_LINKS(Aim.LINKS) {
    @Override
    void strike(Blow blow) throws Exception {
      blow.each(victim -> victim.uplink().limit(16_000_000));
      blow.last();
      blow.each(victim -> victim.uplink().lift());
    }
  },
  /** In one direction or both. What was sent meanwhile arrives late, or is dropped. */
  SILENCE(Aim.LINKS) {
    @Override
    void strike(Blow blow) throws Exception {
      List<Direction> both = List.of(Direction.values());
      List<Direction> held =
          blow.random().nextBoolean() ? both : List.of(both.get(blow.random().nextInt(2)));
      blow.note("silent " + held);
      blow.links().forEach(link -> held.forEach(link::hold));
      blow.last();
      if (blow.random().nextBoolean()) {
        blow.links().forEach(TcpProxy::cut);
      }
      blow.links().forEach(TcpProxy::heal);
    }
  },
  /**
   * The victims are heard, but hear nothing for spells of up to 3 s. After each, the old answers
   * trickle in, and meet newer questions.
   */
  DEAFNESS(Aim.LINKS) {
    @Override
    void strike(Blow blow) throws Exception {
      do {
        blow.inbound(TcpProxy::hold);
        // Most outlast a current read, whose answer then arrives while its successors wait.
        int least = blow.random().nextInt(4) == 0 ? 300 : 2_100;
        blow.lastsAfter(blow.random().nextInt(least, 3_000));
        Duration by = Duration.ofMillis(blow.random().nextInt(5, 80));
        blow.inbound((link, direction) -> link.delay(direction, by));
        blow.inbound(TcpProxy::release);
        blow.lastsAfter(300);
        blow.inbound((link, direction) -> link.delay(direction, Duration.ZERO));
      } while (blow.lastsAfter(blow.random().nextInt(100, 500)));
    }
  },
  /**
   * The links fall silent, and the victims stand still for less than a second. A leader takes that
   * for a busy machine, and goes on leading for a while after its lease.
   */
  BROWNOUT(Aim.MASTERS) {
    @Override
    void strike(Blow blow) throws Exception {
      List<Direction> both = List.of(Direction.values());
      blow.links().forEach(link -> both.forEach(link::hold));
      blow.each(Machine::pause);
      blow.lastsAfter(blow.random().nextInt(400, 650));
      blow.each(Machine::resume);
      blow.last();
      blow.links().forEach(TcpProxy::heal);
    }
  };

  /** What a fault can strike. */
  enum Aim {
    ANY,
    MASTERS,
    /** Mostly those that store the records. */
    DISKS,
    LINKS
  }

  private final Aim aim;

  Fault(Aim aim) {
    this.aim = aim;
  }

  Aim aim() {
    return aim;
  }

  boolean endsProcesses() {
    return Set.of(KILL, POWER_LOSS, FADING_POWER, TERMINATE, STALLED_DISK).contains(this);
  }

  boolean isDiskError() {
    return this == FAILING_SYNCS || this == FULL_DISK;
  }

  private static void cutPower(Blow blow) throws IOException {
    // Signals take milliseconds, in which a sync would end. The knob takes microseconds.
    blow.each(victim -> victim.hardware().turn(Hardware.Knob.SYNCS_STALLED, 1));
    blow.each(Machine::pause);
    blow.each(Machine::cutPower);
    blow.each(Machine::resume);
    blow.each(victim -> victim.hardware().turnBack(Hardware.Knob.SYNCS_STALLED, 1));
  }

  private static Hardware.Knob anyStall(Blow blow) {
    return blow.random().nextBoolean() ? Hardware.Knob.WRITES_STALLED : Hardware.Knob.SYNCS_STALLED;
  }

  /** Blocks until it is healed. */
  abstract void strike(Blow blow) throws Exception;
}

package io.registrar.log.sim;

import io.registrar.log.internal.consensus.message.Message;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Aims at the moment when a timer of one process runs out. From the message that shows the timer
 * running, the process hears nothing, so that nothing stops the timer. At the chosen tick of its
 * own clock, all that was kept back arrives together.
 */
final class TimerTrap {
  private final World world;
  private final Host host;
  private final List<Runnable> kept = new ArrayList<>();
  private Optional<Aim> aim = Optional.empty();
  private long ticksLeft;

  TimerTrap(World world, Host host) {
    this.world = world;
    this.host = host;
  }

  /** Replaces an aim whose timer has not been seen yet. */
  void set(Aim next) {
    if (!isCounting()) {
      aim = Optional.of(next);
    }
  }

  void sent(Class<? extends Message> kind) {
    if (aim.isPresent() && !isCounting() && !isHealed()) {
      aim.get()
          .timer()
          .ticksLeft(kind, world.settings().timing(), host.lease())
          .ifPresent(ticks -> ticksLeft = Math.max(1, ticks + aim.get().offset()));
    }
  }

  void arrive(Runnable arrival) {
    if (isCounting()) {
      kept.add(arrival);
    } else {
      arrival.run();
    }
  }

  void ticked() {
    if (isCounting() && (--ticksLeft == 0 || isHealed())) {
      strike(isHealed() ? Aim.Strike.NOTHING : aim.orElseThrow().strike());
    }
  }

  /** What was kept back for a process is lost with it. */
  void clear() {
    aim = Optional.empty();
    ticksLeft = 0;
    kept.clear();
  }

  private void strike(Aim.Strike strike) {
    world.tally("aimed at a timer");
    List<Runnable> arrivals = List.copyOf(kept);
    clear();
    long lasts =
        1 + Math.floorMod(RandomStream.mix(world.seed(), host.index(), world.now(), 9), 500);
    if (strike == Aim.Strike.PAUSE) {
      host.pause();
      world.after(lasts, host::resume);
    }
    arrivals.forEach(Runnable::run);
    if (strike == Aim.Strike.CRASH) {
      host.crash(0);
      world.after(lasts, host::start);
    }
  }

  private boolean isCounting() {
    return ticksLeft > 0;
  }

  private boolean isHealed() {
    return world.now() >= world.settings().safetyMillis();
  }
}

package io.registrar.simulation.world;

import static io.registrar.simulation.Run.MS;
import static io.registrar.simulation.Run.SECOND;

import io.registrar.simulation.Run;
import java.util.ArrayList;
import java.util.List;

/** The way from one place to another. The way back is another link. */
public final class Link {
  public enum State {
    SOUND,
    SLOW,
    /** Loses some messages, delays some by up to a minute, and resets some connections. */
    LOSSY,
    /** Holds some messages back, until a few later ones have passed. */
    REORDERING,
    SILENT,
    /** As {@link #SILENT}, but a new connection fails at once. */
    REFUSING
  }

  public State state = State.SOUND;

  private final Run run;

  private final String name;
  private final List<Held> held = new ArrayList<>();
  private long sent;

  private record Held(long behind, Runnable arrival) {}

  Link(Run run, String name) {
    this.run = run;
    this.name = name;
  }

  @Override
  public String toString() {
    return name;
  }

  boolean isCut() {
    return state == State.SILENT || state == State.REFUSING;
  }

  /** Delivers a message once, later or never. Messages can overtake each other. */
  void carry(Runnable arrival) {
    long delay = delay();
    sent++;
    for (Held late : held.stream().filter(it -> it.behind <= sent).toList()) {
      run.after(delay + delay(), () -> release(late));
    }
    if (state == State.REORDERING && run.oneIn(4)) {
      Held late = new Held(sent + 1 + run.below(3), arrival);
      held.add(late);
      run.after(20 * SECOND, () -> release(late));
    } else {
      carry(delay, arrival);
    }
  }

  /** For a handshake, which nothing can overtake. */
  void open(Runnable arrival) {
    carry(delay(), arrival);
  }

  private void carry(long delay, Runnable arrival) {
    if (!isCut() && !losesOne()) {
      run.after(delay, arrival);
    }
  }

  private void release(Held late) {
    if (held.remove(late)) {
      late.arrival.run();
    }
  }

  boolean losesOne() {
    return state == State.LOSSY && run.oneIn(10);
  }

  long delay() {
    long most =
        switch (state) {
          case SLOW -> SECOND;
          case LOSSY -> run.oneIn(10) ? 60 * SECOND : SECOND;
          default -> 3 * MS;
        };
    return run.between(most / 30, most);
  }
}

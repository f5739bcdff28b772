package io.registrar.simulation.world;

import static io.registrar.simulation.Run.MS;
import static io.registrar.simulation.Run.SECOND;

import io.registrar.simulation.Run;

/** The way from one place to another. The way back is another link. */
public final class Link {
  public enum State {
    SOUND,
    SLOW,
    /** Loses some messages, and delays some by up to a minute. */
    LOSSY,
    SILENT,
    /** As {@link #SILENT}, but a new connection fails at once. */
    REFUSING
  }

  public State state = State.SOUND;

  private final Run run;

  private final String name;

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
    if (!isCut() && !(state == State.LOSSY && run.oneIn(10))) {
      run.after(delay(), arrival);
    }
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

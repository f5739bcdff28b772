package io.registrar.log.sim;

/**
 * What a {@link TimerTrap} waits for, and what it does then.
 *
 * @param offset how many ticks after the timer has run out it strikes; before that, if negative
 */
record Aim(Timer timer, int offset, Strike strike) {
  static final int MOST_OFFSET = 2;

  /** What comes with the delivery of the messages that were kept back. */
  enum Strike {
    NOTHING,
    /** The process stands still first, and finds the messages when it goes on. */
    PAUSE,
    /** The process takes the messages, dies, and starts again. */
    CRASH
  }

  /** Reads the argument of {@link Verb#AIM}, whose decimal digits are timer, offset and strike. */
  static Aim of(long argument) {
    int digits = (int) argument;
    return new Aim(
        Timer.values()[digits / 100], digits / 10 % 10 - MOST_OFFSET, Strike.values()[digits % 10]);
  }

  long argument() {
    return timer.ordinal() * 100L + (offset + MOST_OFFSET) * 10L + strike.ordinal();
  }
}

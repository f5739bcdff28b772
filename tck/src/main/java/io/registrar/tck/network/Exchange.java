package io.registrar.tck.network;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;

/**
 * Where in a call a fault is injected. An exchange is what a client sends on one connection until
 * the engine answers, with that answer; or what the engine sends unasked. A long stream counts as
 * several.
 *
 * @param number counted from 1, over all connections, since the call began
 * @param of how many the call made without a fault
 * @param later for a fault with a second part: at which of the following exchanges; else 0
 */
record Exchange(int number, int of, int later) {
  /** Is never reached, so that the exchanges are only counted. */
  static final Exchange NONE = new Exchange(0, 0, 0);

  /** While a feed waits, when there may be no exchange to disturb. */
  static final Exchange BETWEEN = new Exchange(-1, 0, 0);

  /** Once the call has sent 64 KiB, whichever exchange that is in. */
  static final Exchange MID_REQUEST = new Exchange(-2, 0, 0);

  /** Before the first exchange, while the client connects. */
  static final Exchange CONNECT = new Exchange(-3, 0, 0);

  /** How many exchanges follow this one. */
  int fromTheEnd() {
    return of - number;
  }

  /**
   * Returns 1 to {@code count} or, if those are too many, the first, the last two and a random
   * sample.
   */
  static List<Integer> sample(int count, int most, Random random) {
    List<Integer> all = new ArrayList<>(IntStream.rangeClosed(1, count).boxed().toList());
    while (all.size() > most) {
      all.remove(1 + random.nextInt(all.size() - 3));
    }
    return all;
  }

  @Override
  public String toString() {
    if (equals(MID_REQUEST)) {
      return "the one that is under way after 64 KiB";
    } else if (equals(CONNECT)) {
      return "none; the client connects";
    } else if (equals(BETWEEN)) {
      return "none; the connections are idle";
    }
    return number == 0
        ? "none"
        : number + " of " + of + (later == 0 ? "" : ", and number " + later + " after it");
  }
}

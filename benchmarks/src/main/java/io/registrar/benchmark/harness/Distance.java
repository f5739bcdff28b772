package io.registrar.benchmark.harness;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Puts {@code --round_trip_millis} between members. Each is known by the port of a {@link Relay},
 * so every connection between two of them passes exactly one.
 */
public final class Distance {
  private Distance() {}

  /** For the ports at which members listen, those by which they must know each other. */
  public static List<Integer> knownPorts(Trial trial, List<Integer> ports) throws IOException {
    long nanos = Math.round(trial.options().roundTripMillis * 1e6);
    if (nanos == 0) {
      return ports;
    }
    List<String> arguments = new ArrayList<>(List.of(Long.toString(nanos)));
    ports.forEach(port -> arguments.add(port.toString()));
    // A process of its own, so that a collection in the leader's does not stop the network.
    Subprocess relays = Subprocess.java(Distance.class, arguments);
    List<Integer> known = new ArrayList<>();
    while (known.size() < ports.size()) {
      known.add(Integer.valueOf(relays.readLine()));
    }
    return known;
  }

  /** Takes the round trip in nanoseconds and the members' ports, and prints each relay's port. */
  public static void main(String[] arguments) throws IOException {
    Duration roundTrip = Duration.ofNanos(Long.parseLong(arguments[0]));
    for (int i = 1; i < arguments.length; i++) {
      System.out.println(Relay.to(Integer.parseInt(arguments[i]), roundTrip).port());
    }
    Subprocess.exitWithParent();
  }
}

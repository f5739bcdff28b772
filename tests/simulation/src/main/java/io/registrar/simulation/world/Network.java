package io.registrar.simulation.world;

import io.registrar.simulation.Run;
import java.util.HashMap;
import java.util.Map;

/** A link from each place to each other. Places have names. */
public final class Network {
  private final Run run;
  private final Map<String, Map<String, Link>> links = new HashMap<>();

  Network(Run run) {
    this.run = run;
  }

  public Link link(String from, String to) {
    return links
        .computeIfAbsent(from, any -> new HashMap<>())
        .computeIfAbsent(to, any -> new Link(run, from + ">" + to));
  }
}

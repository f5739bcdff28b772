package io.registrar.jdbc.internal.connection;

import io.registrar.jdbc.internal.DatabaseAddress;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** What the last login at each host found unsafe. Logs each finding when it is new. Thread-safe. */
public final class ServerWarnings {
  private static final Logger LOG = LoggerFactory.getLogger(ServerWarnings.class);

  private final Map<String, List<String>> byHost = new TreeMap<>();

  public void found(DatabaseAddress host, List<String> findings) {
    List<String> now = findings.stream().map(it -> "the server " + host + ": " + it).toList();
    List<String> before;
    synchronized (this) {
      before = byHost.put(host.shown(), now);
    }
    now.stream()
        .filter(it -> before == null || !before.contains(it))
        .forEach(it -> LOG.warn("Check {}", it));
  }

  public synchronized List<String> all() {
    return byHost.values().stream().flatMap(List::stream).toList();
  }
}

package io.registrar.campaign.cluster;

import io.registrar.fixture.net.FreePorts;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/** The masters' own replicated log. Each registry has ports of its own. */
final class LogSite extends Site {
  private final List<Master> masters;
  private final Map<String, String> addresses = new ConcurrentHashMap<>();

  LogSite(List<Master> masters) {
    this.masters = masters;
  }

  @Override
  public List<String> settings(Master master, String registry, List<Master> members) {
    String all =
        members.stream()
            .flatMap(it -> member(it, registry).stream())
            .collect(Collectors.joining(","));
    return List.of(
        "registry=replicated_log", "log_replica_id=" + master.id(), "log_members=" + all);
  }

  @Override
  public Optional<String> member(Master master, String registry) {
    return Optional.of(
        addresses.computeIfAbsent(master + "/" + registry, it -> newAddress(master)));
  }

  private String newAddress(Master master) {
    int port = FreePorts.next();
    link(masters, master.machine(), port);
    return master.id() + "@127.0.0.1:" + port;
  }
}

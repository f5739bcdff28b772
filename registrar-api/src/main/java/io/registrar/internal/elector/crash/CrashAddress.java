package io.registrar.internal.elector.crash;

import java.net.InetSocketAddress;
import java.util.Optional;

/** The option's value: where the port listens, and where standbys reach it. Immutable. */
public final class CrashAddress {
  private final HostAndPort listen;
  private final Optional<HostAndPort> advertised;

  private CrashAddress(HostAndPort listen, Optional<HostAndPort> advertised) {
    this.listen = listen;
    this.advertised = advertised;
  }

  /**
   * Reads {@code HOST:PORT}, or two of them with a comma between. Looks up no name.
   *
   * @throws IllegalArgumentException with what to write instead
   */
  public static CrashAddress parse(String text) {
    String[] parts = text.split(",", 2);
    HostAndPort listen = HostAndPort.parse(parts[0].strip());
    Optional<HostAndPort> advertised =
        parts.length == 1 ? Optional.empty() : Optional.of(HostAndPort.parse(parts[1].strip()));
    if (advertised.orElse(listen).isWildcard()) {
      throw new IllegalArgumentException(
          "standbys cannot connect to the wildcard in '"
              + text
              + "'; give this machine's own address, or add it after a comma, as in "
              + listen
              + ",10.0.0.1:"
              + listen.port());
    }
    return new CrashAddress(listen, advertised);
  }

  HostAndPort listen() {
    return listen;
  }

  /** Standbys get the bound IP address by default, because a host name may have others too. */
  HostAndPort advertised(InetSocketAddress bound) {
    return advertised
        .map(told -> told.port() == 0 ? new HostAndPort(told.host(), bound.getPort()) : told)
        .orElseGet(() -> HostAndPort.of(bound));
  }

  /** The text that {@link #parse} reads. */
  @Override
  public String toString() {
    return listen + advertised.map(told -> "," + told).orElse("");
  }
}

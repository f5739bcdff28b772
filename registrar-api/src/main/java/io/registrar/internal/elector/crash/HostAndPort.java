package io.registrar.internal.elector.crash;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * An address that has not been looked up.
 *
 * @param host a name or an IP address, without brackets
 */
record HostAndPort(String host, int port) {
  private static final Pattern FORM =
      Pattern.compile("(?:([\\w.-]+)|\\[([0-9A-Fa-f.]*:[0-9A-Fa-f:.]*(?:%[\\w.-]+)?)]):(\\d{1,5})");
  private static final Pattern WILDCARD = Pattern.compile("[0.:]+");
  private static final int LAST_PORT = 65_535;

  /**
   * @throws IllegalArgumentException if it is not {@code HOST:PORT}
   */
  static HostAndPort parse(String text) {
    Matcher parts = FORM.matcher(text);
    if (!parts.matches() || Integer.parseInt(parts.group(3)) > LAST_PORT) {
      throw new IllegalArgumentException(
          "expected HOST:PORT with a port from 0 to 65535, such as 10.0.0.1:5052 or"
              + " [fd00::1]:5052; got '"
              + text
              + "'");
    }
    String host = parts.group(1) != null ? parts.group(1) : parts.group(2);
    return new HostAndPort(host, Integer.parseInt(parts.group(3)));
  }

  static HostAndPort of(InetSocketAddress address) {
    return new HostAndPort(address.getAddress().getHostAddress(), address.getPort());
  }

  boolean isWildcard() {
    return WILDCARD.matcher(host).matches();
  }

  /** Blocks if the host is a name. */
  InetSocketAddress lookUp() throws UnknownHostException {
    return new InetSocketAddress(InetAddress.getByName(host), port);
  }

  @Override
  public String toString() {
    return (host.contains(":") ? "[" + host + "]" : host) + ":" + port;
  }
}

package io.registrar.record;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Collections;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * [For embedders] Identifies a machine by host name, IP address, or both.
 *
 * @param hostname in lower case, because host names are case-insensitive
 * @param ip an IPv4 or IPv6 address as text
 */
public record MachineId(Optional<String> hostname, Optional<String> ip) {
  private static final Pattern IPV4 = Pattern.compile("[0-9]+([.][0-9]+){3}");

  /**
   * @throws IllegalArgumentException if neither is given, or one is empty or too long
   */
  public MachineId {
    hostname =
        (hostname == null ? Optional.<String>empty() : hostname)
            .map(name -> name.toLowerCase(Locale.ROOT));
    ip = ip == null ? Optional.empty() : ip;
    if (hostname.isEmpty() && ip.isEmpty()) {
      throw new IllegalArgumentException("a machine must have a hostname, an ip, or both");
    }
    requireLength("hostname", hostname, 255);
    requireLength("ip", ip, 64);
    if (ip.isPresent() && !ip.get().matches("[0-9A-Fa-f:.]+")) {
      throw new IllegalArgumentException("'" + ip.get() + "' is not an IP address");
    }
  }

  /** A machine known by its host name. */
  public static MachineId named(String hostname) {
    return new MachineId(Optional.of(hostname), Optional.empty());
  }

  /** The id of this machine's record: {@code host}, {@code @ip} or {@code host@ip}. */
  public String text() {
    return hostname.orElse("") + ip.map(address -> "@" + address).orElse("");
  }

  /**
   * The host name and address that agents on this machine may report, normalized by {@link
   * #nameOf}.
   */
  public Set<String> names() {
    return Stream.concat(hostname.stream(), ip.stream())
        .map(MachineId::nameOf)
        .collect(Collectors.toUnmodifiableSet());
  }

  /**
   * Whether both may mean the same machine: they have a name in common, and no host name or address
   * that differs.
   */
  public boolean agreesWith(MachineId other) {
    return !Collections.disjoint(names(), other.names())
        && agree(addresses(), other.addresses())
        && agree(hostnames(), other.hostnames());
  }

  private static boolean agree(Set<String> some, Set<String> others) {
    return some.isEmpty() || others.isEmpty() || !Collections.disjoint(some, others);
  }

  private Set<String> addresses() {
    return names().stream().filter(MachineId::isAddress).collect(Collectors.toSet());
  }

  /** Excludes addresses, which some clients put in the host name field. */
  private Set<String> hostnames() {
    return names().stream().filter(name -> !isAddress(name)).collect(Collectors.toSet());
  }

  /** Normalizes a host name to lower case, or an address to its canonical form. */
  public static String nameOf(String host) {
    String name = host.toLowerCase(Locale.ROOT);
    if (!name.contains(":")) {
      return name;
    }
    try {
      // Without brackets, a text such as "host:5051" would be looked up in DNS, and block the
      // writer.
      return InetAddress.getByName(name.startsWith("[") ? name : "[" + name + "]").getHostAddress();
    } catch (UnknownHostException e) {
      return name;
    }
  }

  /** Whether a text is an address rather than a host name. */
  public static boolean isAddress(String host) {
    boolean startsWithDigit = !host.isEmpty() && Character.isDigit(host.charAt(0));
    return host.contains(":") || (startsWithDigit && IPV4.matcher(host).matches());
  }

  private static void requireLength(String name, Optional<String> text, int max) {
    if (text.isPresent() && (text.get().isEmpty() || text.get().length() > max)) {
      throw new IllegalArgumentException(
          "a machine's "
              + name
              + " must be 1 to "
              + max
              + " characters; got "
              + text.get().length());
    }
  }

  @Override
  public String toString() {
    return text();
  }
}

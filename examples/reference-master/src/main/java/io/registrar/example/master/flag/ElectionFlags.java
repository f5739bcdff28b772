package io.registrar.example.master.flag;

import io.registrar.leader.AfterLostLead;
import io.registrar.spi.StorageOption;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * The flags for leader election.
 *
 * @param hostname the name that clients are redirected to, in place of an address
 * @param advertiseIp the address that clients are redirected to, if not the listening address
 * @param advertisePort the port that clients are redirected to
 * @param copyAge the age at which a standby refreshes its copy of the records
 * @param scheme the scheme of the advertised address
 * @param afterLostLead what the master does after losing leadership
 */
public record ElectionFlags(
    Optional<String> hostname,
    Optional<InetAddress> advertiseIp,
    Optional<Integer> advertisePort,
    Duration copyAge,
    String scheme,
    AfterLostLead afterLostLead) {
  static final StorageOption<String> HOSTNAME =
      StorageOption.of(
          "hostname",
          "NAME",
          "Name that clients are redirected to, in place of an address.",
          ElectionFlags::readName);
  static final StorageOption<InetAddress> ADVERTISE_IP =
      StorageOption.of(
          "advertise_ip",
          "ADDRESS",
          "Address that clients are redirected to when this master leads, if not --ip.",
          MasterFlags::readAddress);
  static final StorageOption<Integer> ADVERTISE_PORT =
      StorageOption.integer(
          "advertise_port",
          "Port that clients are redirected to, if not the listening port.",
          1,
          65_535);
  static final StorageOption<Duration> COPY_AGE =
      StorageOption.duration(
              "standby_copy_age",
              "Age at which a read or a watch refreshes a standby's copy, if following the storage"
                  + " has not.")
          .orElse("5secs");

  static final StorageOption<AfterLostLead> AFTER_LOST_LEAD =
      StorageOption.choice(
              "after_lost_lead",
              "Whether to exit or return to standby after losing, or failing to take,"
                  + " leadership.",
              AfterLostLead.class)
          .orElse("exit");

  static final List<StorageOption<?>> OPTIONS =
      List.of(HOSTNAME, ADVERTISE_IP, ADVERTISE_PORT, COPY_AGE, AFTER_LOST_LEAD);

  static ElectionFlags read(FlagTexts texts) {
    return new ElectionFlags(
        texts.find(HOSTNAME),
        texts.find(ADVERTISE_IP),
        texts.find(ADVERTISE_PORT),
        texts.get(COPY_AGE),
        AccessFlags.scheme(texts),
        texts.get(AFTER_LOST_LEAD));
  }

  private static String readName(String text) {
    if (!text.matches("\\w[\\w-]*(\\.\\w[\\w-]*)*\\.?")) {
      throw new IllegalArgumentException(
          "a host name without scheme or port is needed; got '" + text + "'");
    }
    return text.toLowerCase(Locale.ROOT);
  }

  /**
   * The advertised address.
   *
   * @param ip the address that it listens on
   * @param port the port that it listens on
   */
  public URI advertised(InetAddress ip, int port) {
    InetAddress address = advertiseIp.orElse(ip);
    String host = address.getHostAddress();
    return URI.create(
        scheme
            + "://"
            + hostname.orElse(address instanceof Inet6Address ? "[" + host + "]" : host)
            + ":"
            + advertisePort.orElse(port));
  }

  /** Whether {@link #advertised} is usable by others, that is, not a wildcard address. */
  public boolean canBeFound(InetAddress ip) {
    return hostname.isPresent() || !advertiseIp.orElse(ip).isAnyLocalAddress();
  }
}

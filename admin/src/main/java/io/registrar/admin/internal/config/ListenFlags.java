package io.registrar.admin.internal.config;

import io.registrar.internal.base.net.OwnNameAddress;
import io.registrar.internal.base.option.OptionTexts;
import io.registrar.spi.OptionSpelling;
import io.registrar.spi.StorageOption;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * Where the port listens, and where clients are redirected to.
 *
 * @param port 0 for any that is free
 * @param hostname the name that clients are redirected to, in place of an address
 * @param advertiseIp the address that clients are redirected to, if not the listening address
 * @param advertisePort the port that clients are redirected to
 */
public record ListenFlags(
    InetAddress ip,
    int port,
    Optional<String> hostname,
    Optional<InetAddress> advertiseIp,
    Optional<Integer> advertisePort) {
  static final StorageOption<InetAddress> IP =
      StorageOption.of("ip", "ADDRESS", "Address to listen on.", ListenFlags::readAddress)
          .orElse("127.0.0.1");
  static final StorageOption<Integer> PORT =
      StorageOption.integer("port", "Port to listen on; 0 picks a free one.", 0, 65_535)
          .orElse("5050");
  static final StorageOption<String> HOSTNAME =
      StorageOption.of(
          "hostname",
          "NAME",
          "Name that clients are redirected to, in place of an address.",
          ListenFlags::readName);
  static final StorageOption<InetAddress> ADVERTISE_IP =
      StorageOption.of(
          "advertise_ip",
          "ADDRESS",
          "Address that clients are redirected to when this master leads, if not --ip.",
          ListenFlags::readAddress);
  static final StorageOption<Integer> ADVERTISE_PORT =
      StorageOption.integer(
          "advertise_port",
          "Port that clients are redirected to, if not the listening port.",
          1,
          65_535);

  public static final List<StorageOption<?>> OPTIONS =
      List.of(IP, PORT, HOSTNAME, ADVERTISE_IP, ADVERTISE_PORT);

  public static ListenFlags read(OptionTexts texts) {
    return new ListenFlags(
        texts.get(IP),
        texts.get(PORT),
        texts.find(HOSTNAME),
        texts.find(ADVERTISE_IP),
        texts.find(ADVERTISE_PORT));
  }

  /**
   * Where clients are redirected to.
   *
   * @param listening where the server listens
   */
  public URI advertised(URI listening) {
    String host = hostname.orElse(inUrl(advertiseIp.orElse(ip)));
    return URI.create(
        listening.getScheme() + "://" + host + ":" + advertisePort.orElse(listening.getPort()));
  }

  /** Whether {@link #advertised} is usable by others, that is, not a wildcard address. */
  public boolean canBeFound() {
    return hostname.isPresent() || !advertiseIp.orElse(ip).isAnyLocalAddress();
  }

  /** A warning for an address that was probably taken from {@code hostname -i}. */
  public Optional<String> loopbackWarning(OptionSpelling spelling) {
    String advice =
        " is "
            + OwnNameAddress.EXPLAINED
            + "; if clients run elsewhere, give the address of a network interface";
    if (OwnNameAddress.is(ip)) {
      return Optional.of(spelling.of(IP.name()) + advice);
    }
    return advertiseIp
        .filter(told -> hostname.isEmpty() && OwnNameAddress.is(told))
        .map(told -> spelling.of(ADVERTISE_IP.name()) + advice);
  }

  public static String inUrl(InetAddress address) {
    String host = address.getHostAddress();
    return address instanceof Inet6Address ? "[" + host + "]" : host;
  }

  private static String readName(String text) {
    if (!text.matches("\\w[\\w-]*(\\.\\w[\\w-]*)*\\.?")) {
      throw new IllegalArgumentException(
          "a host name without scheme or port is needed; got '" + text + "'");
    }
    return text.toLowerCase(Locale.ROOT);
  }

  private static InetAddress readAddress(String text) {
    try {
      // Accept only IP literals, so that parsing a flag never queries DNS.
      if (text.matches("[0-9.]+|[0-9a-fA-F:.%]*:[0-9a-zA-Z:.%]*")) {
        return InetAddress.getByName(text);
      }
    } catch (UnknownHostException e) {
      throw new IllegalArgumentException(notAnAddress(text), e);
    }
    throw new IllegalArgumentException(notAnAddress(text));
  }

  private static String notAnAddress(String text) {
    return "an IP address such as 127.0.0.1 is needed; got '" + text + "'";
  }
}

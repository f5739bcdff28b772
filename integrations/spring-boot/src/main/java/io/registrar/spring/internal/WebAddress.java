package io.registrar.spring.internal;

import java.io.IOException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import org.slf4j.LoggerFactory;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.Environment;

/** Where other machines reach this instance's web server. */
public final class WebAddress {
  private WebAddress() {}

  /** Empty if no web server listens. */
  public static String of(Environment settings) throws IOException, URISyntaxException {
    int port = settings.getProperty("local.server.port", Integer.class, 0);
    if (port <= 0) {
      return "";
    }
    InetAddress bound = InetAddress.getByName(settings.getProperty("server.address", "0.0.0.0"));
    String host = (bound.isAnyLocalAddress() ? ofMachine() : bound).getHostAddress();
    String unscoped = host.replaceFirst("%.*", ""); // an interface's name means nothing elsewhere
    return new URI(isTls(settings) ? "https" : "http", null, unscoped, port, null, null, null)
        .toString();
  }

  /**
   * Warns if the server was bound to the machine's name, and so to loopback. Advertising another
   * address would not help, since nothing listens there.
   */
  public static void warnOfOwnName(Environment settings) {
    String given = settings.getProperty("server.address", "");
    try {
      if (settings.getProperty("local.server.port", Integer.class, 0) > 0
          && InetAddress.getByName(given).getHostAddress().equals("127.0.1.1")) {
        LoggerFactory.getLogger(WebAddress.class)
            .warn(
                "server.address={} is 127.0.1.1, the loopback address that Debian and Ubuntu give a"
                    + " machine's own name, which no other machine can reach; if standbys or clients"
                    + " run elsewhere, give the address of a network interface",
                given);
      }
    } catch (UnknownHostException e) {
      LoggerFactory.getLogger(WebAddress.class).debug("server.address has no address", e);
    }
  }

  public static boolean isTls(Environment settings) {
    boolean configured = Binder.get(settings).bind("server.ssl", Map.class).isBound();
    return settings.getProperty("server.ssl.enabled", Boolean.class, configured);
  }

  private static InetAddress ofMachine() throws SocketException {
    List<NetworkInterface> networks = Collections.list(NetworkInterface.getNetworkInterfaces());
    networks.sort(Comparator.comparing(NetworkInterface::getIndex)); // containers' bridges are late
    List<InetAddress> own = new ArrayList<>();
    for (NetworkInterface network : networks) {
      if (network.isUp() && !network.isLoopback()) {
        own.addAll(Collections.list(network.getInetAddresses()));
      }
    }
    return choose(named(), own);
  }

  private static InetAddress named() {
    try {
      return InetAddress.getLocalHost();
    } catch (UnknownHostException e) {
      LoggerFactory.getLogger(WebAddress.class).debug("this machine's name has no address", e);
      return InetAddress.getLoopbackAddress();
    }
  }

  /** Debian and Ubuntu give every machine's name the address 127.0.1.1. */
  public static InetAddress choose(InetAddress named, List<InetAddress> ofInterfaces) {
    if (!named.isLoopbackAddress()) {
      return named;
    }
    return ofInterfaces.stream()
        .filter(address -> !address.isLinkLocalAddress())
        .min(Comparator.comparing(address -> !(address instanceof Inet4Address)))
        .orElse(named);
  }
}

package io.registrar.cli.tck;

import io.registrar.tck.Faults;
import io.registrar.tck.StorageTarget;
import java.net.InetSocketAddress;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The engine's {@code HOST:PORT} in a storage's options, where the kit's proxy takes its place. */
final class EngineAddress implements Faults.Detour {
  private static final Pattern FORM = Pattern.compile("(.+):(\\d{1,5})");

  private final Pattern written;
  private final InetSocketAddress address;

  private EngineAddress(Pattern written, InetSocketAddress address) {
    this.written = written;
    this.address = address;
  }

  /**
   * Finds the address in the options.
   *
   * @throws IllegalArgumentException if the proxy could not be put in between
   */
  static EngineAddress in(Map<String, String> options, String text) {
    Matcher parts = FORM.matcher(text);
    if (!parts.matches() || Integer.parseInt(parts.group(2)) > 65_535) {
      throw new IllegalArgumentException("is no HOST:PORT, such as 127.0.0.1:5432");
    }
    Pattern written = Pattern.compile("(?<![\\w.-])" + Pattern.quote(text) + "(?!\\d)");
    if (options.values().stream().noneMatch(value -> written.matcher(value).find())) {
      throw new IllegalArgumentException(
          "occurs in none of the storage's options, so no connection would pass the proxy; write it the same way in both, with the port");
    }
    InetSocketAddress address =
        new InetSocketAddress(parts.group(1), Integer.parseInt(parts.group(2)));
    if (address.isUnresolved() || !address.getAddress().isLoopbackAddress()) {
      throw new IllegalArgumentException(
          "is no loopback address; run the engine on this machine, or forward a local port to it");
    }
    return new EngineAddress(written, address);
  }

  InetSocketAddress address() {
    return address;
  }

  @Override
  public StorageTarget through(StorageTarget target, InetSocketAddress proxy) {
    String host = proxy.getAddress().getHostAddress();
    String instead = (host.contains(":") ? "[" + host + "]" : host) + ":" + proxy.getPort();
    StorageTarget routed = target;
    for (Map.Entry<String, String> option : target.options().entrySet()) {
      routed = routed.with(option.getKey(), written.matcher(option.getValue()).replaceAll(instead));
    }
    return routed;
  }
}

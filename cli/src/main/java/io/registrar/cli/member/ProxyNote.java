package io.registrar.cli.member;

import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.ProxySelector;
import java.net.URI;
import java.util.List;

/** Names Java's proxy in an error. It is often set for a whole machine, unknown to the operator. */
final class ProxyNote {
  private ProxyNote() {}

  /** What to append to the error of a request for this URL; empty if it is sent directly. */
  static String of(URI url) {
    ProxySelector selector = ProxySelector.getDefault();
    List<Proxy> proxies = selector == null ? List.of() : selector.select(url);
    // Java's HTTP client considers only the first, and ignores SOCKS.
    if (proxies.isEmpty() || proxies.get(0).type() != Proxy.Type.HTTP) {
      return "";
    }
    InetSocketAddress proxy = (InetSocketAddress) proxies.get(0).address();
    return "; the request was routed through the proxy "
        + proxy.getHostString()
        + ":"
        + proxy.getPort()
        + "; to connect directly, add "
        + url.getHost()
        + " to -Dhttp.nonProxyHosts in REGISTRAR_JAVA_OPTS";
  }
}

package io.registrar.internal.tools.login;

import java.net.ConnectException;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.UnknownHostException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The URLs of masters. One may have a path, by which a proxy tells clusters apart, or a host name
 * with {@code _}, as containers have, for which {@link URI} reports no host.
 */
public final class MasterUrls {
  private MasterUrls() {}

  /** Lets {@link #request} name a host with {@code _}. Call before the first HTTP client exists. */
  public static void allowHostHeader() {
    System.getProperties().putIfAbsent("jdk.httpclient.allowRestrictedHeaders", "host");
  }

  /**
   * Reads a URL, and drops its login: no request sends that, and messages would repeat it.
   *
   * @throws IllegalArgumentException if it is malformed; the message does not repeat it
   */
  public static URI withoutLogin(String text) {
    try {
      return new URI(text.replaceFirst("^(\\w+://)[^/]*@", "$1"));
    } catch (URISyntaxException e) {
      throw new IllegalArgumentException(e.getReason(), e);
    }
  }

  /** Whether this is an HTTP or HTTPS URL with a host. */
  public static boolean isValid(URI url) {
    return String.valueOf(url.getScheme()).matches("https?")
        && url.getRawAuthority() != null
        && (url.getHost() != null || url.getRawAuthority().matches("[\\w.-]+(:[0-9]{1,5})?"));
  }

  /** The URL of a route, such as {@code /status}, at a master. */
  public static URI at(URI master, String route) {
    return URI.create(origin(master) + master.getRawPath().replaceFirst("/+$", "") + route);
  }

  /**
   * Restores the path of an address that a master reported. Masters know nothing of their proxy's
   * path, and without it the same host may lead to another cluster.
   *
   * @param from the master that reported it
   */
  public static URI withPath(URI reported, URI from, List<URI> given) {
    return given.stream().anyMatch(master -> at(master, "").equals(at(reported, "")))
            || reported.getRawPath().length() > 1
        ? reported
        : Stream.concat(Stream.of(from), given.stream())
            .filter(master -> origin(master).equalsIgnoreCase(origin(reported)))
            .findFirst()
            .orElse(reported);
  }

  /** The master to which one has redirected a route; empty if the location is something else. */
  public static Optional<URI> redirected(URI from, String route, String location, List<URI> given) {
    String path = URI.create(route).getRawPath();
    try {
      return Optional.of(at(from, route).resolve(location))
          .filter(target -> isValid(target) && target.getRawPath().endsWith(path))
          .map(target -> origin(target) + target.getRawPath())
          .map(url -> URI.create(url.substring(0, url.length() - path.length())))
          .map(master -> withPath(master, from, given));
    } catch (IllegalArgumentException e) {
      return Optional.empty(); // not a URL
    }
  }

  /** Begins a request. */
  public static HttpRequest.Builder request(URI url) throws ConnectException {
    return url.getHost() != null
        ? HttpRequest.newBuilder(url)
        : HttpRequest.newBuilder(dialed(url))
            .version(HttpClient.Version.HTTP_1_1)
            .header("Host", url.getRawAuthority());
  }

  /** The URL that {@link #request} was given. */
  public static URI asked(HttpResponse<?> response) {
    URI url = response.uri();
    String host = response.request().headers().firstValue("Host").orElse(url.getRawAuthority());
    return URI.create(
        url.getScheme() + "://" + host + url.toString().substring(origin(url).length()));
  }

  /** The URL to connect to: with the IP address in place of a host name that Java rejects. */
  public static URI dialed(URI url) throws ConnectException {
    if (url.getHost() != null) {
      return url;
    }
    String name = url.getRawAuthority().replaceFirst(":.*", "");
    if (url.getScheme().equals("https")) {
      throw new ConnectException(
          "Java verifies no certificate for " + name + "; use a name without _, or the IP address");
    }
    try {
      InetAddress address = InetAddress.getByName(name);
      String ip = address.getHostAddress();
      String rest = url.toString().substring("http://".length() + name.length());
      return URI.create("http://" + (address instanceof Inet6Address ? "[" + ip + "]" : ip) + rest);
    } catch (UnknownHostException e) {
      throw new ConnectException("the host " + name + " is not known");
    }
  }

  private static String origin(URI url) {
    return url.getScheme() + "://" + url.getRawAuthority();
  }
}

package io.registrar.admin.internal.http;

import io.registrar.admin.internal.access.AccessRules;
import io.registrar.admin.internal.access.Authorizer;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Locale;
import java.util.Set;
import org.eclipse.jetty.http.HttpFields;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;

/**
 * Protects against cross-site request forgery by rejecting writes from pages of another origin. If
 * {@code --http_hosts} is set, it also protects against DNS rebinding by rejecting all requests to
 * a loopback address under an unknown host name. Only browsers send the origin headers.
 */
public final class CrossOriginFilter extends Handler.Wrapper {
  private static final Set<String> SAFE_METHODS = Set.of("GET", "HEAD", "OPTIONS");
  private static final Set<String> SAME_ORIGIN_SITES = Set.of("same-origin", "none");

  private final Set<String> hosts;
  private final String hostsOption;
  private final Authorizer authorizer;

  public CrossOriginFilter(AccessRules rules, Authorizer authorizer) {
    this.hosts = rules.hosts();
    this.hostsOption = rules.spelling().of("http_hosts");
    this.authorizer = authorizer;
  }

  @Override
  public boolean handle(Request request, Response response, Callback callback) throws Exception {
    if (!hosts.isEmpty() && isLocal(request) && !isAllowedHost(Request.getServerName(request))) {
      authorizer.countRefusedOrigin();
      JettyErrors.write(
          response,
          421,
          "this master does not serve the host name '"
              + Request.getServerName(request)
              + "'; to allow it, add the name to "
              + hostsOption,
          callback);
      return true;
    }
    if (!SAFE_METHODS.contains(request.getMethod()) && isCrossOrigin(request.getHeaders())) {
      authorizer.countRefusedOrigin();
      JettyErrors.write(
          response,
          403,
          "a web page of another origin may not change anything here; to allow it, add its"
              + " host to "
              + hostsOption,
          callback);
      return true;
    }
    return super.handle(request, response, callback);
  }

  private static boolean isLocal(Request request) {
    return request.getConnectionMetaData().getLocalSocketAddress() instanceof InetSocketAddress at
        && isLoopback(at.getAddress());
  }

  private static boolean isLoopback(InetAddress address) {
    return address != null && address.isLoopbackAddress();
  }

  /** IP literals and {@code localhost} cannot be rebound, so they are always allowed. */
  private boolean isAllowedHost(String name) {
    String host = name.toLowerCase(Locale.ROOT);
    return host.matches("[0-9.]+|\\[?[0-9a-f:.]*:[0-9a-f:.]*]?")
        || host.equals("localhost")
        || hosts.contains(host);
  }

  /** Current browsers send Sec-Fetch-Site; older ones send only Origin. */
  private boolean isCrossOrigin(HttpFields headers) {
    String origin = headers.get(HttpHeader.ORIGIN);
    String site = headers.get("Sec-Fetch-Site");
    boolean own =
        site != null
            ? SAME_ORIGIN_SITES.contains(site)
            : origin == null || authority(origin).equalsIgnoreCase(headers.get(HttpHeader.HOST));
    return !own && (origin == null || !hosts.contains(host(origin)));
  }

  private static String authority(String origin) {
    return origin.substring(origin.indexOf("://") < 0 ? 0 : origin.indexOf("://") + 3);
  }

  private static String host(String origin) {
    return authority(origin).replaceFirst(":[0-9]+$", "").toLowerCase(Locale.ROOT);
  }
}

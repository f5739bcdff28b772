package io.registrar.admin.internal.http;

import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;

/**
 * Rejects method overrides, so that a DELETE cannot pass a cache or firewall disguised as a GET.
 */
final class MethodOverrideFilter extends Handler.Wrapper {
  private static final String OVERRIDE = "X-HTTP-Method-Override";

  @Override
  public boolean handle(Request request, Response response, Callback callback) throws Exception {
    String other = request.getHeaders().get(OVERRIDE);
    if (other == null || other.equals(request.getMethod())) {
      return super.handle(request, response, callback);
    }
    JettyErrors.write(
        response,
        400,
        "the header " + OVERRIDE + " is not supported; send " + other + " as the request's method",
        callback);
    return true;
  }
}

package io.registrar.example.master.http;

import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;

/**
 * Refuses requests that want to be taken for another method than they have: what lets a GET pass,
 * such as a cache or a firewall, must not let a DELETE pass with it.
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
        "the header " + OVERRIDE + " is not heeded; send " + other + " as the request's method",
        callback);
    return true;
  }
}

package io.registrar.admin.internal.http;

import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import io.javalin.http.HttpResponseException;
import io.registrar.BusyException;
import io.registrar.Outcome;
import io.registrar.OutcomeUnknownException;
import io.registrar.Refusal;
import io.registrar.RegistrarEndedException;
import io.registrar.RegistrarException;
import io.registrar.UnreachableException;
import java.util.concurrent.CompletionException;
import org.eclipse.jetty.ee10.servlet.ServletContextRequest;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Maps every failure to an HTTP status and an error message. */
public final class ErrorMapper {
  private static final Logger LOG = LoggerFactory.getLogger(ErrorMapper.class);
  static final String RETRY_AFTER_SECONDS = "1";

  private ErrorMapper() {}

  public static void install(RoutesConfig routes) {
    routes.exception(Exception.class, ErrorMapper::answer);
    // Javalin's built-in mapper for this type would take precedence over the one above.
    routes.exception(HttpResponseException.class, ErrorMapper::answer);
  }

  /** The HTTP status for a refusal. */
  public static int status(Refusal.Cause cause) {
    return switch (cause) {
      case UNKNOWN -> 404;
      case CONFLICT -> 409;
      case FORBIDDEN -> 403;
      case INVALID -> 400;
      case LIMIT -> 413;
    };
  }

  /** The error for a refusal, whose reason may quote a record. */
  public static RequestException refusal(Outcome.Refused<?> refused) {
    return new RequestException(status(refused.cause()), refused.reason());
  }

  /** Sends the error response for a failure. */
  public static void answer(Throwable problem, Context ctx) {
    RequestException answer = explain(problem, ctx.method() + " " + ctx.path());
    answer.headers().forEach(ctx::header);
    if (answer.status() == 401 && Browsers.isConsole(ctx)) {
      ctx.header("WWW-Authenticate", Browsers.QUIET_CHALLENGE);
    }
    String message = PrivateKinds.of(ctx).message(ctx, answer);
    if (Reconnect.suits(
        ServletContextRequest.getServletContextRequest(ctx.req()), answer.status())) {
      Reconnect.send(
          ctx, message, answer.headers().getOrDefault("Retry-After", RETRY_AFTER_SECONDS));
    } else if (Browsers.opensPage(ctx)) {
      Browsers.sendError(ctx, answer.status(), message);
    } else {
      JsonResponses.error(ctx, answer.status(), message);
    }
  }

  /** What the caller may know of a failure that comes after the status was sent. */
  public static String reason(Throwable problem, Context ctx) {
    return PrivateKinds.of(ctx).message(ctx, explain(problem, ctx.method() + " " + ctx.path()));
  }

  /**
   * The status, headers and message for a failure.
   *
   * @param request its method and path
   */
  public static RequestException explain(Throwable problem, String request) {
    RequestException answer = classify(problem, request);
    return answer.status() == 503 ? answer.with("Retry-After", RETRY_AFTER_SECONDS) : answer;
  }

  private static RequestException classify(Throwable problem, String request) {
    if (problem instanceof CompletionException wrapper && wrapper.getCause() != null) {
      return classify(wrapper.getCause(), request);
    }
    if (problem instanceof RequestException known) {
      return known;
    }
    if (problem instanceof RegistrarException failure) {
      return new RequestException(status(failure), advice(failure));
    }
    if (problem instanceof HttpResponseException http) {
      RequestException answer = describe(http, request);
      return http.getStatus() == 405 ? answer.with("Allow", allowedMethods(http)) : answer;
    }
    LOG.error("internal error while handling {}", request, problem);
    return new RequestException(500, "internal error in the master: " + problem + "; see its log");
  }

  private static int status(RegistrarException failure) {
    return failure instanceof OutcomeUnknownException ? 500 : 503;
  }

  private static String advice(RegistrarException failure) {
    String what = String.valueOf(failure.getMessage());
    if (failure instanceof BusyException) {
      return what + "; nothing was changed: try again later, and less often";
    }
    if (failure instanceof UnreachableException) {
      return what + "; try again later";
    }
    if (failure instanceof RegistrarEndedException) {
      return what + "; nothing was changed: ask the current leader";
    }
    return what + "; the master is stopping: check the outcome once there is a new leader";
  }

  private static String allowedMethods(HttpResponseException http) {
    return String.join(", ", http.getDetails().values());
  }

  private static RequestException describe(HttpResponseException http, String request) {
    return switch (http.getStatus()) {
      case 404 ->
          RequestException.plain(
              404, "no route for " + request + "; /openapi.json lists the routes");
      case 405 ->
          RequestException.plain(
              405, request + " is not allowed; allowed methods: " + allowedMethods(http));
      default ->
          new RequestException(http.getStatus(), request + " was refused: " + http.getMessage());
    };
  }
}

package io.registrar.example.master.http;

import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import io.javalin.http.HttpResponseException;
import io.registrar.BusyException;
import io.registrar.OutcomeUnknownException;
import io.registrar.Refusal;
import io.registrar.RegistrarEndedException;
import io.registrar.RegistrarException;
import io.registrar.UnreachableException;
import java.util.concurrent.CompletionException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The one place where what went wrong becomes a status and a sentence. */
final class ErrorMapper {
  private static final Logger LOG = LoggerFactory.getLogger(ErrorMapper.class);
  private static final String RETRY_AFTER_SECONDS = "1";

  private ErrorMapper() {}

  static void install(RoutesConfig routes) {
    routes.exception(Exception.class, ErrorMapper::answer);
    // Javalin has a mapper of its own for these, which is nearer to them than the one above.
    routes.exception(HttpResponseException.class, ErrorMapper::answer);
  }

  /** The status of an answer to what the registrar refused. */
  static int status(Refusal.Cause cause) {
    return switch (cause) {
      case UNKNOWN -> 404;
      case CONFLICT -> 409;
      case FORBIDDEN -> 403;
      case INVALID -> 400;
      case LIMIT -> 413;
    };
  }

  /** Answers a request that failed with this. */
  static void answer(Throwable problem, Context ctx) {
    RequestException answer = explain(problem, ctx.method() + " " + ctx.path());
    answer.headers().forEach(ctx::header);
    JsonResponses.error(ctx, answer.status(), String.valueOf(answer.getMessage()));
  }

  /**
   * The status, headers and sentence for a failure.
   *
   * @param request its method and path
   */
  static RequestException explain(Throwable problem, String request) {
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
      RequestException answer = new RequestException(http.getStatus(), describe(http, request));
      return http.getStatus() == 405 ? answer.with("Allow", possible(http)) : answer;
    }
    LOG.error("a fault while answering {}", request, problem);
    return new RequestException(500, "a fault in the master: " + problem + "; its log says more");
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
      return what + "; nothing was changed: ask the master that leads now";
    }
    return what + "; the master stops: once one leads again, read what holds";
  }

  private static String possible(HttpResponseException http) {
    return String.join(", ", http.getDetails().values());
  }

  private static String describe(HttpResponseException http, String request) {
    return switch (http.getStatus()) {
      case 404 ->
          "there is nothing at "
              + request
              + "; /openapi.json describes what there is, such as /agents and /agent?id=";
      case 405 -> request + " is not possible; possible here: " + possible(http);
      default -> request + " was refused: " + http.getMessage();
    };
  }
}

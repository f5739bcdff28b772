package io.registrar.server.master.http;

import io.registrar.Principal;
import io.registrar.Registrar;
import io.registrar.admin.internal.access.AccessRules;
import io.registrar.admin.internal.access.Permission;
import io.registrar.admin.internal.http.AccessFilter;
import io.registrar.admin.internal.http.Caller;
import io.registrar.admin.internal.http.ChangeResponse;
import io.registrar.admin.internal.http.ErrorMapper;
import io.registrar.admin.internal.http.HttpThreads;
import io.registrar.admin.internal.http.JettyErrors;
import io.registrar.admin.internal.http.JsonResponses;
import io.registrar.admin.internal.http.RequestBody;
import io.registrar.admin.internal.http.RequestException;
import io.registrar.admin.internal.state.ServedRegistry;
import jakarta.inject.Inject;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.regex.Pattern;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.io.Content;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;
import org.eclipse.jetty.util.Promise;

/**
 * Answers the usual {@code PUT /agents/ID} at the leader without the router and the servlet layer.
 * After a failover every agent sends one, to a JVM that has compiled none of that code yet. Without
 * this class, they take 1.6 to 1.9 times as long to come back.
 *
 * <p>Access, parsing and answers are the route's own code. This handler is called on the thread
 * that watches the connections, or on the one that has just answered, so whatever may block goes to
 * the thread pool.
 */
final class RegistrationShortcut extends Handler.Wrapper {
  private static final String PREFIX = "/agents/";

  /** Ids that need neither decoding nor validation. */
  private static final Pattern PLAIN_PATH = Pattern.compile(PREFIX + "\\w[\\w.-]{0,127}");

  /** The router would not compress the answer to such a body either. */
  private static final int MAX_BODY_BYTES = 1024;

  private final ServedRegistry served;
  private final AccessFilter access;
  private final AgentResource agents;
  private final HttpThreads pool;
  private final Executor logins;

  @Inject
  RegistrationShortcut(
      ServedRegistry served,
      AccessFilter access,
      AccessRules rules,
      AgentResource agents,
      HttpThreads threads) {
    super(false);
    this.served = served;
    this.access = access;
    this.agents = agents;
    this.pool = threads;
    // A login may hash a password.
    this.logins = rules.credentials().isPresent() ? pool : Runnable::run;
  }

  @Override
  public InvocationType getInvocationType() {
    return InvocationType.NON_BLOCKING;
  }

  @Override
  public boolean handle(Request request, Response response, Callback callback) {
    Optional<Registrar> registrar = served.registrar();
    if (registrar.isPresent() && isUsualRegistration(request)) {
      register(registrar.get(), request)
          .thenAccept(
              answer ->
                  pool.answerAndResume(
                      () ->
                          JsonResponses.send(
                              response, answer.status(), answer.content(), callback)))
          .exceptionally(
              failure -> {
                fail(failure, request, response, callback);
                return null;
              });
    } else {
      pool.execute(() -> route(request, response, callback));
    }
    return true;
  }

  private static boolean isUsualRegistration(Request request) {
    return request.getMethod().equals("PUT")
        && request.getLength() > 0
        && request.getLength() <= MAX_BODY_BYTES
        && !request.getHeaders().contains(HttpHeader.CONTENT_ENCODING)
        && PLAIN_PATH.matcher(String.valueOf(request.getHttpURI().getPathQuery())).matches();
  }

  private CompletableFuture<ChangeResponse> register(Registrar registrar, Request request) {
    String id = request.getHttpURI().getPath().substring(PREFIX.length());
    return CompletableFuture.supplyAsync(() -> admit(request, id), logins)
        .thenCompose(
            principal ->
                body(request)
                    .thenCompose(
                        bytes -> agents.register(registrar, id, AgentBody.read(bytes), principal)))
        .thenApply(outcome -> ChangeResponse.to(outcome, AgentResource::registered));
  }

  private Principal admit(Request request, String id) {
    return Caller.of(
        access.admit(request, Permission.REGISTER, () -> id).orElse(null),
        request.getHeaders().get(Caller.HEADER));
  }

  private static CompletableFuture<byte[]> body(Request request) {
    CompletableFuture<byte[]> body = new CompletableFuture<>();
    Content.Source.asByteArrayAsync(
        request,
        MAX_BODY_BYTES,
        Promise.Invocable.from(
            InvocationType.NON_BLOCKING,
            body::complete,
            failure -> body.completeExceptionally(RequestBody.incomplete())));
    return body;
  }

  private static void fail(
      Throwable failure, Request request, Response response, Callback callback) {
    RequestException answer = ErrorMapper.explain(failure, "PUT " + request.getHttpURI().getPath());
    answer.headers().forEach(response.getHeaders()::put);
    // A refused login leaves the body unread.
    if (!request.consumeAvailable()) {
      response.getHeaders().put(HttpHeader.CONNECTION, "close");
    }
    JettyErrors.write(response, answer.status(), String.valueOf(answer.getMessage()), callback);
  }

  private void route(Request request, Response response, Callback callback) {
    try {
      if (!super.handle(request, response, callback)) {
        Response.writeError(request, response, callback, 404);
      }
    } catch (Exception | Error e) {
      callback.failed(e);
    }
  }
}

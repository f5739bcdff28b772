package io.registrar.admin.internal.http;

import io.javalin.http.Context;
import io.registrar.Operation;
import io.registrar.Outcome;
import io.registrar.Principal;
import io.registrar.Registrar;
import io.registrar.admin.internal.state.ServedRegistry;
import io.registrar.record.Registry;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import org.eclipse.jetty.util.thread.QueuedThreadPool;
import org.jspecify.annotations.Nullable;

/**
 * Submits a request's operation to the registrar and responds asynchronously. An HTTP server thread
 * writes the response, because the thread that delivers outcomes must not block.
 */
public final class Changes {
  private final ServedRegistry served;
  private final Executor responseExecutor;

  public Changes(ServedRegistry served, QueuedThreadPool threads) {
    this.served = served;
    this.responseExecutor = threads;
  }

  /**
   * Performs an operation for a request.
   *
   * @param answer maps the operation's result to a response
   */
  public <R> void perform(Context ctx, Operation<R> operation, Function<R, ChangeResponse> answer) {
    perform(ctx, operation, outcome -> {}, answer);
  }

  /**
   * Performs an operation for a request.
   *
   * @param onOutcome receives the outcome before the response is sent; it must not block
   * @param answer maps the operation's result to a response
   */
  public <R> void perform(
      Context ctx,
      Operation<R> operation,
      Consumer<Outcome<R>> onOutcome,
      Function<R, ChangeResponse> answer) {
    performWith(
        ctx,
        (registrar, principal) ->
            registrar
                .apply(operation, principal)
                .whenComplete(
                    (outcome, failure) -> {
                      if (failure == null) {
                        onOutcome.accept(outcome);
                      }
                    }),
        answer);
  }

  /**
   * Performs an operation that the given function submits.
   *
   * @param answer maps the operation's result to a response
   */
  public <R> void performWith(
      Context ctx,
      BiFunction<Registrar, Principal, CompletableFuture<Outcome<R>>> submit,
      Function<R, ChangeResponse> answer) {
    Registrar registrar = registrar(served);
    Principal principal = Caller.of(ctx);
    ctx.future(
        () ->
            submit
                .apply(registrar, principal)
                .handleAsync(
                    (outcome, failure) -> {
                      answer(ctx, outcome, failure, answer);
                      return outcome;
                    },
                    responseExecutor));
  }

  /** Returns the current registry, or throws {@link NotLeadingException}. */
  public Registry now() {
    return registrar(served).registry();
  }

  /** Returns the registrar, or throws {@link NotLeadingException}. */
  public static Registrar registrar(ServedRegistry served) {
    return served.registrar().orElseThrow(NotLeadingException::new);
  }

  private static <R> void answer(
      Context ctx,
      @Nullable Outcome<R> outcome,
      @Nullable Throwable failure,
      Function<R, ChangeResponse> answer) {
    if (failure != null) {
      ErrorMapper.answer(failure, ctx);
    } else if (outcome instanceof Outcome.Refused<R> refused) {
      ErrorMapper.answer(ErrorMapper.refusal(refused), ctx);
    } else if (outcome != null) {
      ChangeResponse response = ChangeResponse.to(outcome, answer);
      JsonResponses.send(ctx, response.status(), response.content());
    }
  }
}

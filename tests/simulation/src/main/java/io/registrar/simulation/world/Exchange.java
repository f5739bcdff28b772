package io.registrar.simulation.world;

import io.registrar.simulation.Run;
import io.registrar.simulation.kernel.VirtualProcess;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.ConnectException;
import java.net.http.HttpClient;
import java.net.http.HttpHeaders;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Flow;

/** One request over HTTP: it connects, sends its body, and gets an answer, a reset or nothing. */
final class Exchange<T> {
  private static final long CONNECT_WITHIN = 2 * Run.SECOND;

  private record Head(int statusCode, HttpHeaders headers, HttpClient.Version version)
      implements HttpResponse.ResponseInfo {}

  private static final Head OK =
      new Head(200, HttpHeaders.of(Map.of(), (name, value) -> true), HttpClient.Version.HTTP_1_1);

  private final Run run;
  private final VirtualProcess client;
  private final Host to;
  private final Link there;
  private final Link back;
  private final HttpRequest request;
  private final HttpResponse.BodyHandler<T> handler;

  /** The sender takes the answer from its handler, and only a failure from here. */
  private final CompletableFuture<HttpResponse<T>> sent = new CompletableFuture<>();

  private boolean connected;

  Exchange(World world, HttpRequest request, HttpResponse.BodyHandler<T> handler) {
    Host from = world.here();
    this.run = world.run;
    this.client = from.process;
    this.to = Objects.requireNonNull(world.hosts.get(request.uri().getHost()));
    this.there = world.calls.link(from.name, to.name);
    this.back = world.calls.link(to.name, from.name);
    this.request = request;
    this.handler = handler;
  }

  CompletableFuture<HttpResponse<T>> begin() {
    if (there.state == Link.State.REFUSING) {
      fail(new ConnectException());
    }
    there.open(() -> back.open(this::connect));
    run.after(
        CONNECT_WITHIN,
        () -> {
          if (!connected) {
            fail(new ConnectException("timed out"));
          }
        });
    return sent;
  }

  private void connect() {
    connected = true;
    Http.Server server = to.server;
    if (server == null) {
      fail(new ConnectException());
      return;
    }
    VirtualProcess process = to.process;
    Runnable reset = () -> back.carry(() -> fail(new IOException("connection reset")));
    to.atExit.add(reset);
    atClient(
        () -> {
          byte[] body = body();
          if (body.length > 0) {
            there.carry(() -> run.start(process, "http", () -> serve(server, body, reset)));
          }
        });
  }

  private void serve(Http.Server server, byte[] body, Runnable reset) throws Exception {
    server
        .answer(body)
        .thenAccept(
            answer -> {
              to.atExit.remove(reset);
              back.carry(() -> atClient(() -> deliver(answer)));
            });
  }

  private byte[] body() {
    ByteArrayOutputStream body = new ByteArrayOutputStream();
    request
        .bodyPublisher()
        .orElseThrow()
        .subscribe(
            new Flow.Subscriber<ByteBuffer>() {
              @Override
              public void onSubscribe(Flow.Subscription subscription) {
                subscription.request(Long.MAX_VALUE);
              }

              @Override
              public void onNext(ByteBuffer part) {
                body.write(part.array(), part.arrayOffset() + part.position(), part.remaining());
              }

              @Override
              public void onError(Throwable withdrawn) {
                body.reset();
              }

              @Override
              public void onComplete() {
                // It has had all parts.
              }
            });
    return body.toByteArray();
  }

  private void deliver(byte[] answer) {
    HttpResponse.BodySubscriber<T> body = handler.apply(OK);
    body.onSubscribe(
        new Flow.Subscription() {
          @Override
          public void request(long parts) {
            // The one part comes unasked.
          }

          @Override
          public void cancel() {
            // It has come already.
          }
        });
    body.onNext(List.of(ByteBuffer.wrap(answer)));
    body.onComplete();
    body.getBody();
  }

  private void fail(IOException why) {
    atClient(() -> sent.completeExceptionally(why));
  }

  private void atClient(Runnable step) {
    run.start(
        client,
        "http-client",
        () -> {
          if (!sent.isDone()) {
            step.run();
          }
        });
  }
}

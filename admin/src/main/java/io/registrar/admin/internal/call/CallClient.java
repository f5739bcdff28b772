package io.registrar.admin.internal.call;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.registrar.admin.internal.access.AccessRules;
import io.registrar.admin.internal.access.TlsFiles;
import io.registrar.admin.internal.config.AdminSettings;
import io.registrar.admin.internal.state.ServedRegistry;
import io.registrar.internal.base.message.Causes;
import io.registrar.internal.base.net.TlsMaterial;
import io.registrar.internal.base.option.OptionNames;
import io.registrar.internal.elector.named.CallMessage.Reply;
import io.registrar.internal.elector.named.CallMessage.Status;
import io.registrar.spi.UnavailableException;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodySubscribers;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLHandshakeException;
import javax.net.ssl.TrustManager;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * Takes batches to the leader's port. Used by one thread.
 *
 * <p>A batch is {@code NOT_DONE} only if its body has not left, or {@link CallRoute} says so. Any
 * other failure leaves it in doubt. So each new leader first gets a request without calls: whatever
 * an older release, a proxy or a stranger answers to that, nothing is in doubt.
 */
final class CallClient {
  private static final Duration CONNECT_WITHIN = Duration.ofSeconds(2);

  private final AdminSettings settings;
  private final ServedRegistry served;
  private @Nullable HttpClient client;
  private Optional<TlsMaterial> trusted = Optional.empty();
  private @Nullable Route proven;
  private volatile boolean refused;
  private volatile Optional<Failed> failed = Optional.empty();

  private record Route(String leader, URI uri) {}

  private record Failed(String leader, String why) {}

  private record Answer(HttpResponse.ResponseInfo head, InputStream body) {}

  CallClient(AdminSettings settings, ServedRegistry served) {
    this.settings = settings;
    this.served = served;
  }

  /** Whether the last request has failed in a way that no failover explains. For any thread. */
  boolean isRefused() {
    return refused;
  }

  /** Why the last request without calls has failed, if it was for this leader. For any thread. */
  Optional<String> failure(String leaderId) {
    return failed.filter(it -> it.leader().equals(leaderId)).map(Failed::why);
  }

  /** Gives each call a reply. Waits for the leader only as long as a caller does. */
  void send(CallBatch batch) {
    CompletableFuture<Void> over = batch.over();
    Route route = proven;
    proven = null;
    if (route == null || !route.leader().equals(batch.leader())) {
      Optional<String> failure;
      try {
        route = new Route(batch.leader(), find());
        failure =
            post(route.uri(), new CallBatch(batch.leader(), List.of()), over).map(Reply::text);
      } catch (UnavailableException e) {
        refused = false;
        route = null;
        failure = Optional.of(Causes.message(e));
      }
      failed = failure.map(why -> new Failed(batch.leader(), why));
      if (route == null || failure.isPresent()) {
        batch.fail(Status.NOT_DONE, failure.orElseThrow());
        return;
      }
    }
    CallBatch calls = batch.stillToSend();
    if (!calls.calls().isEmpty()) {
      post(route.uri(), calls, over).ifPresent(it -> calls.fail(it.status(), it.text()));
    }
    batch.fail(Status.NOT_DONE, "it was only a check");
    if (calls.calls().stream().allMatch(it -> isServed(it.reply()))) {
      proven = route;
    }
  }

  /** After any other reply, the leader may be at another address. */
  private static boolean isServed(CompletableFuture<Reply> reply) {
    Status status = reply.handle((it, e) -> it == null ? Status.IN_DOUBT : it.status()).join();
    return status != Status.NOT_DONE && status != Status.IN_DOUBT;
  }

  private URI find() throws UnavailableException {
    String base =
        served
            .another()
            .orElseThrow(() -> new UnavailableException("no other master leads"))
            .toString();
    boolean demandsTls = settings.access().plain() == AccessRules.Plain.REFUSED;
    return URI.create((demandsTls ? base.replaceFirst("^http:", "https:") : base) + CallRoute.PATH);
  }

  /** Delivers the replies, or returns the one for the calls that have got none. */
  private Optional<Reply> post(URI uri, CallBatch batch, CompletableFuture<Void> over) {
    BodyOnce body = new BodyOnce(batch.body());
    Answer answer;
    try {
      answer = exchange(uri, body, over);
    } catch (GeneralSecurityException | IllegalArgumentException | CompletionException e) {
      refused = Causes.find(e, SSLHandshakeException.class).isPresent();
      String advice =
          refused
              ? spell(
                  "; its certificate must name that host, and {tls_ca} or else"
                      + " the JVM must trust it")
              : "";
      String why = uri + " cannot be reached: " + (e.getCause() == null ? e : e.getCause());
      return Optional.of(
          Reply.of(body.withdraw() ? Status.NOT_DONE : Status.IN_DOUBT, why + advice));
    }
    int status = answer.head().statusCode();
    refused = status != 200 && status < 500;
    if (status != 200) {
      close(answer.body()); // unread: a proxy's page may quote the request
      boolean certain = answer.head().headers().firstValue(CallRoute.NOT_DONE).isPresent();
      String why = uri + " answers " + status + "; " + advice(status);
      return Optional.of(Reply.of(certain ? Status.NOT_DONE : Status.IN_DOUBT, why));
    }
    try {
      deliver(answer.body(), batch, over);
      return Optional.empty();
    } catch (IOException e) { // its message would quote a result
      return Optional.of(Reply.of(Status.IN_DOUBT, uri + " has given no whole list of replies"));
    }
  }

  private Answer exchange(URI uri, BodyOnce body, CompletableFuture<Void> over)
      throws GeneralSecurityException {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(uri).header("Content-Type", CallRoute.TYPE).POST(body);
    settings
        .instance()
        .flatMap(login -> login.get().header())
        .ifPresent(header -> request.header("Authorization", header));
    // The client's own future completes in the common pool, which the program may keep busy.
    CompletableFuture<Answer> answer = new CompletableFuture<>();
    CompletableFuture<?> sent =
        client()
            .sendAsync(
                request.build(),
                head ->
                    BodySubscribers.mapping(
                        BodySubscribers.ofInputStream(),
                        in -> {
                          if (!answer.complete(new Answer(head, in))) {
                            close(in);
                          }
                          return in;
                        }));
    sent.exceptionally(
        failure -> {
          answer.completeExceptionally(failure);
          return null;
        });
    over.thenRun(
        () -> {
          if (answer.completeExceptionally(new IOException("no answer has come in time"))) {
            sent.cancel(true);
          }
        });
    return answer.join();
  }

  /** Reads one reply at a time, so that no buffer holds a thousand large results. */
  private static void deliver(InputStream body, CallBatch batch, CompletableFuture<Void> over)
      throws IOException {
    over.thenRun(() -> close(body)); // a leader may hang in the middle of its answer
    try (JsonParser json = CallRoute.JSON.createParser(body)) {
      require(json.nextToken() == JsonToken.START_ARRAY);
      Runnable last = () -> {};
      for (CallBatch.Waiting call : batch.calls()) {
        last.run();
        require(json.nextToken() == JsonToken.START_OBJECT);
        Reply reply = json.readValueAs(Reply.class);
        require(reply.status() != null && reply.text() != null);
        last = () -> call.reply().complete(reply);
      }
      // The last reply closes the stream, which keeps its connection only if it was read out.
      require(json.nextToken() == JsonToken.END_ARRAY && json.nextToken() == null);
      last.run();
    }
  }

  private static void require(boolean wellFormed) throws IOException {
    if (!wellFormed) {
      throw new IOException("malformed replies");
    }
  }

  private static void close(InputStream body) {
    try {
      body.close();
    } catch (IOException e) {
      LoggerFactory.getLogger(CallClient.class).debug("cannot close an answer", e);
    }
  }

  private String advice(int status) {
    return switch (status) {
      case 401, 403 -> CallRoute.advice(settings);
      case 404 ->
          "the leader's program is older, or has no named operations; finish the rollout, or"
              + " transfer the lead to an instance that has them";
      case 421 -> spell("add that host to the leader's {http_hosts}");
      default -> "the leader must advertise its own admin port, and have named operations";
    };
  }

  private String spell(String text) {
    return OptionNames.spell(settings.access().spelling(), text);
  }

  /** Trusts {@code tls_ca}, or else what the JVM trusts. */
  private HttpClient client() throws GeneralSecurityException {
    Optional<TlsMaterial> now =
        settings.access().tls().map(TlsFiles::current).filter(it -> it.trusted().isPresent());
    if (client == null || !now.equals(trusted)) {
      SSLContext tls = SSLContext.getInstance("TLS");
      tls.init(null, now.map(it -> new TrustManager[] {it.trust()}).orElse(null), null);
      trusted = now;
      client =
          HttpClient.newBuilder()
              .version(HttpClient.Version.HTTP_1_1)
              .proxy(HttpClient.Builder.NO_PROXY)
              .followRedirects(HttpClient.Redirect.NEVER)
              .connectTimeout(CONNECT_WITHIN)
              .sslContext(tls)
              .build();
    }
    return client;
  }
}

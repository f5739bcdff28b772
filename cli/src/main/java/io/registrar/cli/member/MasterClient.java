package io.registrar.cli.member;

import static java.util.stream.Collectors.joining;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.registrar.cli.CannotRunException;
import io.registrar.internal.base.net.SchemeMismatchException;
import io.registrar.internal.tools.login.MasterAccess;
import io.registrar.internal.tools.login.MasterUrls;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublisher;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandler;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/** [Internal] An HTTP client for a master. Follows a standby's redirect to the leader. */
public final class MasterClient {
  static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(30);
  private static final Duration MISSED_HEARTBEATS = Duration.ofSeconds(15);
  private static final int TEMPORARY_REDIRECT = 307;
  private static final int UNAUTHORIZED = 401;
  private static final int MAX_REDIRECTS = 5;
  private static final ObjectMapper JSON = new ObjectMapper();

  private final List<URI> masters;
  private final String master;
  private final String checkCommand;
  private final Duration timeLimit;
  private final MasterAccess access;
  private final HttpClients http;
  private volatile String proxyNote = "";

  private record Call(
      String method,
      String path,
      BodyPublisher body,
      Duration within,
      Map<String, String> headers) {}

  /** Discards an unread response body. */
  @FunctionalInterface
  private interface BodyCloser<T> {
    void close(T body) throws IOException;
  }

  /**
   * @param masters at least one; the first reachable one is used
   * @param access the credentials and TLS settings
   * @param checkCommand the command to suggest for checking an unknown outcome
   * @param timeLimit the response timeout, in addition to the time allowed for the change itself
   */
  MasterClient(List<URI> masters, MasterAccess access, String checkCommand, Duration timeLimit) {
    this(masters, access, checkCommand, timeLimit, new HttpClients(access));
  }

  private MasterClient(
      List<URI> masters,
      MasterAccess access,
      String checkCommand,
      Duration timeLimit,
      HttpClients http) {
    this.masters = masters;
    this.master = masters.stream().map(URI::toString).collect(joining(" or "));
    this.access = access;
    this.checkCommand = checkCommand;
    this.timeLimit = timeLimit;
    this.http = http;
  }

  /** A client for another master, which receives the secret only if its address is trusted. */
  MasterClient at(URI other) {
    return new MasterClient(List.of(other), access, checkCommand, timeLimit, http);
  }

  /** A client with the same masters and login, and another response timeout. */
  MasterClient within(Duration otherLimit) {
    return new MasterClient(masters, access, checkCommand, otherLimit, http);
  }

  /**
   * Sends a request and returns the JSON response.
   *
   * @throws CannotRunException if the master is unreachable, refuses (with its own message), or
   *     sends a truncated response
   */
  public JsonNode ask(String method, String path, BodyPublisher body)
      throws CannotRunException, InterruptedException {
    HttpResponse<Stream<String>> response = send(method, path, body, timeLimit);
    return read(readBody(response));
  }

  /** As {@link #ask} for a {@code GET}, but empty if the master refuses it. */
  public Optional<JsonNode> askIfOffered(String path)
      throws CannotRunException, InterruptedException {
    Call call = new Call("GET", path, BodyPublishers.noBody(), timeLimit, Map.of());
    try {
      HttpResponse<InputStream> response =
          follow(call, BodyHandlers.ofInputStream(), InputStream::close);
      try (InputStream body = new IdleTimeoutStream(response.body(), timeLimit)) {
        return response.statusCode() == 200
            ? Optional.of(parse(new String(body.readAllBytes(), StandardCharsets.UTF_8)))
            : Optional.empty();
      }
    } catch (IOException e) {
      throw failure(RequestFailures.ofDownload(master, e), e);
    }
  }

  /**
   * Sends a long-running request and follows its progress.
   *
   * @param waiting receives each progress message
   * @throws CannotRunException if the request fails; if the response was truncated or stalled, the
   *     outcome is unknown
   */
  void askAndFollow(String method, String path, Duration most, Consumer<String> waiting)
      throws CannotRunException, InterruptedException {
    askAndFollow(method, path, BodyPublishers.noBody(), most, waiting);
  }

  /** Sends a long-running request with a body, and follows its progress. */
  public void askAndFollow(
      String method, String path, BodyPublisher body, Duration most, Consumer<String> waiting)
      throws CannotRunException, InterruptedException {
    HttpResponse<Stream<String>> response = send(method, path, body, most.plus(timeLimit));
    try (Stream<String> lines = response.body()) {
      for (Iterator<String> each = lines.iterator(); each.hasNext(); ) {
        JsonNode line = read(each.next());
        if (line.path("done").asBoolean()) {
          return;
        }
        if (line.has("error")) {
          throw new CannotRunException(line.get("error").asText(), null);
        }
        waiting.accept(line.path("waiting").asText());
      }
    } catch (UncheckedIOException e) {
      throw truncated(e);
    }
    throw truncated(null);
  }

  /**
   * Streams a large response.
   *
   * @return the response body; reading fails after an idle timeout
   * @throws CannotRunException if the master is unreachable, or refuses (with its own message)
   */
  public InputStream download(String path) throws CannotRunException, InterruptedException {
    return download(path, Map.of());
  }

  /** As {@link #download(String)}, with additional request headers. */
  public InputStream download(String path, Map<String, String> headers)
      throws CannotRunException, InterruptedException {
    Call call = new Call("GET", path, BodyPublishers.noBody(), timeLimit, headers);
    try {
      HttpResponse<InputStream> response =
          follow(call, info -> new DrainedBody(), InputStream::close);
      if (response.statusCode() != 200) {
        try (InputStream body = response.body()) {
          String errorBody = new String(body.readAllBytes(), StandardCharsets.UTF_8);
          throw refusal(response, errorBody);
        }
      }
      return new ErrorTailStream(
          new IdleTimeoutStream(response.body(), timeLimit), MasterUrls.asked(response).toString());
    } catch (IOException e) {
      throw failure(RequestFailures.ofDownload(master, e), e);
    }
  }

  /**
   * Opens a stream of server-sent events at the first master that offers one.
   *
   * @param position the id of the last event seen, or empty
   * @param turn which master to begin with, so that one that hangs is left behind
   * @return empty if none does; an ordinary request then tells whether something is wrong
   */
  public Optional<InputStream> events(String path, String position, int turn)
      throws InterruptedException {
    Map<String, String> headers = position.isEmpty() ? Map.of() : Map.of("Last-Event-ID", position);
    Call call =
        new Call("GET", path, BodyPublishers.noBody(), HttpClients.CONNECT_TIMEOUT, headers);
    for (int n = 0; n < masters.size(); n++) {
      URI at = masters.get((turn + n) % masters.size());
      try {
        HttpResponse<InputStream> response =
            follow(at, call, BodyHandlers.ofInputStream(), InputStream::close);
        String type = response.headers().firstValue("Content-Type").orElse("");
        if (response.statusCode() == 200 && type.startsWith("text/event-stream")) {
          return Optional.of(new IdleTimeoutStream(response.body(), MISSED_HEARTBEATS));
        }
        response.body().close();
      } catch (IOException e) {
        LoggerFactory.getLogger(MasterClient.class).debug("no stream from {}", at, e);
      }
    }
    return Optional.empty();
  }

  /** What to append to an error of the latest request; empty unless that went through a proxy. */
  public String proxyNote() {
    return proxyNote;
  }

  private CannotRunException failure(String message, @Nullable Throwable cause) {
    return new CannotRunException(message + proxyNote, cause);
  }

  private CannotRunException truncated(@Nullable UncheckedIOException cause) {
    return failure(
        "the response from "
            + master
            + " was interrupted, so the outcome is unknown; check with '"
            + checkCommand
            + "'",
        cause);
  }

  private HttpResponse<Stream<String>> send(
      String method, String path, BodyPublisher body, Duration within)
      throws CannotRunException, InterruptedException {
    HttpResponse<Stream<String>> response;
    try {
      response =
          follow(
              new Call(method, path, body, within, Map.of()),
              BodyHandlers.ofLines(),
              Stream::close);
    } catch (IOException e) {
      throw failure(RequestFailures.ofRequest(master, e, checkCommand), e);
    }
    // The request timeout covers only the headers, so the body needs its own.
    CompletableFuture.delayedExecutor(within.toMillis(), TimeUnit.MILLISECONDS)
        .execute(response.body()::close);
    if (response.statusCode() != 200) {
      throw refusal(response, readBody(response));
    }
    return response;
  }

  /** Tries the masters in order. Moves on only if connecting failed, when nothing has been sent. */
  private <T> HttpResponse<T> follow(Call call, BodyHandler<T> form, BodyCloser<T> closer)
      throws IOException, InterruptedException {
    Iterator<URI> next = masters.iterator();
    while (true) {
      try {
        return follow(next.next(), call, form, closer);
      } catch (ConnectException | HttpConnectTimeoutException e) {
        if (!next.hasNext()) {
          throw e;
        }
      }
    }
  }

  /** Sends the request and follows redirects. Only trusted addresses receive the secret. */
  private <T> HttpResponse<T> follow(
      URI first, Call call, BodyHandler<T> form, BodyCloser<T> closer)
      throws IOException, InterruptedException {
    URI base = first;
    for (int sent = 0; ; sent++) {
      URI at = MasterUrls.at(base, call.path());
      HttpRequest.Builder request =
          MasterUrls.request(at).timeout(call.within()).method(call.method(), call.body());
      request.header("Prefer", "wait=" + call.within().toSeconds()); // RFC 7240
      call.headers().forEach(request::header);
      access.authorization(at).ifPresent(header -> request.header("Authorization", header));
      HttpRequest built = request.build();
      proxyNote = ProxyNote.of(built.uri());
      HttpResponse<T> response;
      try {
        response = http.of(at).send(built, form);
      } catch (IOException e) {
        throw SchemeMismatchException.explain(base, e);
      }
      String location = response.headers().firstValue("Location").orElse("/");
      Optional<URI> next = MasterUrls.redirected(base, call.path(), location, masters);
      if (response.statusCode() != TEMPORARY_REDIRECT || next.isEmpty() || sent == MAX_REDIRECTS) {
        return response;
      }
      closer.close(response.body());
      base = next.get();
    }
  }

  private String hint(HttpResponse<?> response) {
    return response.statusCode() == UNAUTHORIZED && access.keepsBack(MasterUrls.asked(response))
        ? "; no secret was sent to that URL, because its address was not given: add it to --master, or give --tls_ca"
        : "";
  }

  private String readBody(HttpResponse<Stream<String>> response) throws CannotRunException {
    try (Stream<String> lines = response.body()) {
      return String.join("\n", lines.toList());
    } catch (UncheckedIOException e) {
      throw truncated(e);
    }
  }

  /** Always names the URL: a proxy's errors can look like a master's. */
  private CannotRunException refusal(HttpResponse<?> response, String body) {
    String answer = MasterUrls.asked(response) + " answers " + response.statusCode();
    Optional<String> error = Optional.ofNullable(parse(body).path("error").textValue());
    return failure(
        error.isPresent()
            ? error.get() + " (" + answer + ")" + hint(response)
            : "the server at "
                + answer
                + ", and is not a master"
                + RequestFailures.httpsHint(response, body),
        null);
  }

  private JsonNode read(String text) throws CannotRunException {
    JsonNode read = parse(text);
    if (!read.isContainerNode()) {
      throw failure("the server at " + master + " is not a master: its response is not JSON", null);
    }
    return read;
  }

  static JsonNode parse(String text) {
    try {
      return JSON.readTree(text);
    } catch (JsonProcessingException e) {
      return JSON.missingNode(); // the callers say whose answer it was
    }
  }
}

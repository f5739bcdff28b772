package io.registrar.tck.fault.internal;

import io.registrar.tck.fault.Deadline;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/** The tests' HTTP client. It follows no redirect. Headers are names and values in turn. */
public final class Requests {
  private static final HttpClient CLIENT = HttpClient.newHttpClient();
  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  private Requests() {}

  /** Waits for the whole answer. */
  public static HttpResponse<String> send(String method, URI uri, String body, String... headers)
      throws IOException, InterruptedException {
    return CLIENT.send(request(method, uri, body, headers), BodyHandlers.ofString());
  }

  /** Does not wait. */
  public static CompletableFuture<HttpResponse<String>> sendAsync(
      String method, URI uri, String body, String... headers) {
    return CLIENT.sendAsync(request(method, uri, body, headers), BodyHandlers.ofString());
  }

  /** Waits for the head of the answer; the caller closes its body. */
  public static HttpResponse<InputStream> open(String method, URI uri, String... headers)
      throws IOException, InterruptedException {
    return CLIENT.send(request(method, uri, "", headers), BodyHandlers.ofInputStream());
  }

  /** Does not wait for the body, which may never end. */
  public static int status(String method, URI uri, String... headers)
      throws IOException, InterruptedException {
    HttpResponse<InputStream> answer = open(method, uri, headers);
    answer.body().close();
    return answer.statusCode();
  }

  private static HttpRequest request(String method, URI uri, String body, String... headers) {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(uri)
            .timeout(Deadline.scaled(TIMEOUT))
            .method(
                method, body.isEmpty() ? BodyPublishers.noBody() : BodyPublishers.ofString(body));
    return (headers.length == 0 ? request : request.headers(headers)).build();
  }
}

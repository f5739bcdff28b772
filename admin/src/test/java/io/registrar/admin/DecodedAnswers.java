package io.registrar.admin;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.registrar.fixture.net.Requests;
import java.io.BufferedReader;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.net.URI;
import java.net.http.HttpResponse;
import java.util.Base64;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.zip.GZIPInputStream;

/** Answers of an admin port as plain text, in which a test can look for a value. */
final class DecodedAnswers {
  private static final Pattern BASE64 = Pattern.compile("\"(?:base64|bytes)\":\"([^\"]+)\"");

  private DecodedAnswers() {}

  /** The status, the headers and the decoded body; of a stream, its first update. */
  static String ask(URI port, String method, String target, String secret) throws Exception {
    String[] headers = {"Authorization", "Bearer " + secret, "Accept", "text/event-stream, */*"};
    HttpResponse<InputStream> answer = Requests.open(method, port.resolve(target), headers);
    boolean zipped = answer.headers().allValues("Content-Type").contains("application/gzip");
    try (InputStream in = zipped ? new GZIPInputStream(answer.body()) : answer.body()) {
      String body =
          new BufferedReader(new InputStreamReader(in, UTF_8))
              .lines()
              .takeWhile(line -> !line.equals("event: commit"))
              .collect(Collectors.joining("\n"));
      String decoded =
          BASE64
              .matcher(body)
              .results()
              .map(found -> new String(Base64.getDecoder().decode(found.group(1)), UTF_8))
              .collect(Collectors.joining());
      return answer.statusCode() + " " + answer.headers().map() + body + decoded;
    }
  }
}

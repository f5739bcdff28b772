package io.registrar.spring.internal;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.registrar.Refusal;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import org.springframework.http.HttpStatus;

/**
 * An answer in the form of RFC 9457 that also says whether the request may have had an effect.
 *
 * @param keyWasUsed whether an earlier request under its key has had one
 */
public record Problem(int status, String detail, String outcome, boolean keyWasUsed) {
  /** Not 503, which proxies and clients take as leave to repeat a request. */
  public static final Problem UNKNOWN_OUTCOME =
      new Problem(
          500,
          "The request may or may not have taken effect. Repeat it under the same key, or read what it should have changed.",
          "unknown",
          false);

  public static Problem unchanged(int status, String detail) {
    return new Problem(status, detail, "unchanged", false);
  }

  public static Problem refused(int status, Refusal refusal) {
    return new Problem(status, refusal.getMessage(), "unchanged", refusal.keyWasUsed());
  }

  public void send(HttpServletResponse response) throws IOException {
    if (response.isCommitted()) { // the server has answered a client that broke off
      return;
    }
    response.resetBuffer();
    response.setStatus(status);
    if (status == 503) {
      response.setHeader("Retry-After", "1");
    }
    response.setContentType("application/problem+json");
    ObjectNode body =
        JsonNodeFactory.instance
            .objectNode()
            .put("title", HttpStatus.valueOf(status).getReasonPhrase())
            .put("status", status)
            .put("detail", detail)
            .put("outcome", outcome);
    if (keyWasUsed) {
      body.put("keyWasUsed", true);
    }
    byte[] json = body.toString().getBytes(UTF_8);
    response.setContentLength(json.length);
    response.getOutputStream().write(json);
  }
}

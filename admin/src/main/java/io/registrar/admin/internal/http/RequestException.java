package io.registrar.admin.internal.http;

import java.util.LinkedHashMap;
import java.util.Map;

/** An HTTP error response. The message says what was wrong and what to do. */
public final class RequestException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final int status;
  private final Map<String, String> headers = new LinkedHashMap<>();

  /**
   * @param status the HTTP status to answer with
   * @param message one sentence
   */
  public RequestException(int status, String message) {
    super(message, null, false, false); // expected, so skip the stack trace
    this.status = status;
  }

  public static RequestException malformed(String message) {
    return new RequestException(400, message);
  }

  /** Adds a response header. */
  public RequestException with(String header, String value) {
    headers.put(header, value);
    return this;
  }

  public int status() {
    return status;
  }

  /** The response headers. */
  public Map<String, String> headers() {
    return headers;
  }
}

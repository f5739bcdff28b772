package io.registrar.example.master.http;

import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.server.handler.ErrorHandler;
import org.eclipse.jetty.util.Callback;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The same shape of error for what fails before a resource sees it, such as a broken request. */
final class JettyErrors extends ErrorHandler {
  private static final Logger LOG = LoggerFactory.getLogger(JettyErrors.class);

  @Override
  protected void generateResponse(
      Request request,
      Response response,
      int code,
      @Nullable String message,
      @Nullable Throwable cause,
      Callback callback) {
    LOG.debug("a request was answered {}: {}", code, message, cause);
    // Jetty closes the connection after most of these, and a client that is not told uses it again.
    response.getHeaders().put(HttpHeader.CONNECTION, "close");
    write(response, code, sentence(code), callback);
  }

  /** Answers with an error, where no resource has seen the request. */
  static void write(Response response, int status, String sentence, Callback callback) {
    JsonResponses.send(
        response, status, json -> json.writeStringField("error", sentence), callback);
  }

  /** In our own words: those of the server's parser speak of its states. */
  private static String sentence(int status) {
    return switch (status) {
      case 503 -> "this master is stopping; ask the one that leads next";
      case 408 -> "the request did not come in time; send it again";
      case 414 -> "the address of the request is too long";
      case 431 -> "the headers of the request are too long";
      default ->
          "the request cannot be read (status "
              + status
              + "); check its first line, its headers and the percent-encoding of its address";
    };
  }
}

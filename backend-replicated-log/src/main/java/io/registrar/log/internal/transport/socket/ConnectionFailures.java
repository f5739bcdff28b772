package io.registrar.log.internal.transport.socket;

import java.io.EOFException;
import java.io.IOException;
import java.net.ConnectException;
import java.time.Duration;

/** Describes and classifies connection failures. */
public final class ConnectionFailures {
  /** The maximum number of causes in a description. */
  private static final int MAX_CAUSES = 5;

  /** No OS times out a connect before its first retransmission, which comes after a second. */
  private static final Duration FIRST_TIMEOUT = Duration.ofMillis(900);

  private ConnectionFailures() {}

  /**
   * Whether the host refused the connection. Java throws the same exception for an OS timeout, with
   * a localized message, so the elapsed time decides. Missing a slow refusal only costs time; the
   * opposite mistake would declare a live member dead.
   *
   * @param took the duration of the attempt
   */
  public static boolean isRefused(IOException failure, Duration took) {
    return failure instanceof ConnectException && took.compareTo(FIRST_TIMEOUT) < 0;
  }

  public static String describe(IOException failure) {
    if (failure instanceof EOFException && failure.getMessage() == null) {
      return "the connection was closed from the other side";
    }
    StringBuilder text = new StringBuilder();
    Throwable cause = failure;
    for (int i = 0; cause != null && i < MAX_CAUSES; i++) {
      String message = cause.getMessage();
      String description = message == null ? cause.getClass().getSimpleName() : message;
      if (text.indexOf(description) < 0) {
        text.append(text.isEmpty() ? "" : ": ").append(description);
      }
      cause = cause.getCause();
    }
    return text.toString();
  }
}

package io.registrar.log.internal.transport;

import java.io.EOFException;
import java.io.IOException;
import java.net.ConnectException;
import java.time.Duration;

/** How a connection ended, in words. */
final class ConnectionFailures {
  /** A chain of causes that is longer tells nothing more. */
  private static final int MOST_CAUSES = 5;

  /** No system gives up a connection before it has asked again, which it does after a second. */
  private static final Duration FIRST_TIMEOUT = Duration.ofMillis(900);

  private ConnectionFailures() {}

  /**
   * Whether the other host has said that nobody listens at the port that was dialed. Java says so
   * by an exception that may as well stand for the system's own timeout, and by a text in the
   * machine's language; so the time tells them apart. A refusal that comes late is not taken for
   * one, which costs time alone; the opposite would be an error about who is alive.
   *
   * @param took how long the attempt has taken
   */
  static boolean isRefused(IOException failure, Duration took) {
    return failure instanceof ConnectException && took.compareTo(FIRST_TIMEOUT) < 0;
  }

  static String describe(IOException failure) {
    if (failure instanceof EOFException && failure.getMessage() == null) {
      return "the connection was closed from the other side";
    }
    StringBuilder text = new StringBuilder();
    Throwable cause = failure;
    for (int i = 0; cause != null && i < MOST_CAUSES; i++) {
      String message = cause.getMessage();
      String said = message == null ? cause.getClass().getSimpleName() : message;
      if (text.indexOf(said) < 0) {
        text.append(text.isEmpty() ? "" : ": ").append(said);
      }
      cause = cause.getCause();
    }
    return text.toString();
  }
}

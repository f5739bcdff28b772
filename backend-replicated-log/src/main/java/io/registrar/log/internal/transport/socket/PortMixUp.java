package io.registrar.log.internal.transport.socket;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/** Names a mix-up of a master's HTTP port and the log's port. */
public final class PortMixUp {
  public static final String LIST_THE_LOGS_PORT =
      "log_members has the log's port of each member, not its HTTP port";

  private PortMixUp() {}

  /** Whether a text that quotes {@code PeerState.failure} may have this cause. */
  public static boolean isNamedIn(String description) {
    return description.contains(LIST_THE_LOGS_PORT);
  }

  /** What to say if a connection's first four bytes begin an HTTP response or request. */
  static Optional<String> shownBy(int firstBytes) {
    byte[] bytes = ByteBuffer.allocate(Integer.BYTES).putInt(firstBytes).array();
    return switch (new String(bytes, StandardCharsets.US_ASCII)) {
      case "HTTP" ->
          Optional.of("that address is an HTTP port: make sure that " + LIST_THE_LOGS_PORT);
      case "GET ", "HEAD", "POST", "PUT ", "DELE", "PATC", "OPTI", "PRI " ->
          Optional.of("an HTTP request has reached the log's port; send it to the HTTP port");
      default -> Optional.empty();
    };
  }
}

package io.registrar.log.internal.transport.socket;

import io.registrar.log.paxos.Bytes;
import java.nio.charset.StandardCharsets;

/**
 * The unit of transfer on a connection.
 *
 * @param kind the packet type
 * @param content the payload, whose format depends on the kind
 */
public record Packet(Kind kind, Bytes content) {
  /** The longest text that is sent or shown. */
  private static final int MAX_TEXT = 1_000;

  private static final Packet A_PULSE = new Packet(Kind.PULSE, Bytes.EMPTY);

  /** Packet types. Their codes are part of the wire format and must not change. */
  public enum Kind {
    /** A member's identity: the first packet each way between two members. */
    HELLO(1),
    /** The reason for closing, as text: the last packet, sent on a best-effort basis. */
    REFUSED(2),
    /** An opaque frame of the protocol above. */
    FRAME(3),
    /** A keepalive. */
    PULSE(4),
    /** An address book update. */
    ADDRESSES(5),
    /** A client's request: its first packet. */
    REQUEST(6),
    /** A part of the answer to a client. */
    PART(7),
    /** The answer is complete. */
    END(8),
    /** Why the request was denied, as text; an immediate retry would not help. */
    DENIED(9),
    /** Why the client's request failed, as text. */
    FAILED(10);

    private static final Kind[] ALL = values();

    private final int code;

    Kind(int code) {
      this.code = code;
    }

    public int code() {
      return code;
    }

    static Kind of(int code) throws ConnectionRejectedException {
      for (Kind kind : ALL) {
        if (kind.code == code) {
          return kind;
        }
      }
      throw new ConnectionRejectedException(RejectReason.MALFORMED, "a packet of kind " + code);
    }
  }

  public static Packet pulse() {
    return A_PULSE;
  }

  public static Packet text(Kind kind, String text) {
    String shown = text.length() > MAX_TEXT ? text.substring(0, MAX_TEXT) : text;
    return new Packet(kind, Bytes.of(shown.getBytes(StandardCharsets.UTF_8)));
  }

  /** The content as text, sanitized so that untrusted input is safe to display and log. */
  public String text() {
    String decoded = new String(content.toArray(), StandardCharsets.UTF_8);
    String shown = decoded.length() > MAX_TEXT ? decoded.substring(0, MAX_TEXT) : decoded;
    return shown.replaceAll("\\p{Cntrl}", " ");
  }
}

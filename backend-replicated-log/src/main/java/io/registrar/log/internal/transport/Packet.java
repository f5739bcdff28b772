package io.registrar.log.internal.transport;

import io.registrar.log.paxos.Bytes;
import java.nio.charset.StandardCharsets;

/**
 * The unit of transfer on a connection.
 *
 * @param kind the packet type
 * @param content the payload, whose format depends on the kind
 */
record Packet(Kind kind, Bytes content) {
  /** The longest text that is sent or shown. */
  private static final int MOST_TEXT = 1_000;

  private static final Packet A_PULSE = new Packet(Kind.PULSE, Bytes.EMPTY);

  /** Packet types. Their codes are part of the wire format and must not change. */
  enum Kind {
    /** Who a member is: the first packet each way between two members. */
    HELLO(1),
    /** Why the connection ends, in text: the last packet, where there is time for one. */
    REFUSED(2),
    /** A frame of the protocol above, which is not looked into. */
    FRAME(3),
    /** A keepalive. */
    PULSE(4),
    /** News of the address book. */
    ADDRESSES(5),
    /** What a client asks: the first packet from it. */
    REQUEST(6),
    /** A part of the answer to a client. */
    PART(7),
    /** The answer is complete. */
    END(8),
    /** Why the request was denied, as text; an immediate retry would not help. */
    DENIED(9),
    /** The client's request has failed, in text. */
    FAILED(10);

    private static final Kind[] ALL = values();

    private final int code;

    Kind(int code) {
      this.code = code;
    }

    int code() {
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

  static Packet pulse() {
    return A_PULSE;
  }

  static Packet text(Kind kind, String text) {
    String shown = text.length() > MOST_TEXT ? text.substring(0, MOST_TEXT) : text;
    return new Packet(kind, Bytes.of(shown.getBytes(StandardCharsets.UTF_8)));
  }

  /** The content as text that may be shown and logged, whoever has sent it. */
  String text() {
    String said = new String(content.toArray(), StandardCharsets.UTF_8);
    String shown = said.length() > MOST_TEXT ? said.substring(0, MOST_TEXT) : said;
    return shown.replaceAll("\\p{Cntrl}", " ");
  }
}

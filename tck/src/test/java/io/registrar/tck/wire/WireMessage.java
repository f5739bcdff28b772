package io.registrar.tck.wire;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.io.Serializable;
import java.net.Socket;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The protocol of a {@link WireServer}: one request, then one reply. Keys and values are text. */
sealed interface WireMessage extends Serializable {
  /** Requests the latest revision. */
  long LATEST = Long.MAX_VALUE;

  /** The value of a key that is absent; writing it deletes. */
  String ABSENT = "";

  /** Asks for these keys as of one revision. */
  record Get(String space, long revision, List<String> keys) implements WireMessage {}

  /** Asks for the next few keys with a prefix as of one revision; none at the end. */
  record Page(String space, long revision, String prefix, String after) implements WireMessage {}

  /**
   * Writes all if the expected keys have these values, and else nothing.
   *
   * @param lifeMillis after which the written keys vanish; 0 for never
   */
  record Write(
      String space, Map<String, String> expected, Map<String, String> writes, long lifeMillis)
      implements WireMessage {}

  /** Whether it was done, at which revision, and the values that were asked for. */
  record Reply(boolean done, long revision, TreeMap<String, String> values) implements WireMessage {
    String value(String key) {
      return values.getOrDefault(key, ABSENT);
    }
  }

  default void send(Socket socket) throws IOException {
    ObjectOutputStream out =
        new ObjectOutputStream(new BufferedOutputStream(socket.getOutputStream(), 1 << 16));
    out.writeObject(this);
    out.flush();
  }

  static WireMessage receive(InputStream in) throws IOException {
    try {
      return (WireMessage) new ObjectInputStream(in).readObject();
    } catch (ClassNotFoundException | IllegalStateException torn) {
      throw new IOException("not a whole message", torn);
    }
  }
}

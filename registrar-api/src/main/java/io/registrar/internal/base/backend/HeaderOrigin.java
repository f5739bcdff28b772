package io.registrar.internal.base.backend;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.registrar.spi.Header;
import java.io.IOException;
import java.util.Optional;
import org.slf4j.LoggerFactory;

/**
 * Reads from a registry's header its id, and how it came into its storage. It streams, because a
 * storage may ask on a thread that cannot wait for Jackson's data binding to load.
 */
public final class HeaderOrigin {
  private static final JsonFactory JSON = new JsonFactory();

  private HeaderOrigin() {}

  /**
   * Whether a move has filled this storage, or is filling it. A move that was taken back leaves the
   * same role in its source, but with an epoch of the target, which is far ahead.
   *
   * @param epoch the storage's current epoch
   */
  public static boolean isMove(Header header, long epoch) {
    try (JsonParser in = JSON.createParser(header.bytes())) {
      return seek(in, "origin", JsonToken.START_OBJECT) && isMove(in, epoch);
    } catch (IOException e) {
      LoggerFactory.getLogger(HeaderOrigin.class).debug("the header is not a registry's", e);
      return false;
    }
  }

  /** The registry's id; empty if the header is empty, or is not a registry's. */
  public static Optional<String> registryId(Header header) {
    try (JsonParser in = JSON.createParser(header.bytes())) {
      return seek(in, "registry", JsonToken.VALUE_STRING)
          ? Optional.of(in.getText())
          : Optional.empty();
    } catch (IOException e) {
      LoggerFactory.getLogger(HeaderOrigin.class).debug("the header is not a registry's", e);
      return Optional.empty();
    }
  }

  /** Advances to the value of a field of the outermost object, if it has one of that type. */
  private static boolean seek(JsonParser in, String name, JsonToken type) throws IOException {
    if (in.nextToken() != JsonToken.START_OBJECT) {
      return false;
    }
    for (String field = in.nextFieldName(); field != null; field = in.nextFieldName()) {
      if (in.nextToken() == type && field.equals(name)) {
        return true;
      }
      in.skipChildren();
    }
    return false;
  }

  private static boolean isMove(JsonParser origin, long epoch) throws IOException {
    boolean moved = false;
    boolean earlier = false;
    for (String field = origin.nextFieldName(); field != null; field = origin.nextFieldName()) {
      origin.nextToken();
      if (field.equals("role")) {
        moved = origin.getText().equals("MOVED");
      } else if (field.equals("epoch")) {
        earlier = origin.getLongValue() < epoch;
      }
      origin.skipChildren();
    }
    return moved && earlier;
  }
}

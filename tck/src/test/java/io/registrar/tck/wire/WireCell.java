package io.registrar.tck.wire;

import io.registrar.spi.UnavailableException;
import io.registrar.spi.support.Deadline;
import io.registrar.spi.support.ElectionCell;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/** One key that never expires. Its tag is its value, the weakest that the contract allows. */
record WireCell(WireClient client) implements ElectionCell {
  static final String KEY = "cell";

  @Override
  public Optional<Tagged> read(Duration timeout) throws UnavailableException {
    Deadline end = Deadline.after(timeout);
    try {
      String value = client.get(WireMessage.LATEST, end, KEY).value(KEY);
      return value.equals(WireMessage.ABSENT)
          ? Optional.empty()
          : Optional.of(new Tagged(WireLayout.bytes(value), value));
    } catch (IOException e) {
      throw client.unavailable("reading the cell", end, e);
    }
  }

  @Override
  public boolean create(byte[] bytes, Duration timeout) throws UnavailableException {
    return replace(WireMessage.ABSENT, bytes, timeout);
  }

  @Override
  public boolean replace(String tag, byte[] bytes, Duration timeout) throws UnavailableException {
    Deadline end = Deadline.after(timeout);
    try {
      return client.write(Map.of(KEY, tag), Map.of(KEY, WireLayout.value(bytes)), end).done();
    } catch (IOException e) {
      throw client.unavailable("writing the cell", end, e);
    }
  }
}

package io.registrar.tck.wire;

import io.registrar.spi.StorageException;
import io.registrar.spi.support.Deadline;
import io.registrar.spi.support.ElectionCell;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/** A {@link WireCell} that makes the two mistakes of an election. */
record MistakenCell(WireCell cell, LoadedScript script, ServerMistake mistake)
    implements ElectionCell {
  @Override
  public Optional<Tagged> read(Duration timeout) throws StorageException {
    return cell.read(timeout);
  }

  @Override
  public boolean create(byte[] bytes, Duration timeout) throws StorageException {
    return cell.create(bytes, timeout);
  }

  @Override
  public boolean replace(String tag, byte[] bytes, Duration timeout) throws StorageException {
    if (mistake == ServerMistake.ELECTION_LOADS_ITS_SCRIPT_ONCE) {
      script.require();
    }
    if (mistake != ServerMistake.REPLACES_IN_TWO_STEPS) {
      return cell.replace(tag, bytes, timeout);
    }
    Deadline end = Deadline.after(timeout);
    try {
      return read(timeout).filter(found -> found.tag().equals(tag)).isPresent()
          && cell.client()
              .write(Map.of(), Map.of(WireCell.KEY, WireLayout.value(bytes)), end)
              .done();
    } catch (IOException e) {
      throw cell.client().unavailable("writing the cell", end, e);
    }
  }
}

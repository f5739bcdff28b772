package io.registrar.spi.support;

import java.time.Duration;
import java.util.HexFormat;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;

/** One process's way to a cell in memory, on which a test can hold requests and answers. */
final class MemoryCell implements ElectionCell {
  private final AtomicReference<String> content;
  volatile Runnable beforeRead = () -> {};
  volatile Runnable afterRead = () -> {};
  volatile Runnable afterWrite = () -> {};

  /** The content is in hexadecimal, and empty while the cell is absent. */
  MemoryCell(AtomicReference<String> content) {
    this.content = content;
  }

  @Override
  public Optional<Tagged> read(Duration timeout) {
    beforeRead.run();
    String hex = content.get();
    afterRead.run();
    return hex.isEmpty()
        ? Optional.empty()
        : Optional.of(new Tagged(HexFormat.of().parseHex(hex), hex));
  }

  @Override
  public boolean create(byte[] bytes, Duration timeout) {
    return replace("", bytes, timeout);
  }

  @Override
  public boolean replace(String tag, byte[] bytes, Duration timeout) {
    String hex = HexFormat.of().formatHex(bytes);
    boolean wrote = hex.equals(content.updateAndGet(old -> old.equals(tag) ? hex : old));
    afterWrite.run();
    return wrote;
  }
}

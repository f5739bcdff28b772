package io.registrar.tck;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.registrar.spi.RegistryName;
import io.registrar.spi.support.ElectionCell;
import java.time.Duration;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;

/** Checks that {@link ElectionCellTck} rejects an incorrect cell. */
class BrokenCellsTest {
  @Test
  void aWriteMadeOfAReadAndAWriteIsRejected() {
    assertThatThrownBy(new InTwoSteps()::ofRacingReplacesAtMostOneWins)
        .hasMessageContaining("writes on one condition answered true");
    assertThatThrownBy(new InTwoSteps()::ofRacingCreatesAtMostOneWins)
        .hasMessageContaining("writes on one condition answered true");
  }

  @Test
  void aReplaceThatCreatesIsRejected() {
    assertThatThrownBy(new InTwoSteps()::anAbsentCellIsNotReplaced)
        .hasMessageContaining("true for an absent cell");
  }

  private static final class InTwoSteps extends ElectionCellTck {
    private final Map<RegistryName, byte[]> engine = new ConcurrentHashMap<>();

    @Override
    protected ElectionCell cell(RegistryName registry) {
      return new TwoStepCell(engine, registry);
    }
  }

  private record TwoStepCell(Map<RegistryName, byte[]> engine, RegistryName registry)
      implements ElectionCell {
    private static final long ROUND_TRIP_NANOS = 200_000;

    @Override
    public Optional<Tagged> read(Duration timeout) {
      return Optional.ofNullable(engine.get(registry))
          .map(bytes -> new Tagged(bytes, HexFormat.of().formatHex(bytes)));
    }

    @Override
    public boolean create(byte[] bytes, Duration timeout) {
      return read(timeout).isEmpty() && write(bytes);
    }

    @Override
    public boolean replace(String tag, byte[] bytes, Duration timeout) {
      return read(timeout).map(found -> found.tag().equals(tag)).orElse(true) && write(bytes);
    }

    private boolean write(byte[] bytes) {
      LockSupport.parkNanos(ROUND_TRIP_NANOS);
      engine.put(registry, bytes);
      return true;
    }
  }
}

package io.registrar.log.registry;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.spi.Header;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StateSizeTest {
  @ParameterizedTest
  @CsvSource({
    "0, 0, 100",
    "500, 0, 100",
    "5000, 5000, 100",
    "0, 90, 10",
    "10, 60, 50",
    "0, 500, 0"
  })
  void itShrinksOnlyIfThereMustBeFewerRecords(int puts, int deletes, int percent) {
    PayloadCodec.Outline chunk = new PayloadCodec.Outline(Header.EMPTY, 100, 0, 1_000_000);
    StateSize size = new StateSize();
    size.add(chunk);
    size.change(new PayloadCodec.Outline(Header.EMPTY, puts, deletes, 1_000));
    assertThat(size.bytes()).isEqualTo(chunk.countedBytes() * percent / 100);
  }
}

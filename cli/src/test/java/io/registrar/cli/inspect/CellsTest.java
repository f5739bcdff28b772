package io.registrar.cli.inspect;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.spi.RecordKey;
import io.registrar.spi.StoredRecord;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CellsTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {"a":"é","b":{"c":[1,"é"]},"d":[],"e":null} | {id=x, a=é, b={"c":[1,"é"]}, d=-, e=null}
          {"sum":12345678901234567890.10}             | {id=x, sum=12345678901234567890.10}
          {"\\u001b[2J":"\\u202eab"}                    | {id=x, \\u001b[2J=\\u202eab}
          [1,2]                                       | {id=x, value=[1,2]}
          {"a":1,                                     | {id=x, value=7 bytes: 7b2261223a312c}
          ''                                          | {id=x, value=0 bytes}
          """)
  void aValueIsShownAsStoredButCannotSteerTheTerminal(String stored, String shown) {
    assertThat(
            Cells.of(new StoredRecord(new RecordKey("job", "x"), stored.getBytes(UTF_8)))
                .toString())
        .isEqualTo(shown);
  }
}

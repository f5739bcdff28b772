package io.registrar.internal.elector.crash;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.net.InetSocketAddress;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CrashAddressTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "127.0.0.1:0 | 127.0.0.1 | 127.0.0.1:7",
        "localhost:7 | 127.0.0.1 | 127.0.0.1:7",
        "[::1]:7 | ::1 | [0:0:0:0:0:0:0:1]:7",
        "0.0.0.0:7,master_1.example:8 | 0.0.0.0 | master_1.example:8",
        "[::]:0,[fd00::1]:0 | :: | [fd00::1]:7"
      })
  void standbysAreToldAnAddressThatTheyCanRead(String text, String bound, String told) {
    CrashAddress address = CrashAddress.parse(text);
    HostAndPort advertised = address.advertised(new InetSocketAddress(bound, 7));
    assertThat(address).hasToString(text);
    assertThat(advertised).hasToString(told).isEqualTo(HostAndPort.parse(told));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "'' | expected HOST:PORT",
        "5052 | expected HOST:PORT",
        ":5052 | expected HOST:PORT",
        "true | expected HOST:PORT",
        "a:65536 | from 0 to 65535",
        "::1:5052 | [fd00::1]:5052",
        "http://a:1 | expected HOST:PORT",
        "a:1,b:2,c:3 | expected HOST:PORT",
        "0.0.0.0:5052 | as in 0.0.0.0:5052,10.0.0.1:5052",
        "0:5052 | wildcard",
        "[::]:5052 | wildcard",
        "a:1,0.0.0.0:1 | wildcard"
      })
  void aMistakeIsExplained(String text, String message) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> CrashAddress.parse(text))
        .withMessageContaining(message);
  }
}

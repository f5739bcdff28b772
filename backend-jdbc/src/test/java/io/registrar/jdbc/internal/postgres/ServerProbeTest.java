package io.registrar.jdbc.internal.postgres;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ServerProbeTest {
  @ParameterizedTest
  @CsvSource({
    "crdb_version,CockroachDB CCL v24.1.0,CockroachDB",
    "server_version,15.2-YB-2.25.0.0-b0,YugabyteDB"
  })
  void anEngineThatOnlySpeaksTheProtocolIsRefused(String parameter, String value, String engine) {
    assertThatThrownBy(() -> ServerProbe.requirePostgres(Map.of(parameter, value)))
        .hasMessageContaining("it is " + engine);
  }
}

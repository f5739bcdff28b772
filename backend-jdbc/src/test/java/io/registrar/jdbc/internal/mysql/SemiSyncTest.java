package io.registrar.jdbc.internal.mysql;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SemiSyncTest {
  private final Map<String, String> variables = new HashMap<>(Map.of("log_bin", "ON"));
  private final SemiSync semiSync = new SemiSync(new MySqlVariables(variables));

  @ParameterizedTest
  @CsvSource({
    "10.11.8,true",
    "10.11.9,false",
    "11.0.6,true",
    "11.1.5,true",
    "11.1.6,false",
    "11.2.4,true",
    "11.2.5,false",
    "11.3.2,true",
    "11.4.2,true",
    "11.4.3,false",
    "11.5.1,true",
    "11.5.2,false",
    "11.8.1,false",
    "12.0.2,false"
  })
  void olderVersionsRecoverAsReplicasByTheSwitchAlone(String version, boolean lossy) {
    variables.put("version", version + "-MariaDB-log");
    assertThat(semiSync.lossyRecovery()).isEmpty();
    variables.put("rpl_semi_sync_slave_enabled", "ON");
    assertThat(semiSync.lossyRecovery().isPresent()).isEqualTo(lossy);
  }

  @ParameterizedTest
  @CsvSource({
    "master,wait_point,AFTER_COMMIT,AFTER_SYNC",
    "master,timeout,10000,4000000000",
    "master,wait_no_slave,OFF,wait_no_slave is OFF",
    "master,status,OFF,stopped waiting",
    "master,enabled,OFF,asynchronous",
    "source,wait_no_replica,OFF,wait_no_replica is OFF",
    "source,timeout,10000,source_timeout is 10000"
  })
  void whatAPromotionCouldLoseIsWarnedOf(String side, String name, String value, String said) {
    Map.of(
            "enabled", "ON",
            "status", "ON",
            "wait_point", "AFTER_SYNC",
            "timeout", "18446744073709551615",
            "wait_no_slave", "ON",
            "wait_no_replica", "ON")
        .forEach((key, safe) -> variables.put("rpl_semi_sync_" + side + "_" + key, safe));
    assertThat(semiSync.warnings(true)).isEmpty();
    variables.put("rpl_semi_sync_" + side + "_" + name, value);
    assertThat(semiSync.warnings(true)).singleElement().asString().contains(said);
  }

  @Test
  void aServerWithoutReplicasIsNotWarnedOf() {
    assertThat(semiSync.warnings(false)).isEmpty();
    variables.put("slaves_connected", "1");
    assertThat(semiSync.warnings(false)).hasSize(1);
  }
}

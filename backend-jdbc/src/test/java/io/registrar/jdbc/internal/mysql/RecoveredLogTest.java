package io.registrar.jdbc.internal.mysql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.sql.SQLException;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A new connection makes the server sync, unless that has synced since its start. */
class RecoveredLogTest {
  private final ShowingServer silent = new ShowingServer(Map::of);

  /** Each server began at position 1000, and is asked twice. */
  @ParameterizedTest
  @CsvSource({
    "os_log_fsyncs=1, '', false",
    "os_log_fsyncs=0, os_log_fsyncs=0, true",
    "'', '', true",
    "os_log_written=0, lsn_current=1000 lsn_flushed=1000, true",
    "os_log_written=50, lsn_current=1050 lsn_flushed=1000, true",
    "os_log_written=50, lsn_current=1050 lsn_flushed=1001, false",
    "'', lsn_current=1000 lsn_flushed=1000, true",
    "os_log_written=0, lsn_flushed=1000, true",
    "os_log_written=50, lsn_current=1050, true",
    // Bytes were written between the reading of two values of one answer.
    "os_log_written=50 lsn_current=1000, os_log_written=70 lsn_current=1050 lsn_flushed=1000, true"
  })
  void itWritesUnlessASyncIsCertain(String first, String second, boolean writes)
      throws SQLException {
    Iterator<Map<String, String>> answers = List.of(status(first), status(second)).iterator();
    ShowingServer server = new ShowingServer(answers::next);
    RecoveredLog.sync(server.connection());
    assertThat(server.executed)
        .hasSize(writes ? 1 : 0)
        .allMatch(sql -> sql.contains("insert into") && sql.endsWith("commit"));
  }

  @Test
  void aWriteThatFailsIsReported() {
    SQLException failure = new SQLException("Got error 5 during COMMIT", "HY000", 1180);
    silent.failures.add(failure);
    assertThatThrownBy(() -> RecoveredLog.sync(silent.connection())).isSameAs(failure);
  }

  @Test
  void anAccountThatMayNotWriteIsLeftOutsideATransaction() throws SQLException {
    silent.failures.add(new SQLException("INSERT command denied", "42000", 1142));
    RecoveredLog.sync(silent.connection());
    assertThat(silent.executed).endsWith("rollback");
  }

  private static Map<String, String> status(String values) {
    Map<String, String> status = new HashMap<>();
    for (String value : values.split(" ")) {
      if (!value.isEmpty()) {
        status.put("innodb_" + value.split("=")[0], value.split("=")[1]);
      }
    }
    return status;
  }
}

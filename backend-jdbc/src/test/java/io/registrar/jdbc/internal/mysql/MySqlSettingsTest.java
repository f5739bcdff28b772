package io.registrar.jdbc.internal.mysql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.registrar.fixture.sql.MySqlServer;
import io.registrar.jdbc.internal.DatabaseAddress;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Servers and URLs that the tests do not run are judged by what they would report. */
class MySqlSettingsTest {
  private final Map<String, String> variables =
      new HashMap<>(
          Map.of(
              "innodb_flush_log_at_trx_commit", "1",
              "log_bin", "ON",
              "sync_binlog", "1",
              "max_allowed_packet", "16777216"));

  @ParameterizedTest
  @CsvSource({
    "wsrep_on,ON",
    "sync_binlog,0",
    "sync_binlog,2",
    "binlog_format,STATEMENT",
    "innodb_read_only,ON",
    "innodb_flush_log_at_trx_commit,0",
    "innodb_flush_log_at_trx_commit,2",
    "innodb_flush_method,nosync",
    "innodb_flush_method,littlesync",
    "innodb_redo_log_enabled,OFF",
    "group_replication_group_name,aaaa"
  })
  void anUnsafeSettingIsNamed(String name, String value) throws SQLException {
    assertThat(judged().objection()).isEmpty();
    variables.put(name, value);
    MySqlSettings settings = judged();
    assertThat(settings.readOnly().or(settings::objection).orElseThrow())
        .contains(name + " is " + value);
  }

  @ParameterizedTest
  @CsvSource({
    "10.11.8-MariaDB,ON,1,true",
    "10.11.8-MariaDB,ON,3,false",
    "10.11.8-MariaDB,OFF,1,false",
    "10.11.8,ON,1,false"
  })
  void onlyAMariaDbThatWouldUndoCommitsAsAReplicaIsRefused(
      String version, String logged, String flush, boolean refused) throws SQLException {
    variables.putAll(
        Map.of("version", version, "log_bin", logged, "innodb_flush_log_at_trx_commit", flush));
    assertThat(judged().objection()).isEmpty();
    variables.put("rpl_status", "IDLE_SLAVE");
    assertThat(judged().objection().isPresent()).isEqualTo(refused);
    variables.putAll(Map.of("rpl_status", "AUTH_MASTER", "rpl_semi_sync_slave_enabled", "ON"));
    assertThat(judged().objection().isPresent()).isEqualTo(refused);
  }

  /** The session's own variables stand in for the global ones, which other tests share. */
  @ParameterizedTest
  @Tag("slow")
  @CsvSource({
    "1,1,0,0,1",
    "1,3,1,1,1",
    "3,3,1,1,1",
    "3,1,1,1,0",
    "1,2,1,1,0",
    "2,2,1,1,0",
    "0,0,1,1,0",
    "1,1,1,0,0",
    "1,1,1,2,0"
  })
  void eachCommitNoticesThatSyncsWereTurnedOff(
      int judged, int flush, int logged, int syncBinlog, String fit) throws SQLException {
    try (Connection connection = MySqlServer.shared(MySqlServer.Flavour.MARIADB).connect("");
        Statement statement = connection.createStatement()) {
      statement.execute(
          "set @read_only = 0, @judged_flush = "
              + judged
              + ", @innodb_flush_log_at_trx_commit = "
              + flush
              + ", @log_bin = "
              + logged
              + ", @sync_binlog = "
              + syncBinlog);
      ResultSet row =
          statement.executeQuery("select " + MySqlSettings.STILL_FIT.replace("@@global.", "@"));
      assertThat(row.next()).isTrue();
      assertThat(row.getString(1)).isEqualTo(fit);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"8.0.36-TiDB-v8.5.0", "8.0.40-Vitess", "5.7.44-log", "10.6.21-MariaDB"})
  void anUntestedVersionIsRefused(String version) {
    assertThatThrownBy(
            new MySqlSettings(new MySqlVariables(Map.of("version", version)))::requireKnown)
        .hasMessageContaining(version);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "//h/d?autoReconnect=true",
        "//h/d?a=b&TransactionReplay",
        "loadbalance://a,b/d",
        "//h",
        "//(host=h,password=secret)/d",
        "//h/d?password1=secret"
      })
  void aUrlThatWouldBypassTheChecksIsRefused(String url) {
    assertThatThrownBy(() -> new MySqlDialect("jdbc:mysql:" + url, Map.of()))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageNotContaining("secret");
  }

  @Test
  void theDriverSeesOneHostAtATime() {
    MySqlDialect dialect =
        new MySqlDialect("jdbc:mariadb://a,[::1]:3307/d?autoReconnect=false", Map.of());
    assertThat(dialect.address()).hasToString("a:3306,[::1]:3307/d");
    assertThat(dialect.hosts())
        .extracting(DatabaseAddress::url)
        .containsExactly(
            "jdbc:mariadb://a:3306/d?autoReconnect=false",
            "jdbc:mariadb://[::1]:3307/d?autoReconnect=false");
  }

  private MySqlSettings judged() throws SQLException {
    return new MySqlSettings(MySqlVariables.read(new ShowingServer(() -> variables).statement()));
  }
}

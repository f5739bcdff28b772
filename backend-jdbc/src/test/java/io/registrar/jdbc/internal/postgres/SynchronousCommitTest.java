package io.registrar.jdbc.internal.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.fixture.sql.PostgresServer;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Whatever the default is, a commit waits for the disks of the server and its standbys. */
class SynchronousCommitTest {
  @ParameterizedTest
  @CsvSource({"off,on", "local,on", "remote_write,on", "on,on", "remote_apply,remote_apply"})
  void onlyAStricterDefaultIsKept(String configured, String used) throws SQLException {
    try (Connection connection = PostgresServer.shared().connect("postgres");
        Statement statement = connection.createStatement()) {
      statement.execute("set synchronous_commit = " + configured);
      SessionSetup.apply(connection);
      ResultSet row = statement.executeQuery("show synchronous_commit");
      assertThat(row.next()).isTrue();
      assertThat(row.getString(1)).isEqualTo(used);
    }
  }
}

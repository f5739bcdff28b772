package io.registrar.jdbc.internal.connection;

import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Most of these URLs are well formed, so only the check for a password refuses them. */
class PasswordInUrlTest {
  @ParameterizedTest
  @ValueSource(
      strings = {
        "jdbc:postgresql://u:hunter2@127.0.0.1:1/db",
        "jdbc:postgresql://127.0.0.1:1/db?password=hunter2",
        "jdbc:postgresql://127.0.0.1:1/db?user=u&password=hunter2",
        "jdbc:postgresql://127.0.0.1:1/db;password=hunter2",
        "jdbc:mariadb://127.0.0.1:1/db?PassWord=hunter2",
        "password=hunter2"
      })
  void itIsRefusedAndNotQuoted(String url) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> JdbcOptions.readUrl(url))
        .withMessageContaining("must not hold a password")
        .withMessageNotContaining("hunter2");
  }
}

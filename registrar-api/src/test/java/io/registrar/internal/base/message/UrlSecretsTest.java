package io.registrar.internal.base.message;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UrlSecretsTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      value = {
        "--zk=zk://me:se@cret@host/a --name=b | --zk=zk://...@host/a --name=b",
        "jdbc:postgresql://h/d?sslpassword=a;b | jdbc:postgresql://h/d?sslpassword=...",
        "'jdbc:x://h/d?ssl=1&sslpassword=a'\\''b' --c | 'jdbc:x://h/d?ssl=1&sslpassword=...' --c",
        "d?keyStorePassword=a&trustStorePassword=b&c | d?keyStorePassword=...&trustStorePassword=...&c",
        "--jdbc_password_file=/etc/p --log_members=1@h:1 | --jdbc_password_file=/etc/p --log_members=1@h:1",
        "jdbc:x://h/d?sslpasswordcallback=a.B | jdbc:x://h/d?sslpasswordcallback=a.B"
      })
  void onlyTheSecretsGo(String text, String shown) {
    assertThat(UrlSecrets.hiddenIn(text)).isEqualTo(shown);
  }
}

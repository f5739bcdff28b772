package io.registrar.zookeeper;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ZooKeeperUrlTest {
  @ParameterizedTest
  @CsvSource({"secret, secret", "a%40b, a@b", "100%, 100%", "5%x, 5%x", "a%25b, a%b", "a%2b+, a++"})
  void barePercentSignInThePasswordIsLiteral(String written, String password) {
    assertThat(ZooKeeperUrl.parse("zk://me:" + written + "@host:2181/path").credentials())
        .contains(new DigestCredentials("me", password));
  }

  @Test
  void malformedPercentEscapeIsReported() {
    assertThatThrownBy(() -> ZooKeeperUrl.parse("zk://me:50%ab@host:2181/path"))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("%25")
        .hasMessageNotContaining("50%ab");
    assertThatThrownBy(() -> ZooKeeperUrl.parse("zk://host:99999/path"))
        .hasMessageContaining("'host:99999' is not host:port");
    assertThatThrownBy(() -> ZooKeeperUrl.parse("zk://me:half/secret@host:2181/path"))
        .hasMessageContaining("%2F")
        .hasMessageNotContaining("half");
  }

  @Test
  void neitherTheUrlNorItsLoginPrintsThePassword() {
    ZooKeeperUrl url = ZooKeeperUrl.parse("zk://me:hunter2@host:2181/path");

    assertThat(url).hasToString("zk://host:2181/path");
    assertThat(url.credentials().orElseThrow()).hasToString("user me");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "zk://hunter2@host/a",
        "zk://:hunter2@host/a",
        "zk://hunter2:@host/a",
        "zk://me:a@hunter2@host:port/a",
        "zookeeper://me:a@hunter2@host/a"
      })
  void noRefusalQuotesThePassword(String url) {
    assertThatThrownBy(() -> ZooKeeperUrl.parse(url))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageNotContaining("hunter2");
  }
}

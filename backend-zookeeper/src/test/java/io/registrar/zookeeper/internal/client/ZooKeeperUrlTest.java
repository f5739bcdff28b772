package io.registrar.zookeeper.internal.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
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

  @Test
  void aPathAfterEachServerIsNoticedInEverySpelling() {
    for (String server : List.of("b", "b:2181", "zk-2.example", "10.0.0.2", "u:p@b:1", "b,c")) {
      for (String path : List.of("/", "/shop", "/shop/", "/teams/shop", "/eu,us")) {
        for (int more = 1; more <= 4; more++) {
          String address = "zk://a" + path + ("," + server + path).repeat(more);
          assertThat(ServersInPath.of(ZooKeeperUrl.parse(address))).as(address).isPresent();
        }
      }
    }
    assertThat(
            List.of("/shop,b:2181", "/shop,b:2181/other", "/shop,10.0.0.2", "/shop,zk.2.example"))
        .allMatch(path -> ServersInPath.of(ZooKeeperUrl.parse("zk://a" + path)).isPresent());
  }

  @Test
  void otherCommasAndColonsInAPathAreNoServers() {
    assertThat(List.of("/", "/eu,us", "/eu,us/shop", "/ou=a,dc=b", "/shop:8080", "/v1.0,v1.1"))
        .noneMatch(path -> ServersInPath.of(ZooKeeperUrl.parse("zk://a,b" + path)).isPresent());
  }

  @Test
  void versionsAndDatesInAPathAreNoServers() {
    assertThat(List.of("/shop,v1.2.3", "/shop,1.7.0/prod", "/shop,2027.01.02", "/shop,v1.2.3.4"))
        .noneMatch(path -> ServersInPath.of(ZooKeeperUrl.parse("zk://a,b" + path)).isPresent());
  }
}

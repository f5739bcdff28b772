package io.registrar.internal.tools.login;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.net.URI;
import java.util.List;
import org.junit.jupiter.api.Test;

class MasterUrlsTest {
  private static final List<URI> GIVEN =
      List.of(URI.create("http://one/a"), URI.create("http://two/b/"));

  @Test
  void aRedirectKeepsTheGivenPath() {
    assertThat(follow("/agents?x=1")).isEqualTo("http://one/a/agents?x=1");
    assertThat(follow("http://one/agents?x=1")).isEqualTo("http://one/a/agents?x=1");
    assertThat(follow("http://two/agents?x=1")).isEqualTo("http://two/b/agents?x=1");
    assertThat(follow("http://one/c/agents?x=1")).isEqualTo("http://one/c/agents?x=1");
    assertThat(follow("http://m_3:5050/agents?x=1")).isEqualTo("http://m_3:5050/agents?x=1");
    assertThat(List.of("/sign-in", "not a URL", "mailto:x")).allMatch(to -> follow(to).isEmpty());
  }

  @Test
  void aHostMayHaveAnUnderscoreButNotWithTls() {
    assertThat(MasterUrls.isValid(URI.create("http://master_1:5050/a"))).isTrue();
    assertThat(MasterUrls.isValid(URI.create("http://master_1:port"))).isFalse();
    assertThatIOException()
        .isThrownBy(() -> MasterUrls.request(URI.create("https://master_1")))
        .withMessageContaining("use a name without _");
  }

  private static String follow(String location) {
    return MasterUrls.redirected(GIVEN.get(0), "/agents?x=1", location, GIVEN)
        .map(master -> MasterUrls.at(master, "/agents?x=1").toString())
        .orElse("");
  }
}

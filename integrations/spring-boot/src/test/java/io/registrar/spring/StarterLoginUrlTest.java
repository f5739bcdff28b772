package io.registrar.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.context.support.GenericApplicationContext;

/** The login that is taken from the application's properties. */
class StarterLoginUrlTest {
  @ParameterizedTest
  @CsvSource({
    "jdbc:postgresql://h/d, jdbc:postgresql://h/d, beside secret",
    "jdbc:postgresql://h/d?user=u&a=1&password=p%26+, jdbc:postgresql://h/d?a=1, 'u p& '",
    "jdbc:postgresql://h/d?password=1&password=a=b, jdbc:postgresql://h/d, beside a=b",
    "jdbc:postgresql://h/d?sslpassword=k, jdbc:postgresql://h/d?sslpassword=k, beside secret",
    "jdbc:mariadb://h/d?User=u&PASSWORD=5%+, jdbc:mariadb://h/d, u 5%+",
    "jdbc:mysql://h/d?user=u&password=p, jdbc:mysql://h/d, beside secret"
  })
  void isTheOneThatTheDriverWouldUse(String given, String url, String login) {
    BootDatabase database = of(given);
    assertThat(database.url().without(Set.of("user", "password"))).isEqualTo(url);
    var found = database.login();
    assertThat(found.getUserName() + " " + new String(found.getPassword())).isEqualTo(login);
  }

  @Test
  void aMalformedPasswordIsNotQuoted() {
    assertThatThrownBy(of("jdbc:postgresql://h/d?password=50%xy")::login)
        .hasMessageContaining("%25")
        .hasMessageNotContaining("xy");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "jdbc:h2:mem:x;PASSWORD=xy",
        "postgres://u:xy@h/d",
        "jdbc:postgresql://u:xy@h/d",
        "jdbc:postgresql://h/d;password=xy"
      })
  void aUrlOfAnotherFormIsRefusedWithoutQuotingItsPassword(String url) {
    assertThatThrownBy(of(url)::url)
        .hasMessageContaining("spring.datasource.username")
        .hasMessageNotContaining("xy");
  }

  @Test
  void aUrlIsPrintedWithoutItsPassword() {
    assertThat(new LoginUrl("jdbc:mariadb://h/d?Password=xy&a=1"))
        .hasToString("jdbc:mariadb://h/d?a=1");
  }

  private static BootDatabase of(String url) {
    var context = new GenericApplicationContext();
    TestPropertyValues.of(
            "spring.datasource.url=" + url,
            "spring.datasource.username=beside",
            "spring.datasource.password=secret")
        .applyTo(context);
    return BootDatabase.of(context);
  }
}

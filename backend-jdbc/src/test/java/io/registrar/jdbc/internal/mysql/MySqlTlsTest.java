package io.registrar.jdbc.internal.mysql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A URL that asks for TLS, in anybody's words, never connects in clear text. */
class MySqlTlsTest {
  @ParameterizedTest
  @ValueSource(
      strings = {
        "requireSSL=true",
        "verifyServerCertificate=true",
        "trustCertificateKeyStoreUrl=file:ca.p12",
        "serverSslCert=ca.pem",
        "ssl=true",
        "ssl",
        "usessl=TRUE",
        "ssl-mode=VERIFY_CA",
        " sslMode=REQUIRED",
        "sslMode =REQUIRED",
        "amp;sslMode=REQUIRED",
        "ssl%4Dode=REQUIRED",
        "sslMode=verify-full&sslMode=disable"
      })
  void wordsThatTheDriverWouldIgnoreAreRefused(String parameters) {
    assertThatThrownBy(() -> new MySqlDialect("jdbc:mariadb://h/d?a=b&" + parameters, Map.of()))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContainingAll(
            parameters.split("=")[0].replace("amp;", "").strip() + " asks for TLS",
            "sslMode=VERIFY_IDENTITY");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "sslMode=VERIFY_IDENTITY",
        "sslMode=REQUIRED&verifyServerCertificate=true",
        "useSSL=true",
        "useSSL=true&requireSSL=true",
        "useSSL=false&trustCertificateKeyStoreUrl=file:ca.p12",
        "sslMode=DISABLED",
        "requireSSL=false"
      })
  void wordsThatBothDriversFollowAreAccepted(String parameters) {
    for (String scheme : new String[] {"jdbc:mariadb:", "jdbc:mysql:"}) {
      assertThat(new MySqlDialect(scheme + "//h/d?" + parameters, Map.of()).hosts().get(0).url())
          .contains(parameters);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "a=b, requireSSL, true",
    "a=b, trustStorePassword, a&socketFactory=b",
    "serverSslCert=ca.pem, sslMode, verify-full",
    "serverSslCert=ca.pem, sslMode, disable"
  })
  void whatAPoolConnectsWithIsAcceptedAndStaysOutOfTheUrl(String url, String name, String value) {
    String text = "jdbc:mariadb://h:3306/d?" + url;
    assertThat(new MySqlDialect(text, Map.of(name, value)).hosts().get(0).url()).isEqualTo(text);
  }

  @Test
  void otherPropertiesDoNotExcuseTheUrl() {
    Map<String, String> beside = Map.of("trustStoreType", "PKCS12");
    assertThatThrownBy(() -> new MySqlDialect("jdbc:mariadb://h/d?requireSSL=true", beside))
        .hasMessageContaining("requireSSL asks for TLS");
  }
}

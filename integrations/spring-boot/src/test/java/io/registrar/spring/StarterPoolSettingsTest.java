package io.registrar.spring;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.context.support.GenericApplicationContext;

/** The pools and drivers that {@code PoolSettingsOnBootTest} does not run. */
class StarterPoolSettingsTest {
  @ParameterizedTest
  @CsvSource({
    "sslMode, true",
    "trustStorePassword, true",
    "tlsVersions, true",
    "keyStore, true",
    "keyPassword, true",
    "pemKeyAlgorithm, true",
    "serverCertificate, true",
    "cipherSuites, true",
    "fipsCompliantJsse, true",
    "gssEncMode, true",
    "scramMaxIterations, true",
    "channelBinding, true",
    "requireAuth, true",
    "allowPublicKeyRetrieval, true",
    "azure.clientId, true",
    "useServerPrepStmts, false",
    "sessionVariables, false",
    "password, false"
  })
  void onlySettingsOfTlsAndLoginsAreTaken(String name, boolean taken) {
    assertThat(PoolSecurity.among(Map.of(name, "a&b\n"), new LoginUrl("jdbc:mariadb://h/d")))
        .isEqualTo(taken ? Map.of(name, "a&b\n") : Map.of());
  }

  @Test
  void whatPostgresDoesNotKnowIsTakenForAPlugin() {
    var settings = Map.of("tenant", "a", "prepareThreshold", "1");

    assertThat(PoolSecurity.among(settings, new LoginUrl("jdbc:postgresql://h/d")))
        .containsOnlyKeys("tenant");
  }

  @ParameterizedTest
  @CsvSource({
    "authenticationPluginClassName, cloud.Tokens, false",
    "authenticationPlugins, cloud.Tokens, false",
    "defaultAuthenticationPlugin, cloud.Tokens, false",
    "defaultAuthenticationPlugin, caching_sha2_password, true",
    "defaultAuthenticationPlugin, com.mysql.cj.protocol.a.authentication.Sha256PasswordPlugin, true",
    "disabledAuthenticationPlugins, cloud.Tokens, true",
    "restrictedAuth, client_ed25519, true",
    "requireAuth, scram-sha-256, true"
  })
  void aPasswordOfOurOwnDisplacesOnlyAPluginThatSuppliesOne(
      String name, String value, boolean kept) {
    assertThat(PoolSecurity.withoutPasswordPlugin(Map.of(name, value)).containsKey(name))
        .isEqualTo(kept);
  }

  @ParameterizedTest
  @CsvSource({"postgresql, a b", "mariadb, a+b", "mysql, beside"})
  void aPoolsOwnUrlRanksAsItsDriverHasIt(String scheme, String value) {
    assertThat(new LoginUrl("jdbc:" + scheme + "://h/d?x=a+b").merged(Map.of("x", "beside")))
        .isEqualTo(Map.of("x", value));
  }

  @ParameterizedTest
  @CsvSource({"connection-properties.sslmode", "connection-factory-properties.sslMode"})
  void ucpHasTwoMaps(String name) {
    Binder settings = Binder.get(with("oracleucp." + name + "=require").getEnvironment());
    assertThat(Pool.ORACLEUCP.driverProperties(settings)).containsEntry("sslmode", "require");
  }

  @Test
  void mariaDbsSettingsGoToMariaDbsDriver() {
    var context = with("driver-class-name=org.mariadb.jdbc.Driver");
    var url = new LoginUrl("jdbc:mysql://h/d?permitMysqlScheme");
    assertThat(new ActivePool(context, BootDatabase.of(context)).understood(url).text())
        .isEqualTo("jdbc:mariadb://h/d?permitMysqlScheme");
  }

  private static GenericApplicationContext with(String setting) {
    var context = new GenericApplicationContext();
    TestPropertyValues.of("spring.datasource." + setting).applyTo(context);
    context.refresh();
    return context;
  }
}

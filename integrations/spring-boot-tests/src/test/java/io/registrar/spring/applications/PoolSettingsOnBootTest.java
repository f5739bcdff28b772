package io.registrar.spring.applications;

import static io.registrar.fixture.sql.PostgresServer.PASSWORD;
import static io.registrar.fixture.sql.PostgresServer.USER;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.zaxxer.hikari.HikariDataSource;
import io.registrar.fixture.sql.PostgresServer;
import io.registrar.jdbc.JdbcLogin;
import io.registrar.leader.LeaderElector;
import java.net.PasswordAuthentication;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Properties;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.postgresql.plugin.AuthenticationPlugin;
import org.postgresql.plugin.AuthenticationRequestType;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.Environment;
import org.springframework.jdbc.datasource.DelegatingDataSource;

/**
 * Registrar logs in where the real pool does, and nowhere else. The server has no TLS, so it is
 * refused exactly if {@code sslmode=require} reaches the driver.
 */
@Tag("slow")
class PoolSettingsOnBootTest {
  private static final Duration LONG = Duration.ofMinutes(1);
  private static final String NO_TLS = "does not support SSL";
  private static final String TOMCAT = "type=org.apache.tomcat.jdbc.pool.DataSource|";
  private static final String DBCP2 = "type=org.apache.commons.dbcp2.BasicDataSource|";
  private static final String HIKARI = "hikari.data-source-properties.";
  private static final String PLUGIN =
      HIKARI
          + "authenticationPluginClassName=io.registrar.spring.applications.PoolSettingsOnBootTest$Tokens|";

  @EnableAutoConfiguration
  static class BootsPool {}

  @EnableAutoConfiguration
  static class OwnPool {
    @Bean
    @ConfigurationProperties("spring.datasource.hikari")
    DataSource pool(Environment settings, LeaderElector madeFirst) {
      var pool = new HikariDataSource();
      pool.setJdbcUrl(settings.getProperty("spring.datasource.url"));
      pool.setUsername(USER);
      pool.setPassword(PASSWORD);
      return pool;
    }
  }

  @EnableAutoConfiguration
  static class HiddenPool {
    @Bean
    DataSource pool(Environment settings) {
      var pool = new org.apache.tomcat.jdbc.pool.DataSource();
      pool.setDriverClassName("org.postgresql.Driver");
      pool.setUrl(settings.getProperty("spring.datasource.url"));
      pool.setConnectionProperties(
          settings.getProperty("spring.datasource.tomcat.connection-properties"));
      return new DelegatingDataSource(pool);
    }
  }

  /** Stands for a cloud's plugin, which has settings of its own. */
  public static final class Tokens implements AuthenticationPlugin {
    private final String token;

    public Tokens(Properties given) {
      token = given.getProperty("token", "wrong");
    }

    @Override
    public char[] getPassword(AuthenticationRequestType type) {
      return token.toCharArray();
    }
  }

  private final PostgresServer server = PostgresServer.shared();
  private final String url;
  @TempDir Path work;

  PoolSettingsOnBootTest() throws SQLException {
    url = server.url(server.createDatabase());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "tomcat.connection-properties=ssl=true|dbcp2.connection-properties=ssl=true",
        TOMCAT + HIKARI + "sslmode=require|hikari.jdbc-url=URL?ssl=true",
        TOMCAT + "tomcat.connection-properties=sslmode=require|tomcat.db-properties.sslmode=allow",
        DBCP2 + HIKARI + "sslmode=require",
        DBCP2 + "dbcp2.connection-properties=a=1; sslmode=require",
        "type=org.springframework.jdbc.datasource.SimpleDriverDataSource|" + HIKARI + "ssl=true",
        "url=URL?sslmode=disable|" + HIKARI + "sslmode=require",
        HIKARI + "currentSchema=absent",
        PLUGIN + HIKARI + "token=" + PASSWORD + "|password=wrong"
      })
  void bothConnect(String settings) throws Exception {
    assertBothConnect(application(BootsPool.class, settings));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        HIKARI + "sslmode=require|tomcat.db-properties.sslmode=disable",
        "hikari.jdbc-url=URL?ssl",
        TOMCAT + "tomcat.connection-properties=a=1;sslmode : require",
        TOMCAT + "tomcat.connection-properties=a=1\nsslmode=require",
        TOMCAT + "tomcat.url=URL?sslmode=require|tomcat.db-properties.sslmode=disable",
        DBCP2 + "dbcp2.connection-properties=a=1;sslmode=require"
      })
  void bothRefuse(String settings) {
    assertBothRefuse(application(BootsPool.class, settings));
  }

  @Test
  void anOwnPoolIsToldByItsPropertiesWithoutBeingMade() throws Exception {
    assertBothConnect(application(OwnPool.class, "tomcat.connection-properties=ssl=true"));
    assertBothRefuse(application(OwnPool.class, HIKARI + "sslmode=require"));
  }

  @Test
  void settingsForTheDriversOwnDataSourceCount() {
    String type = "hikari.data-source-class-name=org.postgresql.ds.PGSimpleDataSource|";
    assertBothRefuse(
        application(OwnPool.class, type + HIKARI + "url=URL|" + HIKARI + "sslMode=require"));
  }

  @Test
  void anUnknownPoolMayBeAny() {
    assertBothRefuse(application(HiddenPool.class, "tomcat.connection-properties=ssl=true"));
  }

  @Test
  void connectionDetailsReplaceThePoolsOwnUrl() throws Exception {
    var application = application(BootsPool.class, "hikari.jdbc-url=URL?sslmode=require");
    assertBothConnect(withBean(application, new ConnectionDetails(url, USER, PASSWORD)));
  }

  @Test
  void thePoolsPluginDoesNotOverrideAPasswordOfOurOwn() throws Exception {
    String file = "registrar.options.jdbc-password-file=" + server.passwordFile();
    assertLeads(application(BootsPool.class, PLUGIN).properties(file));
    JdbcLogin login = () -> new PasswordAuthentication(USER, PASSWORD.toCharArray());
    assertLeads(withBean(application(BootsPool.class, PLUGIN), login));
  }

  @Test
  void aUserOfOurOwnKeepsThePlugin() throws Exception {
    var application = application(BootsPool.class, PLUGIN + HIKARI + "token=" + PASSWORD);
    assertLeads(application.properties("registrar.options.jdbc-user=" + USER));
  }

  /** The settings are those of {@code spring.datasource}, with a bar between them. */
  private SpringApplicationBuilder application(Class<?> source, String settings) {
    Properties all = new Properties();
    String login = "url=URL|username=" + USER + "|password=" + PASSWORD + "|";
    for (String setting : (login + settings).replace("URL", url).split("\\|", 0)) {
      String[] parts = setting.split("=", 2);
      all.setProperty("spring.datasource." + parts[0], parts[1]);
    }
    all.setProperty("registrar.work-dir", work.toString());
    return new SpringApplicationBuilder(source)
        .web(WebApplicationType.NONE)
        .properties(all)
        .properties("spring.main.banner-mode=off", "spring.main.keep-alive=false")
        .properties("registrar.storage=jdbc");
  }

  private static SpringApplicationBuilder withBean(SpringApplicationBuilder to, Object bean) {
    return to.initializers(context -> context.getBeanFactory().registerSingleton("given", bean));
  }

  private static void assertLeads(SpringApplicationBuilder application) throws Exception {
    try (var context = application.run()) {
      assertThat(context.getBean(LeaderElector.class).awaitLead(LONG)).isNotNull();
    }
  }

  private static void assertBothConnect(SpringApplicationBuilder application) throws Exception {
    try (var context = application.run()) {
      context.getBean(DataSource.class).getConnection().close();
      assertThat(context.getBean(LeaderElector.class).awaitLead(LONG)).isNotNull();
    }
  }

  private static void assertBothRefuse(SpringApplicationBuilder application) {
    try (var context = application.run()) {
      assertThatThrownBy(context.getBean(DataSource.class)::getConnection)
          .hasStackTraceContaining(NO_TLS);
      LeaderElector elector = context.getBean(LeaderElector.class);
      await()
          .atMost(LONG)
          .until(
              () ->
                  elector.health().explanation().contains(NO_TLS)
                      || elector.registrar().isPresent());
      assertThat(elector.registrar()).isEmpty();
    }
  }
}

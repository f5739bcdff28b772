package io.registrar.spring.applications;

import static io.registrar.fixture.sql.PostgresServer.PASSWORD;
import static io.registrar.fixture.sql.PostgresServer.USER;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.registrar.fixture.sql.PostgresServer;
import io.registrar.jdbc.JdbcLogin;
import io.registrar.leader.LeaderElector;
import java.net.PasswordAuthentication;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;

/** The SQL storage finds the application's database, on a server that asks for passwords. */
class DatabaseOnBootTest {
  @EnableAutoConfiguration
  static class WithDataSource {}

  private final PostgresServer server = PostgresServer.shared();
  private final String url;
  @TempDir Path work;

  DatabaseOnBootTest() throws SQLException {
    url = server.url(server.createDatabase());
  }

  /** With a {@code DataSource}, Boot itself makes connection details of the properties. */
  @ParameterizedTest
  @ValueSource(classes = {WithDataSource.class, WithoutDatabase.class})
  void thePropertiesSuffice(Class<?> source) throws Exception {
    lead(application(source, url, USER, PASSWORD));
  }

  @Test
  void connectionDetailsOverrideTheProperties() throws Exception {
    var application = application(WithDataSource.class, server.url("absent"), "nobody", "wrong");
    lead(withBean(application, new ConnectionDetails(url, USER, PASSWORD)));
  }

  @Test
  void aBeanSuppliesTheLogin() throws Exception {
    JdbcLogin login = () -> new PasswordAuthentication(USER, PASSWORD.toCharArray());
    lead(withBean(application(WithDataSource.class, url, "nobody", "wrong"), login));
  }

  @Test
  void theApplicationsPasswordDoesNotGoToAUrlOfOurOwn() {
    var application =
        application(WithDataSource.class, url, USER, PASSWORD)
            .properties("registrar.options.jdbc-url=" + url, "registrar.options.jdbc-user=" + USER)
            .properties("registrar.fetch-timeout=5s");
    assertThatThrownBy(() -> lead(application)).hasStackTraceContaining("no password was provided");
  }

  @Test
  void aTestOnH2IsToldWhatToUse() {
    assertThatThrownBy(() -> lead(application(WithoutDatabase.class, "jdbc:h2:mem:test", "sa", "")))
        .hasStackTraceContaining("registrar.storage=in_memory");
  }

  private SpringApplicationBuilder application(
      Class<?> source, String at, String user, String password) {
    return new SpringApplicationBuilder(source)
        .web(WebApplicationType.NONE)
        .properties(
            Map.of(
                "spring.main.banner-mode",
                "off",
                "spring.datasource.url",
                at,
                "spring.datasource.username",
                user,
                "spring.datasource.password",
                password,
                "registrar.storage",
                "jdbc",
                "registrar.work-dir",
                work.toString()));
  }

  private static SpringApplicationBuilder withBean(SpringApplicationBuilder to, Object bean) {
    return to.initializers(context -> context.getBeanFactory().registerSingleton("given", bean));
  }

  private static void lead(SpringApplicationBuilder application) throws Exception {
    try (var context = application.run()) {
      LeaderElector elector = context.getBean(LeaderElector.class);
      elector.awaitLead(Duration.ofMinutes(1));
      assertThat(elector.registrar()).isPresent();
    }
  }
}

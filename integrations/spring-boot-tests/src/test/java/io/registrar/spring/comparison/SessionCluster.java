package io.registrar.spring.comparison;

import static io.registrar.fixture.sql.PostgresServer.PASSWORD;
import static io.registrar.fixture.sql.PostgresServer.USER;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.awaitility.Awaitility.await;

import com.zaxxer.hikari.HikariDataSource;
import io.registrar.fixture.sql.PostgresServer;
import io.registrar.leader.LeaderElector;
import io.registrar.spi.UnavailableException;
import io.registrar.spring.comparison.SessionFilters.Fate;
import io.registrar.spring.comparison.SessionFilters.Habit;
import io.registrar.spring.comparison.SessionFilters.Visit;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import org.springframework.boot.SpringApplication;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.core.io.ClassPathResource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.init.ResourceDatabasePopulator;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.session.jdbc.JdbcIndexedSessionRepository;
import org.springframework.test.util.ReflectionTestUtils;
import org.springframework.transaction.support.TransactionTemplate;

/** A leader and a standby on each server, with their sessions in PostgreSQL. */
final class SessionCluster implements AutoCloseable {
  static final Setup LEADER = Setup.TOMCAT_NATIVE;
  static final Setup TOMCAT = Setup.TOMCAT_NONE;
  static final Setup JETTY = Setup.JETTY_NONE;

  private static final Duration PATIENCE = Duration.ofMinutes(1);

  /** The answer as it was sent, and the user that a filter read at the end of each dispatch. */
  record Outcome(String answer, List<String> users) {}

  private final Map<Setup, ConfigurableApplicationContext> instances = new EnumMap<>(Setup.class);
  private final SessionFilters filters = new SessionFilters();
  private final HikariDataSource database = new HikariDataSource();
  final JdbcTemplate sql = new JdbcTemplate(database);
  final JdbcIndexedSessionRepository store =
      new JdbcIndexedSessionRepository(
          sql, new TransactionTemplate(new JdbcTransactionManager(database)));

  void start(Path work) throws SQLException {
    PostgresServer server = PostgresServer.shared();
    database.setJdbcUrl(server.url(server.createDatabase()));
    database.setUsername(USER);
    database.setPassword(PASSWORD);
    database.setMaximumPoolSize(3);
    var schema = new ClassPathResource("org/springframework/session/jdbc/schema-postgresql.sql");
    new ResourceDatabasePopulator(schema).execute(database);
    for (Setup setup : List.of(LEADER, TOMCAT, JETTY)) {
      ConfigurableApplicationContext instance = run(setup, work);
      instances.put(setup, instance);
      LeaderElector elector = instance.getBean(LeaderElector.class);
      await()
          .atMost(PATIENCE)
          .ignoreException(UnavailableException.class) // the storage is not yet open
          .until(() -> (setup == LEADER ? elector.registrar() : elector.leader()).isPresent());
    }
  }

  private ConfigurableApplicationContext run(Setup setup, Path work) {
    List<String> arguments = new ArrayList<>(setup.arguments());
    arguments.removeIf(argument -> argument.contains("context-path"));
    arguments.add("--spring.datasource.url=" + database.getJdbcUrl());
    arguments.add("--spring.datasource.username=" + USER);
    arguments.add("--spring.datasource.password=" + PASSWORD);
    arguments.add("--registrar.storage=jdbc");
    arguments.add("--registrar.options.jdbc-lease=120s"); // the lead must not move
    arguments.add("--registrar.work-dir=" + work.resolve(setup.name()));
    arguments.add("--registrar.forward.exempt=/exempt");
    var application = new SpringApplication(SessionShop.class);
    application.addInitializers(
        (GenericApplicationContext context) -> {
          setup.addServerTo(context);
          context.getBeanFactory().registerSingleton("store", store);
          context.getBeanFactory().registerSingleton("filters", filters);
        });
    return application.run(arguments.toArray(String[]::new));
  }

  /** Returns once the last dispatch has ended, which may be after the client has its answer. */
  Outcome send(Setup to, String path, String session, Fate fate, Habit habit) throws IOException {
    ConfigurableApplicationContext instance = requireNonNull(instances.get(to));
    Object connections = instance.getBean("registrarLeaderConnections");
    var visit =
        new Visit(fate, habit, () -> ReflectionTestUtils.invokeMethod(connections, "close"));
    String request =
        String.join(
            "\r\n",
            (habit == Habit.TURNS_INTO_POST ? "GET " : "POST ") + path + " HTTP/1.1",
            "Host: localhost",
            "Connection: close",
            "Cookie: SESSION=" + Base64.getEncoder().encodeToString(session.getBytes(UTF_8)),
            "Visit: " + filters.expect(visit),
            "\r\n");
    int port = instance.getEnvironment().getRequiredProperty("local.server.port", Integer.class);
    // An HTTP client would hide a broken answer, and might repeat a GET.
    try (var socket = new Socket(InetAddress.getByName("127.0.0.1"), port)) {
      socket.setSoTimeout((int) PATIENCE.toMillis());
      socket.getOutputStream().write(request.getBytes(UTF_8));
      String answer = new String(socket.getInputStream().readAllBytes(), UTF_8);
      boolean errorPage = fate == Fate.BROKEN_STREAM && to == TOMCAT;
      int dispatches = errorPage || habit == Habit.DISPATCHES ? 2 : 1;
      await()
          .atMost(PATIENCE)
          .pollInterval(Duration.ofMillis(2))
          .until(visit::ended, ended -> ended.size() >= dispatches);
      return new Outcome(answer, visit.users());
    }
  }

  @Override
  public void close() {
    instances.values().parallelStream().forEach(ConfigurableApplicationContext::close);
    database.close();
  }
}

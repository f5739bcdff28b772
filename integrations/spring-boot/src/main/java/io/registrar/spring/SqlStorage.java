package io.registrar.spring;

import io.registrar.jdbc.DriverProperties;
import io.registrar.jdbc.JdbcLogin;
import io.registrar.jdbc.JdbcStorageProvider;
import io.registrar.leader.ElectorBuilder;
import io.registrar.leader.LeaderElector;
import io.registrar.spi.OptionSpelling;
import io.registrar.spring.internal.RegistrarProperties;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import org.springframework.context.ApplicationContext;
import org.springframework.util.Assert;

/**
 * Finds the database and the login. Each is what {@code registrar.options} or a {@link JdbcLogin}
 * bean says, or else the application's own. Its password never goes to another database.
 */
final class SqlStorage {
  private static final String URL = "jdbc_url";
  private static final String USER = "jdbc_user";
  private static final String PASSWORD_FILE = "jdbc_password_file";

  private SqlStorage() {}

  static ElectorBuilder elector(RegistrarProperties given, ApplicationContext context) {
    Map<String, String> options = new LinkedHashMap<>(given.options());
    JdbcLogin login = context.getBeanProvider(JdbcLogin.class).getIfAvailable();
    Assert.state(
        login == null || !options.containsKey(PASSWORD_FILE),
        "a JdbcLogin bean supplies the password: leave out registrar.options.jdbc-password-file");
    OptionSpelling spelling = PropertySpelling.STORAGE;
    Map<String, String> driverProperties = Map.of();
    if (!options.containsKey(URL)) {
      BootDatabase database = BootDatabase.of(context);
      var pool = new ActivePool(context, database);
      LoginUrl url = database.url();
      driverProperties = PoolSecurity.among(pool.driverSettings(), url);
      if (options.containsKey(PASSWORD_FILE) || login != null) {
        driverProperties = PoolSecurity.withoutPasswordPlugin(driverProperties);
      }
      if (!driverProperties.isEmpty()) { // only the pool's driver is sure to understand them
        url = pool.understood(url);
      }
      options.put(URL, url.without(Set.of("user", "password")));
      spelling = name -> name.equals(URL) ? BootDatabase.URL : PropertySpelling.STORAGE.of(name);
      if (options.containsKey(USER) || options.containsKey(PASSWORD_FILE) || login != null) {
        database.user().ifPresent(user -> options.putIfAbsent(USER, user));
      } else {
        login = database::login;
      }
    } else if (login != null) { // a user in the URL would override the bean's
      LoginUrl url = new LoginUrl(options.get(URL));
      url.parameter("user").ifPresent(user -> options.put(USER, user));
      options.put(URL, url.without(Set.of("user")));
    }
    JdbcStorageProvider provider =
        login == null ? new JdbcStorageProvider() : JdbcStorageProvider.withLogin(login);
    if (!driverProperties.isEmpty()) {
      provider = DriverProperties.addedTo(provider, driverProperties);
    }
    return LeaderElector.on(provider, Path.of(given.workDir()), options).spelling(spelling);
  }
}

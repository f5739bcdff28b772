package io.registrar.spring;

import java.lang.reflect.Method;
import java.net.PasswordAuthentication;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.ApplicationContext;
import org.springframework.core.env.Environment;
import org.springframework.util.Assert;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * The application's database: what its bean of Boot's connection details says, as Testcontainers
 * and Docker Compose make one, or else {@code spring.datasource}. Each call asks anew.
 */
final class BootDatabase {
  static final String URL = "spring.datasource.url";

  private static final Logger LOG = LoggerFactory.getLogger(BootDatabase.class);

  /** In Boot 4 and in Boot 3. */
  private static final List<String> DETAILS =
      List.of(
          "org.springframework.boot.jdbc.autoconfigure.JdbcConnectionDetails",
          "org.springframework.boot.autoconfigure.jdbc.JdbcConnectionDetails");

  private enum Detail {
    URL("getJdbcUrl", "url"),
    USER("getUsername", "username"),
    PASSWORD("getPassword", "password");

    private final String method;
    private final String property;

    Detail(String method, String property) {
      this.method = method;
      this.property = "spring.datasource." + property;
    }
  }

  private final Function<Detail, Optional<String>> details;
  private final Class<?> source;

  private BootDatabase(Function<Detail, Optional<String>> details, Class<?> source) {
    this.source = source;
    this.details = details.andThen(value -> value.filter(text -> !text.isEmpty()));
  }

  static BootDatabase of(ApplicationContext context) {
    Environment settings = context.getEnvironment();
    warnOfPoolSettings(Binder.get(settings));
    ClassLoader loader = context.getClassLoader();
    return DETAILS.stream()
        .filter(name -> ClassUtils.isPresent(name, loader))
        .flatMap(name -> ofBean(ClassUtils.resolveClassName(name, loader), context).stream())
        .findFirst()
        .orElseGet(
            () ->
                new BootDatabase(
                    it -> Optional.ofNullable(settings.getProperty(it.property)),
                    Environment.class));
  }

  private static Optional<BootDatabase> ofBean(Class<?> type, ApplicationContext context) {
    return Optional.ofNullable(context.getBeanProvider(type).getIfAvailable())
        .map(bean -> new BootDatabase(detail -> ask(type, bean, detail), bean.getClass()));
  }

  private static Optional<String> ask(Class<?> type, Object bean, Detail detail) {
    Method method = ClassUtils.getMethod(type, detail.method);
    return Optional.ofNullable((String) ReflectionUtils.invokeMethod(method, bean));
  }

  /** Without them, the tables could land in another database or schema. */
  private static void warnOfPoolSettings(Binder settings) {
    String pool = "spring.datasource.hikari.";
    Stream.concat(
            Stream.of("jdbc-url", "username", "password", "schema")
                .filter(name -> settings.bind(pool + name, String.class).isBound()),
            Stream.of("data-source-properties")
                .filter(name -> settings.bind(pool + name, Map.class).isBound()))
        .forEach(
            name ->
                LOG.warn(
                    "Registrar opens its own connections, and ignores {}{}, apart from any settings"
                        + " of TLS. If it needs the rest, say the same in spring.datasource.url, username or password.",
                    pool,
                    name));
  }

  /** Whether a bean gives the details, other than the one that Boot makes of the properties. */
  boolean replacesTheProperties() {
    return source != Environment.class
        && !source.getSimpleName().equals("PropertiesJdbcConnectionDetails");
  }

  /** The messages do not quote it, since it may hold a password in any form. */
  LoginUrl url() {
    String missing = "registrar.storage=jdbc needs " + URL + " or registrar.options.jdbc-url";
    String url =
        details.apply(Detail.URL).orElseThrow(() -> new IllegalArgumentException(missing)).strip();
    Assert.isTrue(
        url.matches("(?s)jdbc:(postgresql|mariadb|mysql):[^@;?]*(\\?.*)?"),
        "Registrar cannot use "
            + URL
            + ". Write it as jdbc:postgresql://HOST/DATABASE, or with mariadb or mysql, and the login"
            + " in spring.datasource.username and password; or give Registrar a URL of its own in"
            + " registrar.options.jdbc-url. In a test on H2 or another embedded database, set"
            + " registrar.storage=in_memory");
    return new LoginUrl(url);
  }

  Optional<String> user() {
    return asTheDriverChooses(Detail.USER, "user");
  }

  PasswordAuthentication login() {
    String password = asTheDriverChooses(Detail.PASSWORD, "password").orElse("");
    return new PasswordAuthentication(user().orElse(""), password.toCharArray());
  }

  private Optional<String> asTheDriverChooses(Detail beside, String parameter) {
    LoginUrl url = url();
    return url.yieldsToProperties()
        ? details.apply(beside).or(() -> url.parameter(parameter))
        : url.parameter(parameter).or(() -> details.apply(beside));
  }
}

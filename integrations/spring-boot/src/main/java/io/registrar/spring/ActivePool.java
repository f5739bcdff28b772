package io.registrar.spring;

import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import javax.sql.DataSource;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.ApplicationContext;
import org.springframework.util.ClassUtils;

/**
 * Tells from the definitions of the {@code DataSource} beans whose properties are in use. It makes
 * no bean, because a {@code DataSource} may be lazy, or need the elector.
 */
final class ActivePool {
  /** In the name of each configuration by which Boot makes a pool. */
  private static final String BOOTS = ".DataSourceConfiguration$";

  private final ApplicationContext context;
  private final Binder settings;
  private final BootDatabase database;

  ActivePool(ApplicationContext context, BootDatabase database) {
    this.context = context;
    this.settings = Binder.get(context.getEnvironment());
    this.database = database;
  }

  /** What the pool's driver reads, apart from {@code spring.datasource.url}. */
  Map<String, String> driverSettings() {
    List<String> beans = beans();
    if (beans.isEmpty()
        || !beans.stream().allMatch(it -> isGeneric(it) || poolOf(it).isPresent())) {
      return withUrlOf(Pool.HIKARI, Pool.anyDriverProperties(settings));
    }
    Map<String, String> all = new HashMap<>();
    for (String bean : beans) {
      poolOf(bean).ifPresent(pool -> all.putAll(driverSettings(bean, pool)));
    }
    return all;
  }

  /**
   * Boot gives its own pool the URL of a bean of connection details, whatever the properties say.
   */
  private Map<String, String> driverSettings(String bean, Pool pool) {
    Map<String, String> properties = pool.driverProperties(settings);
    return factoryOf(bean).contains(BOOTS) && database.replacesTheProperties()
        ? properties
        : withUrlOf(pool, properties);
  }

  /** The URL as the pool's driver understands it: MariaDB's may be given one for MySQL. */
  LoginUrl understood(LoginUrl url) {
    String driver =
        beans().stream()
            .flatMap(bean -> poolOf(bean).stream())
            .flatMap(pool -> pool.text(settings, "driver-class-name").stream())
            .findFirst()
            .orElseGet(
                () ->
                    context
                        .getEnvironment()
                        .getProperty("spring.datasource.driver-class-name", ""));
    return driver.startsWith("org.mariadb.") ? url.forMariaDb() : url;
  }

  private Map<String, String> withUrlOf(Pool pool, Map<String, String> properties) {
    return pool.ownUrl(settings)
        .map(url -> understood(new LoginUrl(url)).merged(properties))
        .orElse(properties);
  }

  private List<String> beans() {
    return List.of(context.getBeanNamesForType(DataSource.class, true, false));
  }

  /** By the properties that are bound to the bean, or else by its type. */
  private Optional<Pool> poolOf(String bean) {
    if (isGeneric(bean)) {
      return Optional.empty();
    }
    var bound = context.findAnnotationOnBean(bean, ConfigurationProperties.class, false);
    Class<?> type = context.getType(bean, false);
    return find(pool -> bound != null && pool.prefix.equals(bound.prefix()))
        .or(() -> find(pool -> type != null && isA(type, pool)));
  }

  /** Boot binds no pool's properties to a {@code spring.datasource.type} that it does not know. */
  private boolean isGeneric(String bean) {
    return factoryOf(bean).endsWith(BOOTS + "Generic");
  }

  private String factoryOf(String bean) {
    return context.getAutowireCapableBeanFactory() instanceof ConfigurableListableBeanFactory beans
            && beans.containsBeanDefinition(bean)
        ? String.valueOf(beans.getBeanDefinition(bean).getFactoryBeanName())
        : "";
  }

  private static Optional<Pool> find(Predicate<Pool> wanted) {
    return Arrays.stream(Pool.values()).filter(wanted).findFirst();
  }

  private boolean isA(Class<?> type, Pool pool) {
    ClassLoader loader = context.getClassLoader();
    return ClassUtils.isPresent(pool.type, loader)
        && ClassUtils.resolveClassName(pool.type, loader).isAssignableFrom(type);
  }
}

package io.registrar.spring;

import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.function.UnaryOperator;
import org.springframework.beans.BeanUtils;
import org.springframework.beans.BeanWrapperImpl;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.util.ClassUtils;

/** The connection pools that Boot has properties for, and how each reads those for its driver. */
enum Pool {
  HIKARI("com.zaxxer.hikari.HikariDataSource", "jdbc-url"),
  TOMCAT("org.apache.tomcat.jdbc.pool.DataSource", "url"),
  DBCP2("org.apache.commons.dbcp2.BasicDataSource", "url"),
  ORACLEUCP("oracle.ucp.jdbc.PoolDataSource", "url");

  private static final String TOMCATS_READER = "org.apache.tomcat.jdbc.pool.PoolProperties";
  private static final String LIST = "connection-properties";

  final String type;
  final String prefix = "spring.datasource." + name().toLowerCase(Locale.ROOT);
  private final String url;

  Pool(String type, String url) {
    this.type = type;
    this.url = url;
  }

  /** The properties that this pool gives its driver. */
  Map<String, String> driverProperties(Binder settings) {
    Map<String, String> all = new HashMap<>();
    switch (this) {
      case HIKARI -> {
        Map<String, String> given = map(settings, "data-source-properties");
        all.putAll(text(settings, "data-source-class-name").isEmpty() ? given : ofSetters(given));
      }
      case TOMCAT -> {
        text(settings, LIST).ifPresent(list -> all.putAll(asTomcatReads(list)));
        all.putAll(map(settings, "db-properties"));
      }
      case DBCP2 -> text(settings, LIST).ifPresent(list -> all.putAll(split(list, it -> it)));
      case ORACLEUCP -> {
        all.putAll(ofSetters(map(settings, "connection-factory-properties")));
        all.putAll(map(settings, LIST));
      }
    }
    return all;
  }

  /** The URL that this pool has in place of {@code spring.datasource.url}. */
  Optional<String> ownUrl(Binder settings) {
    return text(settings, url);
  }

  Optional<String> text(Binder settings, String name) {
    return Optional.ofNullable(settings.bind(prefix + "." + name, String.class).orElse(null));
  }

  /**
   * For an unknown pool: whatever Hikari, Tomcat's pool or DBCP2 might be given, read leniently.
   */
  static Map<String, String> anyDriverProperties(Binder settings) {
    Map<String, String> all = HIKARI.driverProperties(settings);
    all.putAll(TOMCAT.map(settings, "db-properties"));
    TOMCAT.text(settings, LIST).ifPresent(list -> all.putAll(asTomcatReads(list)));
    DBCP2.text(settings, LIST).ifPresent(list -> all.putAll(split(list, String::strip)));
    return all;
  }

  private Map<String, String> map(Binder settings, String name) {
    return settings
        .bind(prefix + "." + name, Bindable.mapOf(String.class, String.class))
        .orElseGet(Map::of);
  }

  /**
   * A driver's own {@code DataSource} is set up through its setters. One of them takes a URL, and
   * PostgreSQL's spell {@code sslMode} where its driver reads only {@code sslmode}.
   */
  private static Map<String, String> ofSetters(Map<String, String> given) {
    Map<String, String> all = new HashMap<>();
    given.forEach(
        (name, value) -> {
          if (name.equalsIgnoreCase("url")) {
            new LoginUrl(value).merged(Map.of()).forEach(all::putIfAbsent);
          } else {
            all.put(name, value);
            if (name.matches("ssl(Mode|Cert|Key|Root|Password|Factory|Hostname).*")) {
              all.put(name.toLowerCase(Locale.ROOT), value);
            }
          }
        });
    return all;
  }

  private static Map<String, String> split(String list, UnaryOperator<String> tidy) {
    Map<String, String> all = new HashMap<>();
    for (String entry : list.split(";", -1)) {
      String[] parts = tidy.apply(entry).split("=", 2);
      all.put(parts[0], parts.length == 2 ? parts[1] : "");
    }
    return all;
  }

  /** Asks Tomcat's own class, because its versions differ in what they take for an escape. */
  private static Map<String, String> asTomcatReads(String list) {
    if (!ClassUtils.isPresent(TOMCATS_READER, null)) {
      return split(list, String::strip);
    }
    var reader =
        new BeanWrapperImpl(
            BeanUtils.instantiateClass(ClassUtils.resolveClassName(TOMCATS_READER, null)));
    reader.setPropertyValue("connectionProperties", list);
    Map<String, String> all = new HashMap<>();
    if (reader.getPropertyValue("dbProperties") instanceof Properties read) {
      read.stringPropertyNames().forEach(name -> all.put(name, read.getProperty(name)));
    }
    return all;
  }
}

package io.registrar.spring;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;

/**
 * The driver's settings for TLS and logins that the application gives its connection pool beside
 * the URL. Registrar sends the same password, so it must check the server as strictly.
 */
final class PoolSecurity {
  private static final String PREFIX = "spring.datasource.";

  /** Parts of the names of such settings, in the drivers of PostgreSQL, MariaDB and MySQL. */
  private static final Pattern SECURES =
      Pattern.compile(
          "(?i).*(ssl|tls|trust|keystore|keypassword|cert|cipher|fips|gss|channelbinding|auth|publickey).*");

  private PoolSecurity() {}

  /** By their names, as the driver spells them. */
  static Map<String, String> of(Binder settings) {
    Map<String, String> all = new TreeMap<>();
    for (String map : List.of("hikari.data-source-properties", "tomcat.db-properties")) {
      settings.bind(PREFIX + map, Bindable.mapOf(String.class, String.class)).ifBound(all::putAll);
    }
    for (String list : List.of("tomcat.connection-properties", "dbcp2.connection-properties")) {
      for (String one : settings.bind(PREFIX + list, String.class).orElse("").split(";", -1)) {
        String[] parts = one.strip().split("=", 2);
        all.put(parts[0], parts.length == 2 ? parts[1] : "");
      }
    }
    settings
        .bind(PREFIX + "hikari.jdbc-url", String.class)
        .ifBound(url -> all.putAll(new LoginUrl(url).allParameters()));
    all.keySet().removeIf(name -> !SECURES.matcher(name).matches());
    return all;
  }
}

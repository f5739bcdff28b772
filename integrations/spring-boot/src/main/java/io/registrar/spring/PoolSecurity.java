package io.registrar.spring;

import java.util.HashMap;
import java.util.Map;
import java.util.regex.Pattern;
import org.postgresql.PGProperty;

/**
 * Chooses, among the settings that the pool gives its driver, those for TLS and logins. Registrar
 * sends the same password, so it must check the server as strictly. The others stay behind, since
 * they could move the tables to another schema or change how statements run.
 */
final class PoolSecurity {
  /** Parts of the names of such settings, in the drivers of PostgreSQL, MariaDB and MySQL. */
  private static final Pattern SECURES =
      Pattern.compile(
          "(?i).*(ssl|tls|trust|keystore|keypassword|pemkey|cert|cipher|fips|gss|scram|channelbinding|auth|publickey).*");

  private PoolSecurity() {}

  static Map<String, String> among(Map<String, String> settings, LoginUrl url) {
    Map<String, String> taken = new HashMap<>(settings);
    taken.keySet().removeIf(name -> !SECURES.matcher(name).matches() && !isForAPlugin(name, url));
    return taken;
  }

  /** A plugin for logins or TLS reads settings of its own, which mean nothing to the driver. */
  private static boolean isForAPlugin(String name, LoginUrl url) {
    return url.isPostgres()
        ? !name.isEmpty() && PGProperty.forName(name) == null
        : name.contains(".");
  }

  /** A plugin that supplies the password would override the one that Registrar was given. */
  static Map<String, String> withoutPasswordPlugin(Map<String, String> settings) {
    Map<String, String> taken = new HashMap<>(settings);
    taken.entrySet().removeIf(it -> suppliesThePassword(it.getKey(), it.getValue()));
    return taken;
  }

  /** MySQL's settings may instead name a method of login, or a class of the driver's for one. */
  private static boolean suppliesThePassword(String name, String value) {
    return switch (name) {
      case "authenticationPluginClassName" -> true;
      case "authenticationPlugins", "defaultAuthenticationPlugin" ->
          value.contains(".") && !value.strip().startsWith("com.mysql.");
      default -> false;
    };
  }
}

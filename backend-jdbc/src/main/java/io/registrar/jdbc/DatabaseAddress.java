package io.registrar.jdbc;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Properties;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.postgresql.Driver;
import org.postgresql.PGProperty;

/**
 * A database URL. Its string form shows only hosts, ports and database, because the URL may contain
 * secrets.
 *
 * @param url the driver's URL, without a password
 * @param shown {@code host:port/database}, with each host if there are several
 */
record DatabaseAddress(String url, String shown) {
  private static final String FORM = "jdbc:postgresql://HOST[:PORT]/DATABASE[?PARAMETER=VALUE&...]";

  /**
   * @throws IllegalArgumentException if it is not a PostgreSQL JDBC URL, or carries a password
   */
  static DatabaseAddress parse(String url) {
    String stripped = url.strip();
    if (carriesPassword(stripped)) {
      throw new IllegalArgumentException(
          "a URL is visible in process lists and must not hold a password: leave it out, and"
              + " give --jdbc_password_file=PATH");
    }
    Properties parts = parts(stripped);
    return new DatabaseAddress(
        stripped,
        endpoints(parts).stream().map(Endpoint::toString).collect(Collectors.joining(","))
            + "/"
            + parts.getProperty("PGDBNAME", ""));
  }

  /**
   * One address per host, with the same parameters, in the order to try them: that of the URL, or
   * random with {@code loadBalanceHosts=true}.
   */
  List<DatabaseAddress> hosts() {
    Properties parts = parts(url);
    List<Endpoint> endpoints = endpoints(parts);
    if (endpoints.size() == 1) {
      return List.of(this);
    }
    List<DatabaseAddress> hosts = new ArrayList<>();
    for (Endpoint endpoint : new LinkedHashSet<>(endpoints)) {
      hosts.add(new DatabaseAddress(endpoint.alone(url), endpoint.toString()));
    }
    if (PGProperty.LOAD_BALANCE_HOSTS.getBoolean(parts)) {
      Collections.shuffle(hosts);
    }
    return hosts;
  }

  private static Properties parts(String url) {
    @Nullable Properties parts = Driver.parseURL(url, new Properties());
    if (parts == null) {
      throw new IllegalArgumentException("'" + url + "' is not a URL such as " + FORM);
    }
    return parts;
  }

  private static List<Endpoint> endpoints(Properties parts) {
    String[] hosts = parts.getProperty("PGHOST", "localhost").split(",", -1);
    String[] ports = parts.getProperty("PGPORT", "5432").split(",", -1);
    List<Endpoint> endpoints = new ArrayList<>();
    for (int i = 0; i < hosts.length; i++) {
      endpoints.add(new Endpoint(hosts[i], ports[i]));
    }
    return endpoints;
  }

  private static boolean carriesPassword(String url) {
    String[] parts = url.split("[?&]");
    return parts[0].contains("@")
        || Arrays.stream(parts)
            .map(part -> part.toLowerCase(Locale.ROOT))
            .anyMatch(part -> part.startsWith("password="));
  }

  @Override
  public String toString() {
    return shown;
  }

  /** Where one server listens. */
  private record Endpoint(String host, String port) {
    /** The last occurrence of a parameter overrides everything earlier in the URL. */
    String alone(String url) {
      return url
          + (url.contains("?") ? "&" : "?")
          + "PGHOST="
          + URLEncoder.encode(host, StandardCharsets.UTF_8)
          + "&PGPORT="
          + port;
    }

    @Override
    public String toString() {
      return host + ":" + port;
    }
  }
}

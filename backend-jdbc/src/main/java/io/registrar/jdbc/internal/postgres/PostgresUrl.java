package io.registrar.jdbc.internal.postgres;

import io.registrar.jdbc.internal.DatabaseAddress;
import io.registrar.jdbc.internal.Dialect;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Properties;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.postgresql.Driver;
import org.postgresql.PGProperty;

/** Splits a URL by the driver's own rules. */
record PostgresUrl(String url) {
  private static final String FORM = "jdbc:postgresql://HOST[:PORT]/DATABASE[?PARAMETER=VALUE&...]";

  DatabaseAddress address(Dialect dialect) {
    Properties parts = parts(url);
    String hosts =
        endpoints(parts).stream().map(Endpoint::toString).collect(Collectors.joining(","));
    return new DatabaseAddress(dialect, url, hosts + "/" + parts.getProperty("PGDBNAME", ""));
  }

  /**
   * One address per host, with the same parameters, in the order to try them: that of the URL, or
   * random with {@code loadBalanceHosts=true}.
   */
  List<DatabaseAddress> hosts(Dialect dialect) {
    Properties parts = parts(url);
    List<Endpoint> endpoints = endpoints(parts);
    if (endpoints.size() == 1) {
      return List.of(dialect.address());
    }
    List<DatabaseAddress> hosts = new ArrayList<>();
    for (Endpoint endpoint : new LinkedHashSet<>(endpoints)) {
      hosts.add(new DatabaseAddress(dialect, endpoint.alone(url), endpoint.toString()));
    }
    if (PGProperty.LOAD_BALANCE_HOSTS.getBoolean(parts)) {
      Collections.shuffle(hosts);
    }
    return hosts;
  }

  private static Properties parts(String url) {
    @Nullable Properties parts = Driver.parseURL(url, new Properties());
    if (parts == null) {
      throw new IllegalArgumentException(
          "'"
              + withoutSecrets(url)
              + "' is not a URL such as "
              + FORM
              + ", or the same with jdbc:mariadb: or jdbc:mysql:");
    }
    return parts;
  }

  /** Each driver has its own way to write a password, so only the plainest is quoted whole. */
  private static String withoutSecrets(String url) {
    return url.matches("(?s).*[?;@=].*") ? url.replaceFirst("(?s)[/?;@=].*", "...") : url;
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

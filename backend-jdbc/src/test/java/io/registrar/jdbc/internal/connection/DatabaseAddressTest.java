package io.registrar.jdbc.internal.connection;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.jdbc.internal.DatabaseAddress;
import java.util.List;
import java.util.Properties;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.postgresql.Driver;

class DatabaseAddressTest {
  private static final String PARAMETERS = "?targetServerType=primary&sslmode=verify-full";

  @Test
  void eachOfSeveralHostsHasAnAddressWithTheSameParameters() {
    DatabaseAddress all = JdbcOptions.readUrl("jdbc:postgresql://a,[::1]:5433,a/db" + PARAMETERS);
    assertThat(all).hasToString("a:5432,[::1]:5433,a:5432/db");
    List<DatabaseAddress> hosts = all.hosts();
    assertThat(hosts).extracting(DatabaseAddress::shown).containsExactly("a:5432", "[::1]:5433");
    Properties second = Driver.parseURL(hosts.get(1).url(), new Properties());
    assertThat(second.getProperty("PGHOST")).isEqualTo("[::1]");
    assertThat(second.getProperty("PGPORT")).isEqualTo("5433");
    assertThat(second.getProperty("PGDBNAME")).isEqualTo("db");
    assertThat(second.getProperty("targetServerType")).isEqualTo("primary");
    assertThat(second.getProperty("sslmode")).isEqualTo("verify-full");
  }

  @Test
  void aSingleHostIsLeftAsItWasGiven() {
    for (String url : List.of("jdbc:postgresql:db", "jdbc:postgresql://a/db" + PARAMETERS)) {
      DatabaseAddress only = JdbcOptions.readUrl(url);
      assertThat(only.hosts()).containsExactly(only);
      assertThat(only.url()).isEqualTo(url);
    }
  }

  @Test
  void loadBalancingRandomizesTheHostOrder() {
    String hosts = IntStream.range(0, 50).mapToObj(i -> "h" + i).collect(Collectors.joining(","));
    DatabaseAddress ordered = JdbcOptions.readUrl("jdbc:postgresql://" + hosts + "/db");
    DatabaseAddress balanced =
        JdbcOptions.readUrl("jdbc:postgresql://" + hosts + "/db?loadBalanceHosts=true");
    assertThat(ordered.hosts()).isEqualTo(ordered.hosts());
    assertThat(balanced.hosts())
        .isNotEqualTo(balanced.hosts())
        .containsExactlyInAnyOrderElementsOf(balanced.hosts());
  }
}

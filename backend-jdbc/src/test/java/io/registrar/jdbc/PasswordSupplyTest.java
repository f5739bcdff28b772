package io.registrar.jdbc;

import static io.registrar.jdbc.TestDatabase.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.registrar.leader.LeaderElector;
import io.registrar.spi.RegistryName;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageSession;
import io.registrar.spi.StorageSettings;
import io.registrar.spi.UnavailableException;
import java.net.PasswordAuthentication;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PasswordSupplyTest {
  @Test
  void aSessionOutlivesItsPassword() throws Exception {
    TestDatabase database = TestDatabase.fresh();
    database.sql("create role rotating login password 'first'");
    database.sql("grant create on schema public to rotating");
    AtomicReference<String> token = new AtomicReference<>("first");
    try (Storage storage = open(database, token::get, TIMEOUT)) {
      StorageSession session = TestDatabase.lead(storage);
      session.commit(TestDatabase.put("a", "1"), TIMEOUT);
      database.sql("alter role rotating password 'second'");
      token.set("second");
      database.sql(
          "select pg_terminate_backend(pid, 9000) from pg_stat_activity where usename = 'rotating'");
      assertThat(session.commit(TestDatabase.put("a", "2"), TIMEOUT)).isEqualTo(2);
    }
  }

  @Test
  @Tag("slow")
  void anElectorOutlivesItsUser(@TempDir Path work) throws Exception {
    TestDatabase database = TestDatabase.fresh();
    database.sql("create role in_turn; grant create on schema public to in_turn");
    for (String user : List.of("first_in_turn", "second_in_turn")) {
      database.sql("create role %s login password '%1$s' in role in_turn".formatted(user));
      database.sql("alter role " + user + " set role in_turn");
    }
    AtomicReference<String> user = new AtomicReference<>("first_in_turn");
    JdbcLogin login =
        () -> {
          String now = user.get();
          return new PasswordAuthentication(now, now.toCharArray());
        };
    Map<String, String> options = Map.of("jdbc_url", database.url(), "jdbc_user", "nobody");
    try (var elector =
        LeaderElector.on(JdbcStorageProvider.withLogin(login), work, options).start()) {
      long version = elector.awaitLead(TIMEOUT).registry().version();
      user.set("second_in_turn");
      database.sql("alter role first_in_turn nologin");
      database.sql(
          "select pg_terminate_backend(pid, 9000) from pg_stat_activity where usename = 'first_in_turn'");
      assertThat(elector.current(TIMEOUT).version()).isGreaterThanOrEqualTo(version);
      assertThat(work.resolve("registry.witness")).content().contains("jdbc");
    }
  }

  @Test
  void aSupplierThatFailsOrHangsIsAnOutage() throws Exception {
    TestDatabase database = TestDatabase.fresh();
    Duration brief = Duration.ofMillis(240);
    CompletableFuture<String> token = new CompletableFuture<>();
    assertThatThrownBy(() -> open(database, token::join, brief))
        .isInstanceOf(UnavailableException.class)
        .hasMessageContaining("supplier did not answer");
    token.completeExceptionally(new IllegalStateException("vault is sealed"));
    assertThatThrownBy(() -> open(database, token::join, brief))
        .isInstanceOf(UnavailableException.class)
        .hasMessageContaining("vault is sealed");
  }

  @Test
  void aPasswordFileBesideASupplierIsRefused() throws Exception {
    StorageSettings withFile = TestDatabase.fresh().settings(Map.of());
    assertThatThrownBy(() -> JdbcStorageProvider.withPassword(() -> "x").open(withFile, TIMEOUT))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("jdbc_password_file");
  }

  private static Storage open(TestDatabase database, Supplier<String> token, Duration timeout)
      throws Exception {
    JdbcStorageProvider jdbc = JdbcStorageProvider.withPassword(token);
    Map<String, String> options = Map.of("jdbc_url", database.url(), "jdbc_user", "rotating");
    return jdbc.open(
        StorageSettings.read(jdbc, RegistryName.DEFAULT, Path.of("."), options), timeout);
  }
}

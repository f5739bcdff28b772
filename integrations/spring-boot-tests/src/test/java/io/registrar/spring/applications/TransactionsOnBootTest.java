package io.registrar.spring.applications;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.registrar.Operation;
import io.registrar.Refusal;
import io.registrar.Registrar;
import io.registrar.RequestKey;
import io.registrar.fixture.checkout.Checkout;
import io.registrar.fixture.sql.PostgresServer;
import io.registrar.leader.LeaderElector;
import io.registrar.record.RecordType;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.annotation.Transactional;

/** The manual's sample of a write inside a transaction. */
class TransactionsOnBootTest {
  record Seat(String id, String order) {
    static final RecordType<Seat> TYPE = RecordType.json("seat", Seat.class, Seat::id);
  }

  @EnableAutoConfiguration
  static class Orders {
    private final JdbcTemplate table;

    Orders(JdbcTemplate table) {
      this.table = table;
    }

    @Transactional(rollbackFor = Exception.class)
    public Seat order(String key, String seat, Registrar registrar) throws Exception {
      table.update("insert into orders values (?, ?) on conflict do nothing", key, seat);
      RequestKey request =
          RequestKey.of("orders", key, RequestKey.fingerprintOf(List.of("order", seat)));
      return registrar.applyAndWait(request.once(Seat.class, reserve(seat, key))).result();
    }

    private static Operation<Seat> reserve(String id, String order) {
      return edit -> {
        if (edit.get(Seat.TYPE, id).isPresent()) {
          throw new Refusal(Refusal.Cause.CONFLICT, "taken");
        }
        edit.put(Seat.TYPE, new Seat(id, order));
        return new Seat(id, order);
      };
    }
  }

  @Test
  void aRepeatMendsAFailedCommitAndARefusalLeavesNoRow(@TempDir Path work) throws Exception {
    PostgresServer server = PostgresServer.shared();
    try (var context =
        new SpringApplicationBuilder(Orders.class)
            .web(WebApplicationType.NONE)
            .run(
                "--spring.datasource.url=" + server.url(server.createDatabase()),
                "--spring.datasource.username=" + PostgresServer.USER,
                "--spring.datasource.password=" + PostgresServer.PASSWORD,
                "--registrar.storage=jdbc",
                "--registrar.work-dir=" + work)) {
      Registrar registrar = context.getBean(LeaderElector.class).awaitLead(Duration.ofMinutes(1));
      Orders orders = context.getBean(Orders.class);
      JdbcTemplate table = context.getBean(JdbcTemplate.class);
      table.execute(
          "create table seats (id text primary key); create table orders (id text primary key, seat text references seats initially deferred)");

      assertThatThrownBy(() -> orders.order("first", "1A", registrar))
          .hasStackTraceContaining("foreign key");
      assertThat(registrar.registry().get(Seat.TYPE, "1A")).as("outlasts the rollback").isPresent();
      table.execute("insert into seats values ('1A')");
      assertThat(orders.order("first", "1A", registrar)).isEqualTo(new Seat("1A", "first"));
      assertThatThrownBy(() -> orders.order("second", "1A", registrar)).isInstanceOf(Refusal.class);

      assertThat(table.queryForList("select id from orders", String.class))
          .containsExactly("first");
    }
  }

  @Test
  void theManualShowsThisCode() throws IOException {
    String page = Files.readString(Checkout.file("docs/spring-boot.md"));
    int from = page.indexOf("@Transactional(");
    assertThat(
            Files.readString(
                Path.of("src/test/java", getClass().getName().replace('.', '/') + ".java")))
        .containsIgnoringWhitespaces(page.substring(from, page.indexOf("```", from)));
  }
}

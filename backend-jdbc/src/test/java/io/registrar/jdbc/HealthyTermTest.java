package io.registrar.jdbc;

import static io.registrar.jdbc.LeaseSite.A;
import static io.registrar.jdbc.LeaseSite.B;
import static io.registrar.jdbc.LeaseSite.SOON;
import static io.registrar.jdbc.TestDatabase.put;
import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.fixture.sql.MySqlServer;
import io.registrar.fixture.sql.PostgresServer;
import io.registrar.fixture.sql.SqlServer;
import io.registrar.jdbc.LeaseSite.Engine;
import io.registrar.spi.Batch;
import io.registrar.spi.ChangeEvent;
import io.registrar.spi.ChangeFeed;
import io.registrar.spi.Header;
import io.registrar.spi.Leadership;
import io.registrar.spi.RecordKey;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageSession;
import io.registrar.tck.fault.Deadline;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * No statement of a healthy term makes the server warn, as it does of syntax that it will drop. The
 * servers are asked, because a driver shows the warnings of only the last statement in a packet.
 */
@Tag("slow")
class HealthyTermTest {
  @ParameterizedTest
  @MethodSource(LeaseSite.ENGINES)
  void theServerWarnsOfNoStatement(Engine engine) throws Exception {
    try (SqlServer server = start(engine)) {
      LeaseSite site = new LeaseSite(server, server.createDatabase());
      if (engine == Engine.MYSQL) { // it answers every EXPLAIN with a note, and counts those too
        site.sql("set global sql_notes = 0");
      }
      leadAndHandOver(site);
      assertThat(warnings(site)).isEmpty();

      site.sql(engine == Engine.POSTGRESQL ? "rollback" : "select cast('x' as signed)");
      assertThat(warnings(site)).as("a warning is noticed").isNotEmpty();
    }
  }

  /** A server of its own, since the other tests provoke warnings. */
  private static SqlServer start(Engine engine) throws IOException {
    return engine == Engine.POSTGRESQL
        ? PostgresServer.startNew("lc_messages = 'C'")
        : MySqlServer.startNew(
            MySqlServer.Flavour.valueOf(engine.name()), "--performance-schema=ON");
  }

  private static void leadAndHandOver(LeaseSite site) throws Exception {
    try (Storage leader = site.open("10secs");
        Storage standby = site.open("10secs")) {
      try (Leadership lead = leader.election().campaign(A, SOON).orElseThrow();
          StorageSession session = TestDatabase.lead(leader);
          ChangeFeed feed = ((JdbcStorage) standby).mergedChanges(0)) {
        List<String> firstEnd = site.sql("select expires_at from registrar_lease");
        assertThat(standby.election().leader(SOON)).contains(A);
        assertThat(standby.election().campaign(B, Duration.ofSeconds(3))).isEmpty();
        write(session);
        assertThat(feed.next(SOON)).isNotInstanceOf(ChangeEvent.Quiet.class);
        assertThat(((JdbcStorage) standby).readHead(SOON).version()).isEqualTo(4);
        assertThat(TestDatabase.records(standby)).containsOnlyKeys("a");
        standby.clockElsewhere(SOON);
        Deadline.after(SOON)
            .await(
                "the lease is renewed",
                () -> !site.sql("select expires_at from registrar_lease").equals(firstEnd));
        assertThat(lead.awaitEnd(Duration.ZERO)).isFalse();
      }
      Leadership next = standby.election().campaign(B, SOON).orElseThrow();
      try (StorageSession session = TestDatabase.lead(standby)) {
        session.commit(put("b", "1"), SOON);
      }
      next.resign();
    }
  }

  /** Small and large batches take different statements. */
  private static void write(StorageSession session) throws Exception {
    Batch.Builder puts = Batch.of(Header.of(new byte[] {1}));
    Batch.Builder deletes = Batch.of(Header.of(new byte[] {2}));
    for (int n = 0; n < 1201; n++) {
      RecordKey key = new RecordKey("test", "id" + n);
      puts.put(key, new byte[] {(byte) 0xff});
      deletes.delete(key);
    }
    for (Batch batch : List.of(put("a", "1"), put("a", "2"), puts.build(), deletes.build())) {
      session.commit(batch, SOON);
    }
    session.confirm(SOON);
  }

  private static List<String> warnings(LeaseSite site) throws IOException {
    if (site.server() instanceof PostgresServer postgres) {
      return postgres.log().lines().filter(line -> line.contains("WARNING:")).toList();
    }
    return site.sql(
        """
        select digest_text from performance_schema.events_statements_summary_by_digest
        where sum_warnings > 0 and schema_name = database()""");
  }
}

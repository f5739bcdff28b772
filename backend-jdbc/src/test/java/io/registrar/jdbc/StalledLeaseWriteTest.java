package io.registrar.jdbc;

import static io.registrar.jdbc.LeaseSite.A;
import static io.registrar.jdbc.LeaseSite.B;
import static io.registrar.jdbc.LeaseSite.SOON;
import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.fixture.sql.MySqlServer;
import io.registrar.fixture.sql.PostgresServer;
import io.registrar.jdbc.LeaseSite.Engine;
import io.registrar.jdbc.internal.BoundedConnection;
import io.registrar.jdbc.internal.connection.Database;
import io.registrar.jdbc.internal.election.LeaseTable;
import io.registrar.spi.RegistryName;
import io.registrar.spi.support.Deadline;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Timestamp;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.Jdbi;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A write that stalls in the server takes nothing from a write that overtakes it. */
@Tag("slow")
class StalledLeaseWriteTest {
  private enum Stall {
    BEFORE_THE_TABLE,
    BEFORE_THE_ROW
  }

  private enum Write {
    RENEWAL,
    REPLACEMENT,
    DEPOSAL
  }

  private LeaseSite site;
  private Database database;
  private LeaseTable leases;

  @ParameterizedTest
  @MethodSource(LeaseSite.ENGINES)
  void anOvertakenWriteNeverShortensTheLease(Engine engine) throws Exception {
    site = LeaseSite.of(engine);
    try (JdbcStorage storage = (JdbcStorage) site.open("600secs");
        Connection connection = connect();
        Handle other = Jdbi.open(connection)) {
      database = storage.database();
      leases = new LeaseTable(database.dialect(), RegistryName.DEFAULT, Duration.ofHours(1));
      for (Stall stall : Stall.values()) {
        for (Write late : Write.values()) {
          for (Write overtaking : Write.values()) {
            overtake(other, stall, late, overtaking);
          }
        }
      }
    }
  }

  private void overtake(Handle other, Stall stall, Write late, Write overtaking) throws Exception {
    String what = late + " stalled " + stall + ", overtaken by " + overtaking;
    leases.take(other, A, leases.read(other)).orElseThrow();
    LeaseTable.Held held = leases.read(other).orElseThrow();
    other.execute("begin");
    other.execute(lock(stall));
    FutureTask<Boolean> stalled = new FutureTask<>(() -> writeAsMaster(late, held));
    new Thread(stalled, "stalled-write").start();
    io.registrar.tck.fault.Deadline.after(SOON).await(what, this::isWaiting);

    assertThat(write(other, overtaking, held)).as(what).isTrue();
    Timestamp promised = end(other);
    other.execute(isMySql() ? "commit; unlock tables" : "commit");

    boolean succeeded = stalled.get(SOON.toSeconds(), TimeUnit.SECONDS);
    if (late == Write.RENEWAL && overtaking == Write.RENEWAL) {
      // The leader may be waiting for either one, and would step down if it failed.
      assertThat(succeeded).as(what).isTrue();
      assertThat(end(other).toInstant()).as(what).isAfter(promised.toInstant());
    } else if (late == Write.REPLACEMENT && overtaking == Write.DEPOSAL) {
      assertThat(succeeded).as("the lease is free: %s", what).isTrue();
    } else {
      assertThat(end(other)).as(what).isEqualTo(promised);
      assertThat(succeeded).as(what).isFalse();
    }
  }

  private boolean writeAsMaster(Write write, LeaseTable.Held held) throws SQLException {
    Deadline deadline = Deadline.after(SOON);
    try (BoundedConnection connection = database.borrow(deadline)) {
      return connection.query(deadline, handle -> write(handle, write, held));
    }
  }

  private boolean write(Handle handle, Write write, LeaseTable.Held held) {
    return switch (write) {
      case RENEWAL -> leases.renew(handle, held.leaseNumber());
      case REPLACEMENT -> leases.take(handle, B, Optional.of(held)).isPresent();
      case DEPOSAL -> leases.endUnrenewed(handle, held);
    };
  }

  private String lock(Stall stall) {
    return switch (stall) {
      case BEFORE_THE_TABLE -> "lock table registrar_lease" + (isMySql() ? " write" : "");
      case BEFORE_THE_ROW -> "select 1 from registrar_lease for update";
    };
  }

  private boolean isWaiting() {
    String waiters =
        isMySql()
            ? "information_schema.processlist where lower(state) rlike '^updat|metadata lock' and db"
            : "pg_stat_activity where wait_event_type = 'Lock' and datname";
    return !site.sql("select 1 from " + waiters + " = '" + site.name() + "'").isEmpty();
  }

  private static Timestamp end(Handle handle) {
    return handle.select("select expires_at from registrar_lease").mapTo(Timestamp.class).one();
  }

  private boolean isMySql() {
    return site.server() instanceof MySqlServer;
  }

  private Connection connect() throws SQLException {
    return site.server() instanceof MySqlServer mysql
        ? mysql.connect(site.name())
        : ((PostgresServer) site.server()).connect(site.name());
  }
}

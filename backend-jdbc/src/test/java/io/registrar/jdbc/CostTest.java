package io.registrar.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.Principal;
import io.registrar.Registrar;
import io.registrar.RegistrarOptions;
import io.registrar.operation.AdmitAgent;
import io.registrar.operation.UpdateAgent;
import io.registrar.record.AgentInfo;
import io.registrar.record.MasterInfo;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageSession;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What it costs, as ratios within one run: beside the same driver and server doing the least. */
@Tag("long")
class CostTest {
  private static final String UPSERT =
      "insert into bare (id, value) values (?, ?) on conflict (id) do update set value ="
          + " excluded.value";

  private static final Principal OPERATOR = new Principal("operator");

  @Test
  void oneCommitCostsLittleMoreThanABareUpsert() throws Exception {
    TestDatabase database = TestDatabase.fresh();
    database.sql("create table bare (id text primary key, value bytea)");
    byte[] value = "x".repeat(300).getBytes(StandardCharsets.UTF_8);
    try (Storage storage = database.open();
        Connection connection = database.server().connect(database.name());
        PreparedStatement upsert = connection.prepareStatement(UPSERT)) {
      StorageSession session = TestDatabase.lead(storage);
      int rounds = 3000;
      long[] bare = new long[rounds];
      long[] ours = new long[rounds];
      for (int n = -10_000; n < rounds; n++) { // long before: the compiler takes its time
        String id = "r" + Math.floorMod(n, 500);
        long begin = System.nanoTime();
        upsert.setString(1, id);
        upsert.setBytes(2, value);
        upsert.executeUpdate();
        long between = System.nanoTime();
        session.commit(TestDatabase.put(id, "x".repeat(300)), TestDatabase.TIMEOUT);
        if (n >= 0) {
          bare[n] = between - begin;
          ours[n] = System.nanoTime() - between;
        }
      }
      double ratio = median(ours) / median(bare);
      System.out.printf(
          "one caller: p50 %.0f us, a bare upsert %.0f us, ratio %.2f%n",
          median(ours) / 1e3, median(bare) / 1e3, ratio);
      assertThat(ratio).isLessThan(1.5);
    }
  }

  @Test
  void sixtyFourCallersShareTheirCommits() throws Exception {
    TestDatabase database = TestDatabase.fresh();
    database.sql("create table bare (id text primary key, value bytea)");
    MasterInfo master = new MasterInfo("m1", "m1", "", "");
    try (Storage storage = database.open();
        Registrar registrar = Registrar.recover(storage, RegistrarOptions.leading(master).build());
        Connection connection = database.server().connect(database.name())) {
      for (int i = 0; i < 64; i++) {
        registrar.apply(new AdmitAgent("a" + i, info(0)), OPERATOR).get(20, TimeUnit.SECONDS);
      }
      long bare = 0;
      long ours = 0;
      int chunks = 20;
      int each = 50;
      for (int chunk = -40; chunk < chunks; chunk++) {
        long begin = System.nanoTime();
        for (int n = 0; n < each; n++) {
          bareStatementOf64(connection, chunk * each + n);
        }
        long between = System.nanoTime();
        List<CompletableFuture<?>> callers = new ArrayList<>();
        for (int i = 0; i < 64; i++) {
          callers.add(caller(registrar, "a" + i, chunk * each, each));
        }
        CompletableFuture.allOf(callers.toArray(CompletableFuture[]::new))
            .get(60, TimeUnit.SECONDS);
        if (chunk >= 0) {
          bare += between - begin;
          ours += System.nanoTime() - between;
        }
      }
      int rounds = chunks * each;
      System.out.printf(
          "64 callers: %.0f operations/s; bare statements of 64 upserts %.0f/s; rate ratio %.2f%n",
          rounds * 64e9 / ours, rounds * 64e9 / bare, (double) bare / ours);
      assertThat((double) bare / ours).isGreaterThan(0.5);
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 64})
  void theJournalCostsLittle(int callers) throws Exception {
    TestDatabase kept = TestDatabase.fresh();
    TestDatabase dropped = TestDatabase.fresh();
    MasterInfo master = new MasterInfo("m1", "m1", "", "");
    try (Storage first = kept.open();
        Storage second = dropped.open();
        Registrar with = Registrar.recover(first, RegistrarOptions.leading(master).build());
        Registrar without = Registrar.recover(second, RegistrarOptions.leading(master).build())) {
      dropped.sql("drop table registrar_journal");
      for (int i = 0; i < callers; i++) {
        with.apply(new AdmitAgent("a" + i, info(0)), OPERATOR).get(20, TimeUnit.SECONDS);
        without.apply(new AdmitAgent("a" + i, info(0)), OPERATOR).get(20, TimeUnit.SECONDS);
      }
      long[] permille = new long[callers == 1 ? 600 : 200];
      for (int n = -permille.length; n < permille.length; n++) {
        long ours = slice(with, callers, n);
        permille[Math.max(0, n)] = 1000 * ours / slice(without, callers, n);
      }
      System.out.printf("%d callers: the journal's ratio %.3f%n", callers, median(permille) / 1e3);
      assertThat(median(permille)).isLessThanOrEqualTo(1150);
    }
  }

  /** The nanoseconds in which each caller makes five changes. */
  private static long slice(Registrar registrar, int callers, int n) throws Exception {
    long begin = System.nanoTime();
    CompletableFuture<?>[] all = new CompletableFuture<?>[callers];
    Arrays.setAll(all, i -> caller(registrar, "a" + i, n * 5, 5));
    CompletableFuture.allOf(all).get(60, TimeUnit.SECONDS);
    return System.nanoTime() - begin;
  }

  /** One that sends its next operation when it has the answer to the last. */
  private static CompletableFuture<?> caller(Registrar registrar, String id, int from, int left) {
    return left == 0
        ? CompletableFuture.completedFuture(null)
        : registrar
            .apply(new UpdateAgent(id, info(from)), OPERATOR)
            .thenCompose(outcome -> caller(registrar, id, from + 1, left - 1));
  }

  private static void bareStatementOf64(Connection connection, int n) throws SQLException {
    StringBuilder sql = new StringBuilder("insert into bare (id, value) values (?, ?)");
    sql.append(", (?, ?)".repeat(63));
    sql.append(" on conflict (id) do update set value = excluded.value");
    try (PreparedStatement statement = connection.prepareStatement(sql.toString())) {
      for (int i = 0; i < 64; i++) {
        statement.setString(2 * i + 1, "a" + i);
        statement.setBytes(
            2 * i + 2, ("value " + n + "x".repeat(150)).getBytes(StandardCharsets.UTF_8));
      }
      statement.executeUpdate();
    }
  }

  private static AgentInfo info(int n) {
    return new AgentInfo(
        "host", 5051, Map.of("n", "" + n), Map.of("cpus", 4.0, "mem", 1024.0, "disk", 1e6));
  }

  private static double median(long[] nanos) {
    Arrays.sort(nanos);
    return nanos[nanos.length / 2];
  }
}

package io.registrar.jdbc.internal.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.jdbc.TestDatabase;
import io.registrar.jdbc.internal.HeadRow;
import io.registrar.spi.Batch;
import io.registrar.spi.RegistryName;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.postgresql.jdbc.PgArray;

class CommitStatementTest {
  @Test
  void keysAndValuesAreSentInBinary() throws Exception {
    TestDatabase database = TestDatabase.fresh();
    database.open().close();
    Batch batch = TestDatabase.put("an \"id\"", "value");
    List<PgArray> arrays = new ArrayList<>();

    try (Connection connection = database.server().connect(database.name());
        var statement = new CommitStatement(noting(connection, arrays), RegistryName.DEFAULT, 1)) {
      statement.run(batch, new HeadRow(0, 0, 0, batch.header(), 0, 1), 1);
    }

    assertThat(arrays).hasSize(5).allMatch(PgArray::isBinary);
  }

  private static Connection noting(Connection connection, List<PgArray> arrays) {
    return (Connection)
        Proxy.newProxyInstance(
            CommitStatementTest.class.getClassLoader(),
            new Class<?>[] {Connection.class},
            (proxy, method, arguments) -> {
              Object result = method.invoke(connection, arguments);
              if (result instanceof PgArray array) {
                arrays.add(array);
              }
              return result;
            });
  }
}

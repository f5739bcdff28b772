package io.registrar.jdbc;

import static io.registrar.jdbc.TestDatabase.lead;
import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.spi.Batch;
import io.registrar.spi.Header;
import io.registrar.spi.RecordKey;
import io.registrar.spi.Storage;
import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** How much of a commit's timeout the server may use before it cancels the statement. */
class CommitTimeoutTest {
  @ParameterizedTest
  @CsvSource({"1, 1, 40", "20000, 0, 64", "8, 1048576, 64"})
  void aLargeBatchHasMostOfIt(int keys, int valueBytes, String percent) throws Exception {
    TestDatabase database = TestDatabase.fresh();
    Batch.Builder batch = Batch.of(Header.of(new byte[1]));
    for (int n = 0; n < keys; n++) {
      batch.put(new RecordKey("test", "id" + n), new byte[valueBytes]);
    }
    try (Storage storage = database.open()) {
      database.sql(
          """
          create table allowed (timeout interval);
          create function note() returns trigger language plpgsql as $$ begin
            insert into allowed values (current_setting('statement_timeout')::interval);
            return null;
          end $$;
          create trigger note after update of version on registrar_head execute function note()""");
      lead(storage).commit(batch.build(), Duration.ofMinutes(100));
    }
    assertThat(database.sql("select round(extract(epoch from timeout) / 60) from allowed"))
        .containsExactly(percent);
  }
}

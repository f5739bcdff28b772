package io.registrar.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.leader.LeaderElector;
import io.registrar.tck.fault.Deadline;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A master that meets rows that were edited by hand names the way out. */
@Tag("slow")
class EditedRowsTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      value = {
        "delete from registrar_record | a record was lost",
        "update registrar_record set kind = 'No kind' | delete the row"
      })
  void aNewStandbySaysSoInItsHealth(String edit, String finding, @TempDir Path work)
      throws Exception {
    TestDatabase database = TestDatabase.fresh();
    try (LeaderElector leader =
        LeaderElector.on("jdbc", work.resolve("a"), database::open).start()) {
      leader.awaitLead(TestDatabase.TIMEOUT);
      database.sql(edit);
      try (LeaderElector standby =
          LeaderElector.on("jdbc", work.resolve("b"), database::open).start()) {
        Deadline.after(TestDatabase.TIMEOUT)
            .await("it names the damage", () -> standby.health().explanation().contains(finding));
        assertThat(standby.health().explanation())
            .containsSubsequence("stop no master", "--salvage");
        assertThat(leader.registrar()).isPresent();
      }
    }
  }
}

package io.registrar.jdbc;

import static io.registrar.jdbc.TestDatabase.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.registrar.fixture.checkout.Checkout;
import io.registrar.spi.IncompatibleException;
import io.registrar.spi.Storage;
import java.nio.file.Files;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What other roles get on the tables and views that a master creates. */
@Tag("slow")
class DefaultPrivilegesTest {
  private static final String OURS =
      "select relname from pg_class where starts_with(relname, 'registrar_')"
          + " and relkind in ('r', 'v')";

  private final TestDatabase database;
  private final TestRoles roles;
  private final String master;

  DefaultPrivilegesTest() throws Exception {
    database = TestDatabase.fresh();
    roles = new TestRoles(database);
    master = roles.master();
  }

  @ParameterizedTest
  @ValueSource(strings = {"all", "select, insert", "select, references"})
  void aRoleThatWouldDoMoreThanReadGetsNothingAndAReaderReads(String rights) throws Exception {
    String anon = roles.role("");
    String backup = roles.role("");
    byDefault(rights, anon);
    byDefault("select", backup);

    commitWithoutWarnings(master);

    assertThat(reachedBy(anon)).isEmpty();
    assertThat(readBy(backup))
        .contains("registrar_record", "registrar_journal", "registrar_full_history")
        .hasSameElementsAs(database.sql(OURS));
  }

  @Test
  void publicGetsNothingIfItWouldWrite() throws Exception {
    String backup = roles.role("");
    byDefault("all", "public");
    byDefault("select", backup);

    commitWithoutWarnings(master);

    assertThat(reachedBy("public")).isEmpty();
    assertThat(readBy(backup)).hasSameElementsAs(database.sql(OURS));
  }

  @Test
  void publicKeepsADefaultOfReading() throws Exception {
    byDefault("select", "public");
    commitWithoutWarnings(master);
    assertThat(readBy("public")).hasSameElementsAs(database.sql(OURS));
  }

  @Test
  void whatALaterStartAddsIsPrivateAndGrantedRightsStay() throws Exception {
    String anon = roles.role("");
    String backup = roles.role("");
    roles.open(master).close();
    database.sql(
        "drop table registrar_journal; drop view registrar_full_history;"
            + " update registrar_schema set version = 1 where part = 'views';"
            + " create table registrar_others (id int);"
            + (" grant all on registrar_others, registrar_epoch to " + anon + ";")
            + (" grant select on registrar_agent to " + anon));
    byDefault("all", anon);
    byDefault("select", backup);

    roles.open(master).close();

    assertThat(reachedBy(anon))
        .containsExactlyInAnyOrder("registrar_others", "registrar_epoch", "registrar_agent");
    assertThat(withRight(anon, "delete"))
        .containsExactlyInAnyOrder("registrar_others", "registrar_epoch");
    assertThat(readBy(backup))
        .containsExactlyInAnyOrder("registrar_journal", "registrar_full_history");
  }

  @Test
  void aSecondMastersUserIsToldTheGrantThatItNeeds() throws Exception {
    String second = roles.user("");
    byDefault("all", second);
    roles.open(master).close();

    assertThatThrownBy(() -> roles.open(second))
        .isInstanceOf(IncompatibleException.class)
        .hasMessageContaining("GRANT SELECT, INSERT");
    database.sql(
        "grant select, insert, update, delete on registrar_schema, registrar_head,"
            + (" registrar_record, registrar_epoch, registrar_lease to " + second));

    commitWithoutWarnings(second);
  }

  @Test
  void theManualsStatementTakesAndGivesTheRightToRead() throws Exception {
    String manual = Files.readString(Checkout.file("docs/jdbc.md"));
    int start = manual.indexOf("DO $$");
    String statement = manual.substring(start, manual.indexOf("END $$;", start)) + "END $$";
    String anon = roles.role("");
    roles.open(master).close();
    database.sql("create table shop (id int); grant all on all tables in schema public to " + anon);

    database.sql(statement.replace("NAME", anon));
    assertThat(reachedBy(anon)).isEmpty();
    assertThat(
            database.sql(
                "select count(*) from information_schema.table_privileges"
                    + " where table_name = 'shop' and privilege_type = 'DELETE' and grantee = '"
                    + anon
                    + "'"))
        .containsExactly("1");

    database.sql(statement.replace("REVOKE ALL ON %s FROM NAME", "GRANT SELECT ON %s TO " + anon));
    commitWithoutWarnings(master);
    assertThat(readBy(anon)).hasSameElementsAs(database.sql(OURS));
  }

  private void byDefault(String rights, String role) throws SQLException {
    database.sql(
        "alter default privileges for role "
            + master
            + " grant "
            + rights
            + " on tables to "
            + role);
  }

  private void commitWithoutWarnings(String user) throws Exception {
    try (Storage storage = roles.open(user)) {
      TestDatabase.lead(storage).commit(TestDatabase.put("a", "1"), TIMEOUT);
      assertThat(storage.warnings()).isEmpty();
    }
  }

  private List<String> reachedBy(String role) throws SQLException {
    return withRight(role, "select, insert, update, delete, truncate, references, trigger");
  }

  private List<String> readBy(String role) throws SQLException {
    return withRight(role, "select");
  }

  private List<String> withRight(String role, String anyOf) throws SQLException {
    return database.sql(OURS + " and has_table_privilege('" + role + "', oid, '" + anyOf + "')");
  }
}

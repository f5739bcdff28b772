package io.registrar.jdbc;

import static io.registrar.jdbc.TestDatabase.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.spi.IncompatibleException;
import io.registrar.spi.Storage;
import io.registrar.tck.fault.Deadline;
import java.sql.Connection;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The warning about other roles, in the set-ups that matter most. */
@Tag("slow")
class OtherWritersTest {
  private final TestDatabase database;
  private final TestRoles roles;

  OtherWritersTest() throws Exception {
    database = TestDatabase.fresh();
    roles = new TestRoles(database);
  }

  static String remedy(String warning) {
    return warning.substring(warning.indexOf(" run: ") + " run: ".length());
  }

  static List<String> neededRoles(String warning) {
    Matcher roles = Pattern.compile("(?s) the rights of (.*?)\\. Have such ").matcher(warning);
    return roles.find() ? List.of(roles.group(1).split(", ", -1)) : List.of();
  }

  @Test
  void aProvidersAdministratorCountsAsASuperuser() throws Exception {
    String master = roles.master();
    roles.open(master).close();
    database.sql("create role rds_superuser; grant delete on registrar_record to rds_superuser");
    roles.user("in role rds_superuser");
    assertThat(warnings(master)).isEmpty();
  }

  /** Such a user owns the database and may create roles, as on a managed service. */
  @Test
  void anAdministratorWhoIsNoSuperuserCanRunTheRemediesForMissingRights() throws Exception {
    String admin = roles.user("createrole");
    database.sql("alter database " + database.name() + " owner to " + admin);
    String asAdmin = "set session authorization " + admin + "; ";
    String first = roles.user("");
    String second = roles.user("");
    database.sql("grant " + first + " to " + admin);
    String url = database.url() + (database.url().contains("?") ? "&" : "?") + "currentSchema=own";
    for (String user : List.of(first, second)) {
      Map<String, String> options = Map.of("jdbc_user", user, "jdbc_url", url);
      List<String> run = new ArrayList<>();
      for (int attempt = 0; attempt < 3; attempt++) {
        try (Storage storage = database.open(options)) {
          TestDatabase.lead(storage).commit(TestDatabase.put("a", user), TIMEOUT);
          run.add("opened");
          break;
        } catch (IncompatibleException e) {
          String remedy = e.getMessage().replaceFirst("(?s).*?: ((CREATE SCHEMA|GRANT) .*)", "$1");
          run.add(remedy);
          database.sql(
              asAdmin
                  + "set search_path = own; "
                  + remedy
                  + "; reset all; reset session authorization");
        }
      }
      assertThat(run).hasSizeGreaterThan(1).endsWith("opened");
    }
  }

  /** Before version 16 the grantor needs CREATEROLE; from then on, the admin option. */
  @Test
  void aMembershipCanBeEndedAfterItsGrantorHasLostCreaterole() throws Exception {
    String master = roles.master();
    roles.open(master).close();
    String grantor = roles.role("createrole");
    boolean old = Integer.parseInt(database.sql("show server_version_num").get(0)) < 160000;
    if (!old) {
      database.sql("grant pg_write_all_data to " + grantor + " with admin option");
    }
    String writer = roles.role("");
    database.sql("set role " + grantor + "; grant pg_write_all_data to " + writer + "; reset role");
    database.sql("alter role " + grantor + " nocreaterole");
    try {
      String warning = warnings(master).get(0);

      database.sql(remedy(warning));

      assertThat(warning).contains(old ? "or have CREATEROLE. " : "or have the rights of \"");
      assertThat(warnings(master)).isEmpty();
    } finally {
      database.sql("drop role " + writer + ", " + grantor); // all databases share the roles
    }
  }

  private List<String> warnings(String user) throws Exception {
    try (Storage storage = roles.open(user)) {
      return storage.warnings();
    }
  }

  @Test
  void grantedRightsAreReportedUntilTheRemedyHasRun() throws Exception {
    String master = roles.master();
    String anon = roles.role("");
    database.sql("grant " + anon + " to " + master); // our being its member excuses nothing
    roles.open(master).close();
    database.sql("grant all on all tables in schema public to " + anon);
    try (Storage storage = roles.open(master)) {
      assertThat(storage.warnings()).singleElement().asString().contains(": \"" + anon + "\". ");
      database.sql("set role " + anon + "; delete from registrar_record"); // nothing was revoked
      database.sql(remedy(storage.warnings().get(0)));
      Deadline.after(Duration.ofMinutes(1)).await("it ends", () -> storage.warnings().isEmpty());
    }
  }

  @Test
  void tablesOfAnAdministratorAndReadersAreNoCause() throws Exception {
    database.open().close();
    String master = roles.user("");
    database.sql(
        "grant select, insert, update, delete on all tables in schema public to " + master);
    database.sql("grant select on all tables in schema public to public");
    assertThat(warnings(master)).isEmpty();
  }

  @Test
  void theRemedyDoesNotLockTheMastersOut() throws Exception {
    database.open().close();
    String master = roles.user("");
    database.sql("grant all on all tables in schema public to public");
    database.sql(remedy(warnings(master).get(0)));
    try (Storage storage = roles.open(master)) {
      TestDatabase.lead(storage).commit(TestDatabase.put("a", "1"), TIMEOUT);
      assertThat(storage.warnings()).isEmpty();
    }
  }

  @Test
  void namesStayText() throws Exception {
    String master = roles.master();
    roles.open(master).close();
    for (String name : List.of("PUBLIC", "a\"; select 1/0; --", "two\nlines\\ $1 {} :x ?\033[0m")) {
      String quoted = '"' + name.replace("\"", "\"\"") + '"';
      database.sql("create role " + quoted + "; grant delete on registrar_record to " + quoted);
      String warning = warnings(master).get(0);
      assertThat(warning).doesNotContainPattern("\\p{Cc}");
      database.sql(remedy(warning));
      assertThat(warnings(master)).isEmpty();
    }
  }

  @Test
  void aLookThatIsDeniedOrBlockedFailsNothing() throws Exception {
    String master = roles.master();
    roles.open(master).close();
    database.sql("grant delete on registrar_record_text to public");
    try (Connection other = database.server().connect(database.name());
        Statement statement = other.createStatement()) {
      other.setAutoCommit(false);
      statement.execute("alter view registrar_record_text set (security_barrier = false)");
      assertThat(warnings(master)).isEmpty();
    }
    assertThat(warnings(master)).hasSize(1);
    database.sql("revoke select on pg_auth_members from public");
    try (Storage storage = roles.open(master)) {
      TestDatabase.lead(storage).commit(TestDatabase.put("a", "1"), TIMEOUT);
      assertThat(storage.warnings()).isEmpty();
    }
  }
}

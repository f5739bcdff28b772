package io.registrar.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.fixture.junit.Search;
import io.registrar.fixture.junit.ThisRun;
import io.registrar.jdbc.internal.postgres.PostgresDialect;
import io.registrar.jdbc.internal.postgres.TableVersion;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.Jdbi;
import org.jdbi.v3.core.JdbiException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The rule: a role is named, itself or as PUBLIC, if the server lets it write and does not let it
 * become the masters' role. No other role is named, and after the remedy none can write. The remedy
 * is run by a user who is no superuser, and has the rights that the warning names.
 */
class GeneratedRightsTest {
  private static final int CASES = ThisRun.cases(50, 150);

  private static final List<String> GRANTS =
      """
      all on registrar_head
      select, references on registrar_record
      insert on registrar_lease
      update (value) on registrar_record
      truncate on registrar_journal
      trigger on registrar_head
      delete on registrar_record_text
      update (id) on registrar_record_text
      update (bytes) on registrar_record_text
      truncate on registrar_record_text
      all on registrar_agent
      delete on stacked
      delete on invoked
      """
          .lines()
          .toList();

  private static final List<String> WRITES =
      """
      delete from public.registrar_head
      insert into public.registrar_lease values ('x', 1, '', '', now())
      update public.registrar_record set value = ''
      truncate public.registrar_journal
      create trigger t before update on public.registrar_head for each row \
      execute function suppress_redundant_updates_trigger()
      delete from public.registrar_record_text
      update public.registrar_record_text set id = ''
      update public.registrar_record_text set bytes = 0
      delete from public.registrar_agent
      delete from public.stacked
      delete from public.invoked
      """
          .lines()
          .toList();

  private final List<String> others = new ArrayList<>();
  private String master;
  private Handle admin;

  @Test
  @Tag("slow")
  @Search
  void theWarningAgreesWithTheServer() throws Exception {
    TestDatabase database = TestDatabase.fresh();
    TestRoles roles = new TestRoles(database);
    master = roles.master();
    roles.open(master).close();
    for (String options : List.of("", "", "noinherit", "noinherit")) {
      others.add(roles.role(options));
    }
    String mender = roles.role("createrole"); // no superuser, as on a managed service
    PostgresDialect dialect = new PostgresDialect(database.url(), TableVersion.ALL, Map.of());
    try (Handle handle = Jdbi.open(database.server().connect(database.name()))) {
      admin = handle;
      admin.execute("create view stacked as table registrar_record_text");
      admin.useTransaction(
          it ->
              attempt(
                  "create view invoked with (security_invoker) as table registrar_epoch",
                  "")); // from 15 on
      int warned = 0;
      for (int seed = 0; seed < CASES; seed++) {
        admin.begin();
        String made = "seed " + seed + ": " + generate(new Random(seed * 7919L));
        List<String> warnings = warnings(dialect);
        String named = String.join("", warnings).replaceFirst("\\. If one .*", "");
        List<String> found = others.stream().filter(it -> named.contains(it + '"')).toList();
        if (!named.contains("PUBLIC")) {
          assertThat(found).as(made).isEqualTo(writers());
        }
        assertThat(writers()).as(made).containsAll(found);
        for (String warning : warnings) {
          for (String role : OtherWritersTest.neededRoles(warning)) {
            admin.execute("grant " + role + " to " + mender);
          }
          admin.execute("set session authorization " + mender);
          admin.execute(OtherWritersTest.remedy(warning));
          admin.execute("reset session authorization");
          assertThat(writers()).as(made).isEmpty();
          assertThat(warnings(dialect)).as(made).isEmpty();
          warned++;
        }
        admin.rollback();
      }
      assertThat(warned).isBetween(CASES / 5, CASES * 9 / 10);
    }
  }

  private List<String> warnings(PostgresDialect dialect) throws SQLException {
    admin.execute("set role " + master);
    List<String> warnings = dialect.otherWriters(admin);
    admin.execute("reset role");
    return warnings;
  }

  /** Returns the statements that the server accepted. */
  private List<String> generate(Random random) {
    List<String> made = new ArrayList<>();
    for (int i = random.nextInt(7); i >= 0; i--) {
      String a = others.get(random.nextInt(others.size()));
      String b = others.get(random.nextInt(others.size()));
      String grant = "grant " + GRANTS.get(random.nextInt(GRANTS.size())) + " to ";
      String sql =
          switch (random.nextInt(14)) {
            case 0, 1, 2, 3 -> "grant " + a + " to " + b;
            case 4 -> "grant " + master + " to " + a;
            case 5 -> "grant pg_write_all_data to " + a;
            case 6 -> grant + "public";
            case 7 ->
                "revoke usage on schema public from public; grant usage on schema public to "
                    + master
                    + ", "
                    + a;
            case 8 ->
                grant + a + " with grant option; set role " + a + "; " + grant + b + "; reset role";
            default -> grant + a;
          };
      if (attempt(sql, "release attempt")) {
        made.add(sql);
      }
    }
    return made;
  }

  private List<String> writers() {
    return others.stream().filter(it -> !may(it, master, "select") && writes(it)).toList();
  }

  private boolean writes(String user) {
    List<String> all = new ArrayList<>(others);
    all.add("pg_write_all_data");
    return all.stream()
        .filter(role -> may(user, role, "select"))
        .anyMatch(role -> WRITES.stream().anyMatch(write -> may(user, role, write)));
  }

  private boolean may(String user, String role, String sql) {
    return attempt(
        "set session authorization " + user + "; set role " + role + "; " + sql,
        "rollback to attempt");
  }

  private boolean attempt(String sql, String afterwards) {
    admin.execute("savepoint attempt");
    try {
      admin.execute(sql + "; " + afterwards);
      return true;
    } catch (JdbiException refused) {
      admin.execute("rollback to attempt");
      return false;
    }
  }
}

package io.registrar.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.fixture.checkout.Checkout;
import io.registrar.fixture.sql.PostgresServer;
import io.registrar.spi.Storage;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** The manual's migration lets an account without {@code CREATE} start. */
class MigrationRecipeTest {
  private static final Pattern RECIPE =
      Pattern.compile("for script in (.*?); do.*?<<END\n(.*?)END\n", Pattern.DOTALL);

  @Test
  void anAccountThatMayCreateNothingCommits() throws Exception {
    Matcher recipe = RECIPE.matcher(Files.readString(Checkout.file("docs/jdbc.md")));
    assertThat(recipe.find()).isTrue();
    TestDatabase database = TestDatabase.fresh();
    String user = "migrated_" + database.name();
    StringBuilder migration = new StringBuilder();
    for (String script : recipe.group(1).split(" ")) {
      migration.append(
          Files.readString(Path.of("src/main/resources/io/registrar/jdbc", script + ".sql")));
    }
    database.sql(
        "revoke create on schema public from public; create role "
            + user
            + " login password '"
            + PostgresServer.PASSWORD
            + "'");
    database.sql(migration + recipe.group(2).replace("TO registrar;", "TO " + user));

    try (Storage storage = database.open(Map.of("jdbc_user", user))) {
      TestDatabase.lead(storage).commit(TestDatabase.put("a", "1"), TestDatabase.TIMEOUT);
      assertThat(TestDatabase.records(storage)).containsEntry("a", "1");
    }
    TestDatabase usual = TestDatabase.fresh();
    usual.open().close();
    String versions = "select part || version from registrar_schema order by part";
    assertThat(database.sql(versions)).isEqualTo(usual.sql(versions));
  }
}

package io.registrar.jdbc.internal.postgres;

import io.registrar.jdbc.internal.SqlScripts;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jdbi.v3.core.Handle;

/**
 * Finds the roles that may write our tables, other than superusers, providers' administrator roles,
 * the tables' owner, our own role and the members of these. Changes nothing.
 *
 * <p>It covers direct and inherited rights to write or to add a trigger. It does not look for
 * readers, or for writes through rules or {@code SECURITY DEFINER} functions.
 */
final class OtherWriters {
  private static final String QUERY = SqlScripts.text("other-writers.sql");

  private OtherWriters() {}

  /** At most one warning, since its statements must run in their order. */
  static List<String> warnings(Handle handle) throws SQLException {
    List<WriteGrant> grants = new ArrayList<>();
    try (Statement statement = handle.getConnection().createStatement();
        ResultSet row = statement.executeQuery(QUERY)) {
      while (row.next()) {
        grants.add(WriteGrant.of(row));
      }
    }
    if (grants.isEmpty()) {
      return List.of();
    }
    return List.of(
        "other roles may change or delete the registry's data: "
            + grants.stream()
                .map(WriteGrant::writer)
                .distinct()
                .sorted()
                .collect(Collectors.joining(", "))
            + ". If one is meant to, make it a member of the masters' role. To take the rights"
            + " away, one must be a superuser or have "
            + neededRights(grants)
            + ". Have such an administrator run: "
            + String.join("; ", remedy(grants)));
  }

  private static String neededRights(List<WriteGrant> grants) {
    List<String> rights = new ArrayList<>();
    if (grants.stream().anyMatch(it -> it.revoker().isEmpty())) {
      rights.add("CREATEROLE");
    }
    List<String> roles =
        grants.stream().flatMap(it -> it.needs().stream()).distinct().sorted().toList();
    if (!roles.isEmpty()) {
      rights.add("the rights of " + String.join(", ", roles));
    }
    return String.join(" and ", rights);
  }

  private static Set<String> remedy(List<WriteGrant> grants) {
    Set<String> statements = new LinkedHashSet<>();
    // The masters may write through one of the grants that are about to go.
    for (WriteGrant grant : grants) {
      String rights = "GRANT SELECT, INSERT, UPDATE, DELETE ON " + grant.relation();
      grant.borrower().ifPresent(us -> statements.add(rights + " TO " + us));
    }
    Map<String, Set<String>> byGrantee = new TreeMap<>();
    for (WriteGrant grant : grants) {
      if (grant.membership()) {
        // From version 16 on, REVOKE takes back only what the current role has granted.
        String revoke = "REVOKE pg_write_all_data FROM " + grant.grantee() + " CASCADE";
        statements.add(
            grant
                .revoker()
                .map(role -> "SET ROLE " + role + "; " + revoke + "; RESET ROLE")
                .orElse(revoke));
      } else if (grant.grantor().isPresent()) {
        statements.add(grant.revokedAs(grant.grantor().get()));
      } else {
        byGrantee.computeIfAbsent(grant.grantee(), it -> new TreeSet<>()).add(grant.relation());
      }
    }
    byGrantee.forEach(
        (grantee, relations) ->
            statements.add(
                "REVOKE INSERT, UPDATE, DELETE, TRUNCATE, TRIGGER ON "
                    + (String.join(", ", relations) + " FROM " + grantee + " CASCADE")));
    return statements;
  }
}

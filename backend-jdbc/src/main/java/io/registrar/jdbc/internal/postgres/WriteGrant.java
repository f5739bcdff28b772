package io.registrar.jdbc.internal.postgres;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A grant that lets another role write our tables. All names are quoted for SQL.
 *
 * @param writer the grantee, or a member of it
 * @param privilege with its column, if it is limited to one
 * @param grantor who gave it, unless that was the relation's owner
 * @param closedSchema the relation's schema, if the grantor may no longer use it
 * @param membership whether it is the grantee's membership in {@code pg_write_all_data}
 * @param borrower our own role, if it writes the relation without a right of its own
 * @param revoker who gave it, and so can take it back; empty if it takes {@code CREATEROLE} instead
 * @param needs the roles whose rights it takes to run the remedy
 */
record WriteGrant(
    String writer,
    String relation,
    String privilege,
    String grantee,
    Optional<String> grantor,
    Optional<String> closedSchema,
    boolean membership,
    Optional<String> borrower,
    Optional<String> revoker,
    List<String> needs) {
  /** What would break a line of the log, or be acted on by a terminal. */
  private static final Pattern UNPRINTABLE = Pattern.compile("[\\p{Cc}\\p{Cf}\\p{Zl}\\p{Zp}]");

  /** Reads a row of {@code other-writers.sql}. */
  static WriteGrant of(ResultSet row) throws SQLException {
    String column = row.getString("column");
    Optional<String> revoker = Optional.ofNullable(row.getString("revoker")).map(WriteGrant::name);
    List<String> needs = new ArrayList<>(revoker.stream().toList());
    if (row.getBoolean("borrowed")) {
      needs.add(name(row.getString("relation_owner")));
    }
    if (row.getBoolean("shut_out")) {
      needs.add(name(row.getString("schema_owner")));
    }
    return new WriteGrant(
        role(row.getString("writer")),
        name(row.getString("schema")) + "." + name(row.getString("relation")),
        row.getString("privilege") + (column == null ? "" : " (" + name(column) + ")"),
        role(row.getString("grantee")),
        Optional.ofNullable(row.getString("grantor")).map(WriteGrant::name),
        row.getBoolean("shut_out") ? Optional.of(name(row.getString("schema"))) : Optional.empty(),
        row.getBoolean("membership"),
        row.getBoolean("borrowed") ? Optional.of(name(row.getString("us"))) : Optional.empty(),
        revoker,
        needs);
  }

  /** Only its grantor can take a grant back; even a superuser's REVOKE leaves it. */
  String revokedAs(String role) {
    String revoke =
        ("SET ROLE " + role + "; REVOKE " + privilege + " ON " + relation)
            + (" FROM " + grantee + " CASCADE; RESET ROLE");
    return closedSchema
        .map(schema -> " USAGE ON SCHEMA " + schema)
        .map(
            usage ->
                "GRANT"
                    + usage
                    + " TO "
                    + role
                    + "; "
                    + revoke
                    + "; REVOKE"
                    + usage
                    + " FROM "
                    + role)
        .orElse(revoke);
  }

  private static String role(@Nullable String name) {
    return name == null ? "PUBLIC" : name(name);
  }

  private static String name(String name) {
    String quoted = Schema.quoted(name);
    if (!UNPRINTABLE.matcher(name).find()) {
      return quoted;
    }
    return "U&"
        + UNPRINTABLE
            .matcher(quoted.replace("\\", "\\\\"))
            .replaceAll(it -> String.format(Locale.ROOT, "\\\\+%06X", it.group().codePointAt(0)));
  }
}

package io.registrar.jdbc.internal.mysql;

import io.registrar.jdbc.internal.UnfitServerException;
import io.registrar.spi.Limits;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Judges a server by its variables.
 *
 * @param variables those of {@link #NAMES} that it has, by their names in lower case
 */
record MySqlSettings(Map<String, String> variables) {
  static final String NAMES =
      """
      ('version', 'read_only', 'innodb_read_only', 'innodb_flush_log_at_trx_commit',
        'innodb_flush_method', 'innodb_redo_log_enabled', 'log_bin', 'sync_binlog', 'binlog_format',
        'wsrep_on', 'group_replication_group_name', 'max_allowed_packet', 'slaves_running')
      """;

  /** An SQL condition on what may change while a connection is open. */
  static final String STILL_FIT =
      MySqlStatements.WRITABLE
          + " and @@global.innodb_flush_log_at_trx_commit in (1, 3)"
          + " and (@@global.log_bin = 0 or @@global.sync_binlog = 1)";

  private static final int MIB = 1 << 20;

  boolean isMariaDb() {
    return get("version").contains("MariaDB");
  }

  /** Refuses a server that might not understand the statements of a login. */
  void requireKnown() throws UnfitServerException {
    String version = get("version");
    if (version.contains("TiDB")) {
      throw UnfitServerException.untested("TiDB", version);
    }
    if (version.matches(
        isMariaDb() ? "(\\d|10\\.(\\d|10))\\..*" : "[1-7]\\..*|8\\.0\\.(1?\\d|2[01])\\b.*")) {
      throw new UnfitServerException(
          UnfitServerException.Reason.SETTINGS,
          "its version is " + version + "; the minimum is MariaDB 10.11 or MySQL 8.0.22");
    }
  }

  /** A commit is one packet: in hexadecimal, with up to 1 MiB of keys for the journal. */
  Limits limits() {
    long batch = Math.min(16 * MIB, Math.max(packet(), 4 * MIB) / 2 - MIB - 64 * 1024);
    return new Limits(
        (int) Math.min(4 * MIB, batch - 1024), batch, (int) Math.min(100_000, batch / 128));
  }

  Optional<UnfitServerException> objection() {
    String semiSync = ", but clusters are refused: use one primary with semi-synchronous replicas";
    boolean logged = isOn("log_bin");
    if (isOn("read_only") || isOn("innodb_read_only")) {
      String name = isOn("read_only") ? "read_only" : "innodb_read_only";
      return UnfitServerException.notPrimary(is(name) + ": give the primary's address");
    } else if (isOn("slaves_running")) {
      return UnfitServerException.notPrimary("it is a replica: give the primary's address");
    } else if (isOn("wsrep_on")) {
      return UnfitServerException.settings(is("wsrep_on") + " (Galera)" + semiSync);
    } else if (isOn("group_replication_group_name")) {
      return UnfitServerException.settings(is("group_replication_group_name") + semiSync);
    } else if (!Set.of("1", "3").contains(get("innodb_flush_log_at_trx_commit"))) {
      return lossy("innodb_flush_log_at_trx_commit", "set it to 1");
    } else if (Set.of("nosync", "littlesync").contains(get("innodb_flush_method"))) {
      return lossy("innodb_flush_method", "set it to O_DIRECT");
    } else if (get("innodb_redo_log_enabled").equals("OFF")) {
      return lossy("innodb_redo_log_enabled", "run ALTER INSTANCE ENABLE INNODB REDO_LOG");
    } else if (logged && !get("sync_binlog").equals("1")) {
      return lossy("sync_binlog", "set it to 1");
    } else if (logged && get("binlog_format").equals("STATEMENT")) {
      return UnfitServerException.settings(is("binlog_format") + ": READ COMMITTED needs ROW");
    } else if (packet() < 4 * MIB) {
      return UnfitServerException.settings(is("max_allowed_packet") + ": a batch needs 4M or more");
    }
    return Optional.empty();
  }

  private Optional<UnfitServerException> lossy(String name, String remedy) {
    return UnfitServerException.settings(
        is(name) + ", so a power loss would lose what was acknowledged: " + remedy);
  }

  private long packet() {
    return Long.parseLong(get("max_allowed_packet"));
  }

  private boolean isOn(String name) {
    return !Set.of("", "0", "OFF").contains(get(name));
  }

  private String is(String name) {
    return name + " is " + get(name);
  }

  private String get(String name) {
    return variables.getOrDefault(name, "");
  }
}

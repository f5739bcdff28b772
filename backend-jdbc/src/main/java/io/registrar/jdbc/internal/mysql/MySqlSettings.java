package io.registrar.jdbc.internal.mysql;

import io.registrar.jdbc.internal.UnfitServerException;
import io.registrar.spi.Limits;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Judges a server by its variables. */
record MySqlSettings(MySqlVariables server) {
  /** An SQL condition on what may change while a connection is open. */
  static final String STILL_FIT =
      MySqlStatements.WRITABLE
          + " and @@global.innodb_flush_log_at_trx_commit in (@judged_flush, 3)"
          + " and @@global.innodb_flush_log_at_trx_commit in (1, 3)"
          + " and (@@global.log_bin = 0 or @@global.sync_binlog = 1)";

  private static final int MIB = 1 << 20;

  /** Refuses the engines that pass for MySQL, but commit differently. */
  static void requireGenuine(String version) throws UnfitServerException {
    for (String lookalike : List.of("TiDB", "Vitess")) {
      if (version.contains(lookalike)) {
        throw UnfitServerException.untested(lookalike, version);
      }
    }
  }

  /** Refuses a server that might not understand the statements of a login. */
  void requireKnown() throws UnfitServerException {
    String version = server.get("version");
    requireGenuine(version);
    if (version.matches(
        server.isMariaDb()
            ? "(\\d|10\\.(\\d|10))\\..*"
            : "[1-7]\\..*|8\\.0\\.(1?\\d|2[01])\\b.*")) {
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

  /** Why it cannot be written to. */
  Optional<String> readOnly() {
    return Stream.of("read_only", "innodb_read_only")
        .filter(server::isOn)
        .findFirst()
        .map(name -> server.is(name) + ": give the primary's address");
  }

  /** Why it would break the contract as a primary. */
  Optional<String> objection() {
    String semiSync = ", but clusters are refused: use one primary with semi-synchronous replicas";
    boolean logged = server.isOn("log_bin");
    if (server.isOn("wsrep_on")) {
      return Optional.of(server.is("wsrep_on") + " (Galera)" + semiSync);
    } else if (server.isOn("group_replication_group_name")) {
      return Optional.of(server.is("group_replication_group_name") + semiSync);
    } else if (!Set.of("1", "3").contains(server.get("innodb_flush_log_at_trx_commit"))) {
      return lossy("innodb_flush_log_at_trx_commit", "set it to 1");
    } else if (Set.of("nosync", "littlesync").contains(server.get("innodb_flush_method"))) {
      return lossy("innodb_flush_method", "set it to O_DIRECT");
    } else if (server.get("innodb_redo_log_enabled").equals("OFF")) {
      return lossy("innodb_redo_log_enabled", "run ALTER INSTANCE ENABLE INNODB REDO_LOG");
    } else if (logged && !server.get("sync_binlog").equals("1")) {
      return lossy("sync_binlog", "set it to 1");
    } else if (logged && server.get("binlog_format").equals("STATEMENT")) {
      return Optional.of(server.is("binlog_format") + ": READ COMMITTED needs ROW");
    } else if (packet() < 4 * MIB) {
      return Optional.of(server.is("max_allowed_packet") + ": a batch needs 4M or more");
    }
    return new SemiSync(server)
        .lossyRecovery()
        .map(
            cause ->
                cause
                    + ", so after a crash it would undo acknowledged commits: set"
                    + " innodb_flush_log_at_trx_commit to 3, or restart it without that setting");
  }

  private Optional<String> lossy(String name, String remedy) {
    return Optional.of(
        server.is(name) + ", so a power loss would lose what was acknowledged: " + remedy);
  }

  private long packet() {
    return Long.parseLong(server.get("max_allowed_packet"));
  }
}

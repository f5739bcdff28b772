package io.registrar.jdbc.internal.mysql;

import io.registrar.jdbc.internal.Sql;

/** Several statements go in one packet, which the server reads whole before it takes a lock. */
final class MySqlStatements {
  /** Administrators could write even if it is false. */
  static final String WRITABLE = "concat(@@global.read_only) in ('0', 'OFF')";

  /** Ends a transaction that has shortened {@code wait_timeout}. */
  static final String COMMIT = "commit; set wait_timeout = 600, " + CommitLock.RELEASE;

  /** A demoted server keeps its connections, but may be behind. */
  static final String ON_PRIMARY = require(WRITABLE, "THE_SERVER_BECAME_READ_ONLY");

  private MySqlStatements() {}

  /** Outside stored programs there is no {@code IF}, so a false condition sets an invalid mode. */
  static String require(String condition, String otherwise) {
    return "set " + requiring(condition, otherwise) + ";";
  }

  /** As {@link #require}, as one assignment of a {@code set}. */
  static String requiring(String condition, String otherwise) {
    return "sql_mode = if(" + condition + ", @@sql_mode, '" + otherwise + "')";
  }

  /** A statement's clock stands at its own start, however long the statement waits or stalls. */
  static String of(Sql which) {
    return switch (which) {
      case READ_HEAD ->
          ON_PRIMARY
              + "select *, "
              + CommitLock.DURABLE
              + " from registrar_head where name = :name";
      case CREATE_HEAD ->
          """
          insert into registrar_head (name, epoch, version, fence, header, owner, system_id, timeline)
          select :name, 0, 0, 0, '', '', :system, :timeline from dual
          where not exists (select 1 from registrar_record where name = :name)
          on duplicate key update fence = registrar_head.fence""";
      case TAKE_HEAD ->
          """
          set wait_timeout = 2; start transaction;
          update registrar_head set epoch = :epoch, owner = :owner, system_id = :system,
            timeline = :timeline where name = :name and epoch = :seen;
          set @taken = row_count();
          insert into registrar_epoch (name, epoch, version, owner, acquired_at, timeline)
            select name, epoch, version, owner, utc_timestamp(6), timeline from registrar_head
            where name = :name and @taken;
          delete from registrar_epoch where name = :name and epoch <= :forgotten and @taken;
          select * from registrar_head where name = :name and @taken;
          """
              + CommitLock.hold("name = :name and @taken")
              + COMMIT;
      // Only a transaction that has changed a row waits for a sync, of all that it has seen too.
      case RAISE_GUARD ->
          """
          set wait_timeout = 2; start transaction;
          update registrar_head set fence = fence + 1 where name = :name;
          update registrar_head set fence = fence - 1 where name = :name;
          update registrar_head set fence = greatest(fence, :fence), timeline = :timeline
          where name = :name and epoch = :epoch;
          select * from registrar_head where name = :name and epoch = :epoch;
          """
              + COMMIT;
      case NEXT_EPOCH ->
          "select version from registrar_epoch where name = :name and epoch > :epoch order by epoch limit 1";
      case READ_LEASE ->
          ON_PRIMARY
              + """
          select term, holder, address, cast(expires_at as char) as lease_end from registrar_lease
          where name = :name and expires_at > utc_timestamp(6)""";
      case WIN_LEASE ->
          """
          insert into registrar_lease (name, term, holder, address, expires_at)
          values (:name, 0, '', '', '1970-01-01') on duplicate key update term = term;
          update registrar_lease set term = last_insert_id(term + 1), holder = :holder,
            address = :address, expires_at = utc_timestamp(6) + interval :millis * 1000 microsecond
          where name = :name
            and (expires_at <= utc_timestamp(6) or cast(expires_at as binary) = :abandoned);
          select last_insert_id() from dual where row_count() = 1""";
      // The update reads the clock before it has the row. If the end has changed since the select,
      // another renewal may have read the clock later, so the end may only grow. Otherwise the end
      // follows the clock, which may have been set back. The select takes no lock, because a failed
      // update would leave that lock to a client that may be suspended.
      case RENEW_LEASE ->
          """
          select cast(expires_at as binary) into @lease_end from registrar_lease where name = :name;
          update registrar_lease set expires_at = greatest(
            utc_timestamp(6) + interval :millis * 1000 microsecond,
            if(cast(expires_at as binary) = @lease_end,
              utc_timestamp(6), expires_at + interval 1 microsecond))
          where name = :name and term = :term and expires_at > utc_timestamp(6) and\s"""
              + WRITABLE;
      case RELEASE_LEASE ->
          "update registrar_lease set expires_at = '1970-01-01' where name = :name and term = :term";
      case END_UNRENEWED_LEASE ->
          """
          update registrar_lease set expires_at = '1970-01-01'
          where name = :name and term = :term and cast(expires_at as binary) = :seen and\s"""
              + WRITABLE;
      // Leaving out a column that has no default causes a warning even here, and without "ignore"
      // an error.
      case TRY_RIGHTS ->
          """
          explain insert ignore into registrar_lease (name, term, holder, address, expires_at)
            select name, term, holder, address, expires_at from registrar_lease where false;
          explain update registrar_lease set term = term where false;
          explain update registrar_head set version = version where false;
          explain insert ignore into registrar_epoch (name, epoch, version, owner, acquired_at, timeline)
            select name, epoch, version, owner, acquired_at, timeline from registrar_epoch where false;
          explain delete from registrar_epoch where false;
          explain insert ignore into registrar_record (name, kind, id, value)
            select name, kind, id, value from registrar_record where false;
          explain delete from registrar_record where false;
          explain insert ignore into registrar_journal (name, slot, version, previous_mark, changed)
            values ('', 0, 0, '', '');
          explain delete from registrar_journal where false""";
      case BEGIN_SNAPSHOT ->
          "set transaction isolation level repeatable read; start transaction read only";
      case READ_CLOCK -> MySqlClock.READ;
    };
  }
}

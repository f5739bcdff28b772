package io.registrar.jdbc.internal.postgres;

import io.registrar.jdbc.internal.Sql;

/** Every write is one statement, so that the server never waits for us while it holds a row. */
final class PostgresSql {
  private PostgresSql() {}

  static String of(Sql which) {
    return switch (which) {
      case READ_HEAD ->
          // PostgreSQL shows a commit only after its sync.
          "select epoch, version, fence, header, system_id, timeline, true as durable"
              + " from registrar_head where name = :name"
              + ReplicaCheck.ALL_ROWS;
      case CREATE_HEAD ->
          """
      insert into registrar_head (name, epoch, version, fence, header, owner, system_id, timeline)
      select :name, 0, 0, 0, '', '', :system, :timeline
      where not exists (select from registrar_record where name = :name)
      on conflict (name) do nothing
      """;
      case TAKE_HEAD ->
          """
      with head as (
        update registrar_head
        set epoch = :epoch, owner = :owner, system_id = :system, timeline = :timeline
        where name = :name and epoch = :seen
        returning epoch, version, fence, header, system_id, timeline),
      remembered as (
        insert into registrar_epoch (name, epoch, version, owner, acquired_at, timeline)
        select :name, epoch, version, :owner, clock_timestamp(), timeline from head),
      forgotten as (
        delete from registrar_epoch where name = :name and epoch <= :forgotten)
      select * from head
      """;
      case RAISE_GUARD ->
          """
      update registrar_head
      set fence = greatest(fence, :fence), timeline = :timeline
      where name = :name and epoch = :epoch
      returning epoch, version, fence, header, system_id, timeline
      """;
      case NEXT_EPOCH ->
          "select version from registrar_epoch where name = :name and epoch > :epoch order by epoch"
              + ReplicaCheck.ONE_ROW;
      case READ_LEASE ->
          """
      select term, holder, address, expires_at::text as lease_end from registrar_lease
      where name = :name and expires_at > clock_timestamp()
      """
              + ReplicaCheck.ALL_ROWS;
      case WIN_LEASE ->
          """
      insert into registrar_lease as held (name, term, holder, address, expires_at)
      values (:name, 1, :holder, :address, clock_timestamp() + :millis * interval '1 ms')
      on conflict (name) do update
      set term = held.term + 1, holder = :holder, address = :address,
        expires_at = clock_timestamp() + :millis * interval '1 ms'
      where held.expires_at <= clock_timestamp() or held.expires_at = :abandoned::timestamptz
      returning term
      """;
      // If another write gets the row first, PostgreSQL reads the clock again for the new row.
      case RENEW_LEASE ->
          """
      update registrar_lease set expires_at = clock_timestamp() + :millis * interval '1 ms'
      where name = :name and term = :term and expires_at > clock_timestamp()
      """;
      case RELEASE_LEASE ->
          "update registrar_lease set expires_at = '-infinity' where name = :name and term = :term";
      case END_UNRENEWED_LEASE ->
          """
      update registrar_lease set expires_at = '-infinity'
      where name = :name and term = :term and expires_at = :seen::timestamptz
      """;
      // A leader can do without the journal. Only the last line fails in a read-only transaction.
      case TRY_RIGHTS ->
          PrimaryHint.joined(
              """
          explain insert into registrar_lease (name) select name from registrar_lease where false
          explain update registrar_lease set term = term where false
          explain update registrar_head set version = version where false
          explain insert into registrar_epoch (name) select name from registrar_epoch where false
          explain delete from registrar_epoch where false
          explain insert into registrar_record (name) select name from registrar_record where false
          explain update registrar_record set value = value where false
          explain delete from registrar_record where false
          select from registrar_head where false for update""");
      case BEGIN_SNAPSHOT -> "begin transaction isolation level repeatable read, read only";
      // Over a Unix domain socket neither end has an address.
      case READ_CLOCK ->
          """
          select floor(extract(epoch from clock_timestamp()) * 1000)::bigint,
            host(inet_client_addr()), host(inet_server_addr())
          """;
    };
  }
}

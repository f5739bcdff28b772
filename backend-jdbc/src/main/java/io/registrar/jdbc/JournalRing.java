package io.registrar.jdbc;

import java.util.OptionalInt;

/**
 * The layout of {@code registrar_journal}: the keys of each commit, in a slot that a later commit
 * overwrites. Larger entries have shorter rings, which bounds the bytes without any bookkeeping.
 *
 * <p>An entry has the marks (hashes) of the headers before and after its commit, and is reached
 * only by walking back from the head. So an entry left by another history is not found.
 */
final class JournalRing {
  /** For entries of up to 2 KiB, 16 KiB, 128 KiB and 1 MiB. */
  private static final int[] SLOTS = {16_384, 4_096, 512, 64};

  static final String WRITE =
      """
      , noted as (
        insert into registrar_journal
          (name, slot, version, epoch, mark, previous, previous_mark, keys)
        select name, ?, version, epoch, sha256(header), ?, sha256(?), ? from head
        on conflict (name, slot) do update
        set version = excluded.version, epoch = excluded.epoch, mark = excluded.mark,
          previous = excluded.previous, previous_mark = excluded.previous_mark, keys = excluded.keys)
      """;

  /**
   * One statement, so one snapshot: the head in the first row, and a changed record in each. There
   * is no record after a gap, nor beyond 48 MiB, which a snapshot reads with less memory. An entry
   * is also stale if a later epoch began before its version.
   */
  static final String READ =
      """
      with recursive head as (select * from registrar_head where name = :name),
      walk (version, mark, keys) as (
        select version, sha256(header), '{}'::text[] from head
        union all
        select step.* from walk, lateral (
          select previous, previous_mark, keys from registrar_journal entry
          where name = :name and slot = any (array[walk.version % 16384, 16384 + walk.version % 4096,
              32768 + walk.version % 512, 49152 + walk.version % 64]::integer[])
            and version = walk.version and mark = walk.mark and previous < version
            and not exists (select from registrar_epoch where name = :name
              and epoch > entry.epoch and version < entry.version offset 0)
          limit 1) as step
        where walk.version > :after),
      changed as (
        select kind, id, (select value from registrar_record
          where name = :name and kind = named.kind and id = named.id) as value
        from (select distinct split_part(key, '/', 1) as kind, substr(key, strpos(key, '/') + 1) as id
          from walk, unnest(keys) as key
          where exists (select from walk
            where version = :after and mark = coalesce(sha256(:seen), mark))) as named)
      select epoch, version, fence, system_id, timeline, kind, id, value,
        case when row_number() over () = 1 then header end as header,
        (select min(version) from walk) as oldest
      from head left join changed on 48 << 20 >
        (select sum(64 + octet_length(id) + coalesce(octet_length(value), 0)) from changed)
      """;

  private JournalRing() {}

  /** Empty if the entry is too large to be kept. */
  static OptionalInt slot(long version, long bytes) {
    for (int ring = 0; ring < SLOTS.length; ring++) {
      if (bytes <= 2048 << 3 * ring) {
        return OptionalInt.of(ring * SLOTS[0] + (int) (version % SLOTS[ring]));
      }
    }
    return OptionalInt.empty();
  }
}

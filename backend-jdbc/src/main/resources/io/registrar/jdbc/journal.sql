-- Optional, and no part of the tables' version: which keys the latest commits changed.
-- Unlogged, so that it is in no publication and costs no WAL. Losing it only makes standbys reread.
create unlogged table if not exists registrar_journal (
  name text collate "C" not null,
  slot integer not null,
  version bigint not null,
  epoch bigint not null,
  mark bytea not null,
  previous bigint not null,
  previous_mark bytea not null,
  keys text[] not null,
  primary key (name, slot)
) with (fillfactor = 70, toast_tuple_target = 8160);

-- Compressing the keys would slow down commits.
alter table registrar_journal alter column keys set storage external;

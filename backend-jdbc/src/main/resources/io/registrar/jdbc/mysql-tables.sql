-- The tables of version 1 on MariaDB and MySQL. Keys are bytes: even utf8mb4_bin ignores trailing spaces.

create table if not exists registrar_schema (
  part varbinary(128) primary key,
  version int not null
) engine = InnoDB;

-- One row: a random number for this database and its replicas, and which primary it is on.
create table if not exists registrar_server (
  id int primary key,
  system_id bigint not null,
  timeline int not null,
  server_id bigint not null
) engine = InnoDB;

create table if not exists registrar_head (
  name varbinary(64) primary key,
  epoch bigint not null,
  version bigint not null,
  fence bigint not null,
  header blob not null,
  owner blob not null,
  system_id bigint not null,
  timeline int not null
) engine = InnoDB;

create table if not exists registrar_record (
  name varbinary(64) not null,
  kind varbinary(32) not null,
  id varbinary(512) not null,
  value mediumblob not null,
  bytes int as (length(value)) stored,
  primary key (name, kind, id)
) engine = InnoDB;

-- At which version each epoch began, and who began it. Times are in UTC.
create table if not exists registrar_epoch (
  name varbinary(64) not null,
  epoch bigint not null,
  version bigint not null,
  owner blob not null,
  acquired_at datetime(6) not null,
  timeline int not null,
  primary key (name, epoch)
) engine = InnoDB;

create table if not exists registrar_lease (
  name varbinary(64) primary key,
  term bigint not null,
  holder text not null,
  address text not null,
  expires_at datetime(6) not null
) engine = InnoDB character set utf8mb4;

-- Which keys the latest commits changed, as kind/id with zero bytes between them. Emptying it only makes standbys reread.
create table if not exists registrar_journal (
  name varbinary(64) not null,
  slot int not null,
  version bigint not null,
  previous_mark binary(32) not null,
  changed mediumblob not null,
  primary key (name, slot),
  key by_version (name, version)
) engine = InnoDB;

-- One row for each grant and each role that it lets write our tables, unless the role is trusted. Reads only catalogs
-- that everybody may read. It avoids session_user, which fails once that user has been dropped.
with recursive target (rel, owner) as (
  select oid, relowner from pg_class
  where oid in (
    select to_regclass('registrar_' || name)
    from unnest(array['schema', 'head', 'record', 'epoch', 'lease', 'journal']) name)
  union
  -- A view writes with its owner's rights.
  select v.oid, target.owner
  from target
    join pg_depend d on d.refclassid = 'pg_class'::regclass and d.refobjid = target.rel
      and d.classid = 'pg_rewrite'::regclass
    join pg_rewrite r on r.oid = d.objid
    join pg_class v on v.oid = r.ev_class and v.relkind = 'v'
  where not exists (
      select from pg_options_to_table(v.reloptions)
      where case when option_name = 'security_invoker' then option_value::boolean end)
    and (has_table_privilege(v.relowner, target.rel, 'DELETE')
      or has_any_column_privilege(v.relowner, target.rel, 'INSERT, UPDATE'))
), entry as (
  select target.*, 0::smallint as attnum, null::name as attname, 0::oid as admitted_by, acl.*
  from target join pg_class c on c.oid = rel, aclexplode(c.relacl) with ordinality acl
  union all
  select target.*, attnum, attname, 0, acl.*
  from target join pg_attribute on attrelid = rel and attnum > 0 and not attisdropped,
    aclexplode(attacl) with ordinality acl
  union all
  -- This role's right is in no list. Grantor 0 stands for a membership.
  select target.*, 0::smallint, null, m.grantor, 0, m.member, 'DELETE', false, 0
  from target, pg_auth_members m join pg_roles r on r.oid = m.roleid
  where r.rolname = 'pg_write_all_data'
), suspect as materialized (
  select entry.*, grantor = 0 as membership, relname, relowner, relnamespace, relacl, relkind
  from entry join pg_class c on c.oid = rel
  -- A case keeps the order: the last tests open the view, and so may wait for a lock.
  where case
    when privilege_type not in ('INSERT', 'UPDATE', 'DELETE', 'TRUNCATE', 'TRIGGER') then false
    when grantee <> 0 and (pg_has_role(grantee, owner, 'MEMBER') or pg_has_role(grantee, current_user, 'MEMBER'))
      then false
    when relkind <> 'v' then true
    when privilege_type in ('TRUNCATE', 'TRIGGER') then false
    when attnum > 0 then pg_column_is_updatable(rel, attnum, false)
    else pg_relation_is_updatable(rel, false)
      & case privilege_type when 'UPDATE' then 4 when 'INSERT' then 8 else 16 end <> 0 end
), holder as materialized (
  select distinct grantee, owner, relnamespace, membership from suspect
), actor as materialized (
  -- The roles that have the right and can reach the table. pg_write_all_data reaches every schema.
  select holder.*, r.oid as actor from holder, pg_roles r
  where grantee <> 0 and not r.rolsuper and pg_has_role(r.oid, grantee, 'USAGE')
    and (membership or has_schema_privilege(r.oid, relnamespace, 'USAGE'))
), administrator as materialized (
  -- A managed service gives its customers no superuser, but a role that stands in for one.
  select oid from pg_roles
  where rolsuper or rolname in (
    'rds_superuser', 'cloudsqlsuperuser', 'alloydbsuperuser', 'azure_pg_admin', 'neon_superuser', 'avnadmin', 'doadmin')
), writer as materialized (
  -- Their members can become them, even without inheriting.
  select grantee, owner, relnamespace, membership, r.rolname from actor, pg_roles r
  where pg_has_role(r.oid, actor, 'MEMBER')
    and not pg_has_role(r.oid, owner, 'MEMBER') and not pg_has_role(r.oid, current_user, 'MEMBER')
    and not exists (select from administrator s where pg_has_role(r.oid, s.oid, 'MEMBER'))
  union
  select grantee, owner, relnamespace, membership, null from holder where grantee = 0
)
select rolname as writer, nspname as schema, relname as relation, attname as "column", privilege_type as privilege,
  case when grantee <> 0 then pg_get_userbyid(grantee) end as grantee,
  case when grantor not in (0, relowner) then pg_get_userbyid(grantor) end as grantor,
  grantor <> 0 and not has_schema_privilege(grantor, relnamespace, 'USAGE') as shut_out,
  membership,
  -- Whose rights it takes to revoke it. Before version 16, anybody with CREATEROLE may end a membership, whereas its
  -- grantor may have lost that right.
  case when not membership then pg_get_userbyid(grantor)
    when current_setting('server_version_num')::int >= 160000 then pg_get_userbyid(admitted_by) end as revoker,
  pg_get_userbyid(relowner) as relation_owner,
  -- From version 15 on, the schema public belongs to a role that stands for the database's owner.
  pg_get_userbyid(
    case when pg_get_userbyid(nspowner) = 'pg_database_owner'
      then (select datdba from pg_database where datname = current_database()) else nspowner end) as schema_owner,
  current_user as us,
  relkind <> 'v' and has_table_privilege(rel, 'UPDATE') and not pg_has_role(relowner, 'USAGE')
    and not exists (
      select from aclexplode(relacl) own
      where own.privilege_type = 'UPDATE' and own.grantee <> 0 and pg_get_userbyid(own.grantee) = current_user) as borrowed
from suspect join writer using (grantee, owner, relnamespace, membership)
  join pg_namespace n on n.oid = relnamespace
-- What was passed on comes before the grant that allowed it.
order by attnum desc, ordinality desc, relname

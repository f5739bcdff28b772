SET statement_timeout = 0;
SET lock_timeout = 0;
SET idle_in_transaction_session_timeout = 0;
SET client_encoding = 'UTF8';
SET standard_conforming_strings = on;
SELECT pg_catalog.set_config('search_path', '', false);
SET check_function_bodies = false;
SET xmloption = content;
SET client_min_messages = warning;
SET row_security = off;
CREATE FUNCTION public.registrar_array(value jsonb) RETURNS jsonb
    LANGUAGE sql IMMUTABLE STRICT
    AS $$
  select case jsonb_typeof(value) when 'array' then value end
$$;
CREATE FUNCTION public.registrar_interval(value text) RETURNS interval
    LANGUAGE plpgsql STABLE STRICT PARALLEL RESTRICTED
    AS $$
begin
  return value::interval;
exception when others then
  return null;
end $$;
CREATE FUNCTION public.registrar_json(value bytea) RETURNS jsonb
    LANGUAGE plpgsql IMMUTABLE STRICT PARALLEL RESTRICTED
    AS $$
declare
  parsed jsonb;
begin
  parsed := convert_from(value, 'UTF8')::jsonb;
  return case jsonb_typeof(parsed) when 'object' then parsed end;
exception when others then
  return null;
end $$;
CREATE FUNCTION public.registrar_number(value text) RETURNS numeric
    LANGUAGE plpgsql IMMUTABLE STRICT PARALLEL RESTRICTED
    AS $$
begin
  return value::numeric;
exception when others then
  return null;
end $$;
CREATE FUNCTION public.registrar_object(value jsonb) RETURNS jsonb
    LANGUAGE sql IMMUTABLE STRICT
    AS $$
  select case jsonb_typeof(value) when 'object' then value end
$$;
CREATE FUNCTION public.registrar_time(value text) RETURNS timestamp with time zone
    LANGUAGE plpgsql STABLE STRICT PARALLEL RESTRICTED
    AS $$
begin
  return value::timestamp with time zone;
exception when others then
  return null;
end $$;
CREATE FUNCTION public.registrar_utf8(value bytea) RETURNS text
    LANGUAGE plpgsql IMMUTABLE STRICT PARALLEL RESTRICTED
    AS $$
begin
  return convert_from(value, 'UTF8');
exception when others then
  return null;
end $$;
SET default_tablespace = '';
SET default_table_access_method = heap;
CREATE TABLE public.registrar_record (
    name text NOT NULL COLLATE pg_catalog."C",
    kind text NOT NULL COLLATE pg_catalog."C",
    id text NOT NULL COLLATE pg_catalog."C",
    value bytea NOT NULL
);
CREATE VIEW public.registrar_record_json AS
 SELECT registrar_record.name AS registry,
    registrar_record.kind,
    registrar_record.id,
    parsed.json
   FROM public.registrar_record,
    LATERAL ( SELECT public.registrar_json(registrar_record.value) AS json
         OFFSET 0) parsed;
CREATE VIEW public.registrar_agent AS
 SELECT registrar_record_json.registry,
    registrar_record_json.id,
    (registrar_record_json.json ->> 'hostname'::text) AS hostname,
    public.registrar_number((registrar_record_json.json ->> 'port'::text)) AS port,
    (registrar_record_json.json ->> 'state'::text) AS state,
    public.registrar_time((registrar_record_json.json ->> 'since'::text)) AS since,
    COALESCE(((registrar_record_json.json -> 'deactivated'::text) = 'true'::jsonb), false) AS deactivated,
    (registrar_record_json.json #>> '{drain,state}'::text[]) AS drain,
    public.registrar_object((registrar_record_json.json -> 'attributes'::text)) AS attributes,
    public.registrar_object((registrar_record_json.json -> 'resources'::text)) AS resources
   FROM public.registrar_record_json
  WHERE (registrar_record_json.kind = 'agent'::text);
CREATE TABLE public.registrar_epoch (
    name text NOT NULL COLLATE pg_catalog."C",
    epoch bigint NOT NULL,
    version bigint NOT NULL,
    owner text NOT NULL,
    acquired_at timestamp with time zone NOT NULL,
    timeline integer NOT NULL
);
CREATE VIEW public.registrar_framework AS
 SELECT registrar_record_json.registry,
    registrar_record_json.id,
    (registrar_record_json.json ->> 'name'::text) AS name,
    (registrar_record_json.json ->> 'user'::text) AS "user",
    public.registrar_array((registrar_record_json.json -> 'roles'::text)) AS roles,
    public.registrar_array((registrar_record_json.json -> 'capabilities'::text)) AS capabilities,
    public.registrar_interval((registrar_record_json.json ->> 'failoverTimeout'::text)) AS failover_timeout,
    public.registrar_object((registrar_record_json.json -> 'labels'::text)) AS labels
   FROM public.registrar_record_json
  WHERE (registrar_record_json.kind = 'framework'::text);
CREATE VIEW public.registrar_full_history AS
 SELECT entry.registry,
    entry.id,
    public.registrar_number((entry.json ->> 'sequence'::text)) AS sequence,
    public.registrar_time((entry.json ->> 'at'::text)) AS at,
    (entry.json ->> 'principal'::text) AS principal,
    (entry.json ->> 'action'::text) AS action,
    (entry.json ->> 'subjectKind'::text) AS subject_kind,
    public.registrar_array((entry.json -> 'subjects'::text)) AS subjects,
    (entry.json ->> 'detail'::text) AS detail,
    (entry.kind = 'registrar-decision'::text) AS decision
   FROM public.registrar_record_json entry
  WHERE ((entry.kind = 'registrar-decision'::text) OR ((entry.kind = 'audit'::text) AND (NOT (EXISTS ( SELECT
           FROM public.registrar_record decided
          WHERE ((decided.name = entry.registry) AND (decided.kind = 'registrar-decision'::text) AND (decided.id = entry.id)))))));
CREATE TABLE public.registrar_head (
    name text NOT NULL COLLATE pg_catalog."C",
    epoch bigint NOT NULL,
    version bigint NOT NULL,
    fence bigint NOT NULL,
    header bytea NOT NULL,
    owner text NOT NULL,
    system_id bigint NOT NULL,
    timeline integer NOT NULL
)
WITH (fillfactor='30');
CREATE VIEW public.registrar_history AS
 SELECT registrar_record_json.registry,
    registrar_record_json.id,
    public.registrar_number((registrar_record_json.json ->> 'sequence'::text)) AS sequence,
    public.registrar_time((registrar_record_json.json ->> 'at'::text)) AS at,
    (registrar_record_json.json ->> 'principal'::text) AS principal,
    (registrar_record_json.json ->> 'action'::text) AS action,
    (registrar_record_json.json ->> 'subjectKind'::text) AS subject_kind,
    public.registrar_array((registrar_record_json.json -> 'subjects'::text)) AS subjects,
    (registrar_record_json.json ->> 'detail'::text) AS detail
   FROM public.registrar_record_json
  WHERE (registrar_record_json.kind = 'audit'::text);
CREATE UNLOGGED TABLE public.registrar_journal (
    name text NOT NULL COLLATE pg_catalog."C",
    slot integer NOT NULL,
    version bigint NOT NULL,
    epoch bigint NOT NULL,
    mark bytea NOT NULL,
    previous bigint NOT NULL,
    previous_mark bytea NOT NULL,
    keys text[] NOT NULL
)
WITH (fillfactor='70', toast_tuple_target='8160');
ALTER TABLE ONLY public.registrar_journal ALTER COLUMN keys SET STORAGE EXTERNAL;
CREATE TABLE public.registrar_lease (
    name text NOT NULL COLLATE pg_catalog."C",
    term bigint NOT NULL,
    holder text NOT NULL,
    address text NOT NULL,
    expires_at timestamp with time zone NOT NULL
);
CREATE VIEW public.registrar_machine AS
 SELECT registrar_record_json.registry,
    registrar_record_json.id,
    (registrar_record_json.json #>> '{id,hostname}'::text[]) AS hostname,
    (registrar_record_json.json #>> '{id,ip}'::text[]) AS ip,
    (registrar_record_json.json ->> 'mode'::text) AS mode,
    (registrar_record_json.json ->> 'schedule'::text) AS schedule,
    public.registrar_number((registrar_record_json.json ->> 'window'::text)) AS "window",
    public.registrar_time((registrar_record_json.json #>> '{unavailability,start}'::text[])) AS unavailable_from,
    public.registrar_interval((registrar_record_json.json #>> '{unavailability,duration}'::text[])) AS unavailable_for
   FROM public.registrar_record_json
  WHERE (registrar_record_json.kind = 'machine'::text);
CREATE VIEW public.registrar_master AS
 SELECT registrar_record_json.registry,
    (registrar_record_json.json ->> 'id'::text) AS id,
    (registrar_record_json.json ->> 'hostname'::text) AS hostname,
    (registrar_record_json.json ->> 'address'::text) AS address,
    (registrar_record_json.json ->> 'version'::text) AS version
   FROM public.registrar_record_json
  WHERE (registrar_record_json.kind = 'master'::text);
CREATE VIEW public.registrar_quota AS
 SELECT registrar_record_json.registry,
    registrar_record_json.id AS role,
    public.registrar_object((registrar_record_json.json -> 'guarantees'::text)) AS guarantees,
    public.registrar_object((registrar_record_json.json -> 'limits'::text)) AS limits
   FROM public.registrar_record_json
  WHERE (registrar_record_json.kind = 'quota'::text);
CREATE VIEW public.registrar_record_text AS
 SELECT registrar_record.name AS registry,
    registrar_record.kind,
    registrar_record.id,
    octet_length(registrar_record.value) AS bytes,
    public.registrar_utf8(registrar_record.value) AS value
   FROM public.registrar_record;
CREATE TABLE public.registrar_schema (
    part text NOT NULL,
    version integer NOT NULL
);
CREATE VIEW public.registrar_weight AS
 SELECT registrar_record_json.registry,
    registrar_record_json.id AS role,
    public.registrar_number((registrar_record_json.json ->> 'weight'::text)) AS weight
   FROM public.registrar_record_json
  WHERE (registrar_record_json.kind = 'weight'::text);
INSERT INTO public.registrar_epoch (name, epoch, version, owner, acquired_at, timeline) VALUES ('registry', 1, 0, 'master-1', '2027-01-05 14:16:53.330214+00', 1);
INSERT INTO public.registrar_epoch (name, epoch, version, owner, acquired_at, timeline) VALUES ('registry', 2, 82, 'master-2', '2027-01-05 14:16:54.729137+00', 1);
INSERT INTO public.registrar_head (name, epoch, version, fence, header, owner, system_id, timeline) VALUES ('registry', 2, 88, 0, '\x7b227265676973747279223a2265323165383665662d663132392d343139662d393432332d303139306366336534393538222c22666f726d6174223a312c226c6576656c223a312c227374617465223a22414354495645222c226e6f7465223a22222c227265636f726473223a36362c22646967657374223a226132363637303539366338663236613330656639363730333035393264343366222c226c6f6361746f72223a223738393130363066393134623734353762343664393439363936306434316531222c2274616b656f76657273223a22323a38323a6964673520313a303a7768616d227d', 'master-2', 7727327382118110652, 1);
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 1, 1, 1, '\xa825cd83d52a5639d444e224668df60680c73037275ec7ce1a5f2c1647ea0822', 0, '\xe3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855', '{master/leading}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 2, 2, 1, '\x8d60083a171db59d8654254df54f352952f1207e6dc2955f7d057313c2fddba3', 1, '\xa825cd83d52a5639d444e224668df60680c73037275ec7ce1a5f2c1647ea0822', '{agent/a1}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 3, 3, 1, '\xc751a3dfa5d03f2fd496beb2f85fe1a009be95699a7b499112290cb8f71bae3d', 2, '\x8d60083a171db59d8654254df54f352952f1207e6dc2955f7d057313c2fddba3', '{"agent/with space"}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 4, 4, 1, '\x927cf4c6be7d1aac7b379179b59927fba4db21c7692bf8ad41eeb0c45abe73f1', 3, '\xc751a3dfa5d03f2fd496beb2f85fe1a009be95699a7b499112290cb8f71bae3d', '{agent/slash/es//}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 5, 5, 1, '\x7a503942a9c962b4020118fac315136e699e103de9beef30e5ca12c48629d851', 4, '\x927cf4c6be7d1aac7b379179b59927fba4db21c7692bf8ad41eeb0c45abe73f1', '{agent/..}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 6, 6, 1, '\xf67180a8e88dba49539c1e2b769df9bc70c91c3a38f389809fe674e83759f716', 5, '\x7a503942a9c962b4020118fac315136e699e103de9beef30e5ca12c48629d851', '{agent/%2F}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 7, 7, 1, '\x359f1b84a81307ee182f1dc245425a7c7277b8a0173956db5e0a87424236578d', 6, '\xf67180a8e88dba49539c1e2b769df9bc70c91c3a38f389809fe674e83759f716', '{"agent/ä ö ü ß"}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 8, 8, 1, '\x68e4bfd987d372495613830a6efa9429f827edae3b3d21e7164723014cd66d99', 7, '\x359f1b84a81307ee182f1dc245425a7c7277b8a0173956db5e0a87424236578d', '{agent/日本語}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 9, 9, 1, '\x44904c0aaef8812097ef1b5b3414282504b51e793a69da18d7728cab5f199bf0', 8, '\x68e4bfd987d372495613830a6efa9429f827edae3b3d21e7164723014cd66d99', '{agent/١٢٣}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 10, 10, 1, '\x2a868833c762ff158e1af89b2ee5e8aa2908164ebb7c81bc60654bbdfeeee550', 9, '\x44904c0aaef8812097ef1b5b3414282504b51e793a69da18d7728cab5f199bf0', '{agent/🚀}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 11, 11, 1, '\x47decfeaddeac88f4af54008bfe846ebad2b1bbe1d66688098d1105b97e0c0dd', 10, '\x2a868833c762ff158e1af89b2ee5e8aa2908164ebb7c81bc60654bbdfeeee550', '{"agent/tab	and
line"}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 12, 12, 1, '\x3af88fe8caf1891660396db7f01fb928ae69ae538ea0ad38c3427b05d200a2d3', 11, '\x47decfeaddeac88f4af54008bfe846ebad2b1bbe1d66688098d1105b97e0c0dd', '{"agent/''; drop table x; --"}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 13, 13, 1, '\x5ba7ac07a23c17007ed2c638d36931656a3588638b1286168a5ec1e342afeb83', 12, '\x3af88fe8caf1891660396db7f01fb928ae69ae538ea0ad38c3427b05d200a2d3', '{agent/Aa}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 14, 14, 1, '\xaba178d74ea5d9d391f8406e741d875a470e51cc1a4fc083d28c3ba02b2ed094', 13, '\x5ba7ac07a23c17007ed2c638d36931656a3588638b1286168a5ec1e342afeb83', '{agent/aA}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 15, 15, 1, '\xe0cd43756e0e5dc9fafab0dcd7467e5ace726bed243ae975759fa9289fc82dc7', 14, '\xaba178d74ea5d9d391f8406e741d875a470e51cc1a4fc083d28c3ba02b2ed094', '{agent/xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 16, 16, 1, '\xe5a57eef9e7939ac149569f9f72d79603429a358af94bfc025d40d8c6139b49f', 15, '\xe0cd43756e0e5dc9fafab0dcd7467e5ace726bed243ae975759fa9289fc82dc7', '{agent/unreachable}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 17, 17, 1, '\xa797fb5ec8a669202860d77ae5855c3e3eb65da03eb8022763e2578ce74513ea', 16, '\xe5a57eef9e7939ac149569f9f72d79603429a358af94bfc025d40d8c6139b49f', '{agent/gone}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 18, 18, 1, '\xfabc36401df8fac933bc82d6de72f4d18479cb33f1f39b6c6aaaab9c14cfca63', 17, '\xa797fb5ec8a669202860d77ae5855c3e3eb65da03eb8022763e2578ce74513ea', '{agent/inactive}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 19, 19, 1, '\x79efdca2962f5c5ac6d24ee08d45b63a0693d0bd405cac199260a5ffce2f5ee9', 18, '\xfabc36401df8fac933bc82d6de72f4d18479cb33f1f39b6c6aaaab9c14cfca63', '{agent/draining}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 20, 20, 1, '\x532ae386d7c529ce7c56dfe30cd97bf1938f098d304005d3fa9ee2271d5fe83a', 19, '\x79efdca2962f5c5ac6d24ee08d45b63a0693d0bd405cac199260a5ffce2f5ee9', '{agent/drained}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 21, 21, 1, '\xb213e27e7e4719c8a6cfa573ffff40cabfa6fa7490bc85ee4c52a0a83d2cca72', 20, '\x532ae386d7c529ce7c56dfe30cd97bf1938f098d304005d3fa9ee2271d5fe83a', '{agent/back}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 22, 22, 1, '\x092ce63d1cbb84dce959a98cf72c96d9ac4a1dc96c1c69e1d7a8a26259312819', 21, '\xb213e27e7e4719c8a6cfa573ffff40cabfa6fa7490bc85ee4c52a0a83d2cca72', '{agent/unreachable,audit/0000000000000000001}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 23, 23, 1, '\xfb4c1992c4f0818b7c51279e0edb104a5a0da44ddb88ea205895593fb28c8549', 22, '\x092ce63d1cbb84dce959a98cf72c96d9ac4a1dc96c1c69e1d7a8a26259312819', '{agent/gone,registrar-decision/0000000000000000002,audit/0000000000000000002}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 24, 24, 1, '\x668b5eff6d7ba9efa21fef49f241239d15cdd86a7c751fcac4f5e17ba6f041ab', 23, '\xfb4c1992c4f0818b7c51279e0edb104a5a0da44ddb88ea205895593fb28c8549', '{agent/inactive,registrar-decision/0000000000000000003,audit/0000000000000000003}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 25, 25, 1, '\xc311cfdc3d6ead9a0a40c252049799d86bf1bd8036f01052bbaa14d8a06986b2', 24, '\x668b5eff6d7ba9efa21fef49f241239d15cdd86a7c751fcac4f5e17ba6f041ab', '{agent/draining,registrar-decision/0000000000000000004,audit/0000000000000000004}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 26, 26, 1, '\x4015b0ddec034d54886c73afda3b177afa2ca4c6cab6c17f528a1ed2546b3ea2', 25, '\xc311cfdc3d6ead9a0a40c252049799d86bf1bd8036f01052bbaa14d8a06986b2', '{agent/drained,registrar-decision/0000000000000000005,audit/0000000000000000005}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 27, 27, 1, '\xae79aa9c6d8d8c0da8ec7e5a5ab972e2ecebbba1418b0b1a6434603a34c4a4d7', 26, '\x4015b0ddec034d54886c73afda3b177afa2ca4c6cab6c17f528a1ed2546b3ea2', '{agent/drained,audit/0000000000000000006}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 28, 28, 1, '\xfa11e04c2715d2d39dd0920be52d9fd44dba521d1a41ffe8f77fdc185f67ed6c', 27, '\xae79aa9c6d8d8c0da8ec7e5a5ab972e2ecebbba1418b0b1a6434603a34c4a4d7', '{framework/f1,audit/0000000000000000007}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 29, 29, 1, '\x8365b0ad20c643b668d4e4344f54952cdfedabb21bbd0eb05215911231ff5c81', 28, '\xfa11e04c2715d2d39dd0920be52d9fd44dba521d1a41ffe8f77fdc185f67ed6c', '{framework/f2,audit/0000000000000000008}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 30, 30, 1, '\xd0f794644cd1d8e4b7059e038e1cce06d46faafc95f4427fd972db223992ca90', 29, '\x8365b0ad20c643b668d4e4344f54952cdfedabb21bbd0eb05215911231ff5c81', '{resource-provider/rp1,audit/0000000000000000009}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 31, 31, 1, '\xbb6fa18b203a83338e95cfd72705cdbc78bfb4acb3f27d22cc0b26f8fccaddd9', 30, '\xd0f794644cd1d8e4b7059e038e1cce06d46faafc95f4427fd972db223992ca90', '{resource-provider/rp2,audit/0000000000000000010}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 32, 32, 1, '\x66ee79163df8968cfa3db8f3cb937d542dd75c56f841ba3c988dc0b53e1bca28', 31, '\xbb6fa18b203a83338e95cfd72705cdbc78bfb4acb3f27d22cc0b26f8fccaddd9', '{resource-provider/rp2,registrar-decision/0000000000000000011,audit/0000000000000000011}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 33, 33, 1, '\xef783a68b7d90142e37b2101360ff924c553b4366cfc1c8b21005148fbda4492', 32, '\x66ee79163df8968cfa3db8f3cb937d542dd75c56f841ba3c988dc0b53e1bca28', '{weight/analytics,weight/batch/night,registrar-decision/0000000000000000012,audit/0000000000000000012,registrar-decision/0000000000000000013,audit/0000000000000000013}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 34, 34, 1, '\xf0b5b23cea0d65a1d945c00e277c9f85000f0707bafa93534ce16adeac676712', 33, '\xef783a68b7d90142e37b2101360ff924c553b4366cfc1c8b21005148fbda4492', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 35, 35, 1, '\xf6ab296bdd61e3e9ec9aba87e59de4f1b7e07e83348111035dc772beededbe79', 34, '\xf0b5b23cea0d65a1d945c00e277c9f85000f0707bafa93534ce16adeac676712', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 36, 36, 1, '\xcd5a787504af9ff8082f34c1ec1b72ab267ade62fba2417d961095fd1d9b10c7', 35, '\xf6ab296bdd61e3e9ec9aba87e59de4f1b7e07e83348111035dc772beededbe79', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 37, 37, 1, '\xa102611e2bacd7fcab1a1b1c1d5d89e49a4d0a5c545baf07d33bb5a45f2cd482', 36, '\xcd5a787504af9ff8082f34c1ec1b72ab267ade62fba2417d961095fd1d9b10c7', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 38, 38, 1, '\x06bda5d5e42bb974da7c7471d9bb92f2c4eeee59ed6f62191f0cb54956e34bdd', 37, '\xa102611e2bacd7fcab1a1b1c1d5d89e49a4d0a5c545baf07d33bb5a45f2cd482', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 39, 39, 1, '\xa5795beba13e37ee6d77c401e70cf69e046f6d2a3cf98458bc64f68e99bfdc82', 38, '\x06bda5d5e42bb974da7c7471d9bb92f2c4eeee59ed6f62191f0cb54956e34bdd', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 40, 40, 1, '\x3fd1be8af3ef1553f49a895b793c0a9b3db900a76672b8dc04719471fb3b8cfc', 39, '\xa5795beba13e37ee6d77c401e70cf69e046f6d2a3cf98458bc64f68e99bfdc82', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 41, 41, 1, '\x37418d6466af2dd0e8d7d783787d84ee0f727c20ec5969faacce53e087477c97', 40, '\x3fd1be8af3ef1553f49a895b793c0a9b3db900a76672b8dc04719471fb3b8cfc', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 42, 42, 1, '\xa90895536b43f77dd84df9f02a0a1f272c48017ac7c310a8495aa1ac85043a90', 41, '\x37418d6466af2dd0e8d7d783787d84ee0f727c20ec5969faacce53e087477c97', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 43, 43, 1, '\x5fb6569da6b1d75b855c48743b397e7c925dffbacdb910d45f1503f7885d9df5', 42, '\xa90895536b43f77dd84df9f02a0a1f272c48017ac7c310a8495aa1ac85043a90', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 44, 44, 1, '\xe7903dfd7c34b2068e95beffd47d09c97375356b1a63e47b4aef6eed7354496f', 43, '\x5fb6569da6b1d75b855c48743b397e7c925dffbacdb910d45f1503f7885d9df5', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 45, 45, 1, '\x656f9b1e0150785de55e8063dfe05ea469a24a1a3203cae79cbb319f46896f83', 44, '\xe7903dfd7c34b2068e95beffd47d09c97375356b1a63e47b4aef6eed7354496f', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 46, 46, 1, '\x97e640fa5b725ffc63bf33a8496529943651f06fd722ed3f2deb3becda1cdfcb', 45, '\x656f9b1e0150785de55e8063dfe05ea469a24a1a3203cae79cbb319f46896f83', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 47, 47, 1, '\xf9ffc4bd1de4eb8d6f67a6bc9f6b8b253b032113e035d199912ec8eb307d50f8', 46, '\x97e640fa5b725ffc63bf33a8496529943651f06fd722ed3f2deb3becda1cdfcb', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 48, 48, 1, '\x9d5040f9bcda00bd41cc1221a07c0910479bf622f6977806875b7ca468434b0e', 47, '\xf9ffc4bd1de4eb8d6f67a6bc9f6b8b253b032113e035d199912ec8eb307d50f8', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 49, 49, 1, '\x7c83fa517bbcfb7024b7055e3626b434c086448629ee59b2232311103879c4cf', 48, '\x9d5040f9bcda00bd41cc1221a07c0910479bf622f6977806875b7ca468434b0e', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 50, 50, 1, '\x796a04ec01c664b872ef44a3e607cbf97556bca206ec49c7388f45da566f567e', 49, '\x7c83fa517bbcfb7024b7055e3626b434c086448629ee59b2232311103879c4cf', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 51, 51, 1, '\x70ba0d14d161a292388b9e4d56740370afa3306588686cd972668696ad42e59e', 50, '\x796a04ec01c664b872ef44a3e607cbf97556bca206ec49c7388f45da566f567e', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 52, 52, 1, '\xed418a456e55846d78528eea757c4fb09030e95232cffc1374cf03f7d964f963', 51, '\x70ba0d14d161a292388b9e4d56740370afa3306588686cd972668696ad42e59e', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 53, 53, 1, '\x6c65187572a8b4c15f1ab6e370e2e5031e500d6a688f70c0f6db513240de8080', 52, '\xed418a456e55846d78528eea757c4fb09030e95232cffc1374cf03f7d964f963', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 54, 54, 1, '\xb186eebf0d915c4fcb85c74c0e589e288ad7463c1a715dfaf541ae8d97072c24', 53, '\x6c65187572a8b4c15f1ab6e370e2e5031e500d6a688f70c0f6db513240de8080', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 55, 55, 1, '\x0daede6da740bd59f550bcf2ce65182aef626257dbe1153a6b8323a2bdfef94d', 54, '\xb186eebf0d915c4fcb85c74c0e589e288ad7463c1a715dfaf541ae8d97072c24', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 56, 56, 1, '\x4c42bb36d5e6a4ee2ece56fb3c807562d46a25abd4d67e9eab53e7e30bb2a72e', 55, '\x0daede6da740bd59f550bcf2ce65182aef626257dbe1153a6b8323a2bdfef94d', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 57, 57, 1, '\xa3769f9fcc505999dcadcc109ef9eb57e3ea31698ad9c60438a04f6ab534edf1', 56, '\x4c42bb36d5e6a4ee2ece56fb3c807562d46a25abd4d67e9eab53e7e30bb2a72e', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 58, 58, 1, '\xeec492219eb0161333b2371c0ac4068d3a866efa64a9795a3b1fe0cbec1bdd29', 57, '\xa3769f9fcc505999dcadcc109ef9eb57e3ea31698ad9c60438a04f6ab534edf1', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 59, 59, 1, '\xb79cd3db3cca91ac853332e10bf1f3f9cd9fb0f29fa70e47c3ceb33afb15e556', 58, '\xeec492219eb0161333b2371c0ac4068d3a866efa64a9795a3b1fe0cbec1bdd29', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 60, 60, 1, '\x165b30887eb7f5cf1eebf09a436c650be4220696c62c40254ab2110152917172', 59, '\xb79cd3db3cca91ac853332e10bf1f3f9cd9fb0f29fa70e47c3ceb33afb15e556', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 61, 61, 1, '\x5e2fd265e6dafde4c2c0b52a08af943cd7c01da7fc1d9ef069a5de833394753d', 60, '\x165b30887eb7f5cf1eebf09a436c650be4220696c62c40254ab2110152917172', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 62, 62, 1, '\xd8eabe3e3b4a3730960b3897eaf45f95317e7e1c221c4f724437dbd3b028d56a', 61, '\x5e2fd265e6dafde4c2c0b52a08af943cd7c01da7fc1d9ef069a5de833394753d', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 63, 63, 1, '\xfe299d50e1b26358cb890c42c6c10caf3d278f5cfa5f7b63a49bf6d862359928', 62, '\xd8eabe3e3b4a3730960b3897eaf45f95317e7e1c221c4f724437dbd3b028d56a', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 64, 64, 1, '\x09553353443d5f587dade28517648bf08b0a008a223396ccc65ef8d86c295849', 63, '\xfe299d50e1b26358cb890c42c6c10caf3d278f5cfa5f7b63a49bf6d862359928', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 65, 65, 1, '\x03945dbe093a5363031ebf24188863c20fce49d9bd24502e3c13349ba032ba72', 64, '\x09553353443d5f587dade28517648bf08b0a008a223396ccc65ef8d86c295849', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 66, 66, 1, '\xe38b76da2bc3eff0fa2fa948c134110662008439572f8c55d40a249bca7620b3', 65, '\x03945dbe093a5363031ebf24188863c20fce49d9bd24502e3c13349ba032ba72', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 67, 67, 1, '\xe9027ff02194eed950943c61b20daa44e0231e89d6b79d3c124a38d726ef66bf', 66, '\xe38b76da2bc3eff0fa2fa948c134110662008439572f8c55d40a249bca7620b3', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 68, 68, 1, '\xf23c3c7ebd7622b3069ef77d4f60a0287d11e679b504106248a128c1fe11ed10', 67, '\xe9027ff02194eed950943c61b20daa44e0231e89d6b79d3c124a38d726ef66bf', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 69, 69, 1, '\xb2d6027bcf21b29c869bab4a7297dfe775cf64c68f751c2a2c62502a40e7dd9d', 68, '\xf23c3c7ebd7622b3069ef77d4f60a0287d11e679b504106248a128c1fe11ed10', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 70, 70, 1, '\x6653d9fa5f8e2445e2d0717c40a9cae45408c86e2fdaf88d32f578ba5b336706', 69, '\xb2d6027bcf21b29c869bab4a7297dfe775cf64c68f751c2a2c62502a40e7dd9d', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 71, 71, 1, '\x93350681d1a8a060a1890f5b4c2a6f4ee2b0b7e02cfa17fa2f0ee789b581fcac', 70, '\x6653d9fa5f8e2445e2d0717c40a9cae45408c86e2fdaf88d32f578ba5b336706', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 72, 72, 1, '\x6ead47dbc21594de9af8c86128f99254014450789a84881ea8b1c7c5bcc780ab', 71, '\x93350681d1a8a060a1890f5b4c2a6f4ee2b0b7e02cfa17fa2f0ee789b581fcac', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 73, 73, 1, '\x5751cf578230b0cebbfa9df1813cc5467af7ff62cfccb99b7bf58ea637880bf1', 72, '\x6ead47dbc21594de9af8c86128f99254014450789a84881ea8b1c7c5bcc780ab', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 74, 74, 1, '\x99d809bfc7f05f92f43e5ecbd02c6226c4ce0e89d2c077f62fb39b4cfb952d77', 73, '\x5751cf578230b0cebbfa9df1813cc5467af7ff62cfccb99b7bf58ea637880bf1', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 75, 75, 1, '\xec20b52ee3c56c5d17c8f6fcf6dfca1215f6b16ab0b0d96e25af75d280e56b0f', 74, '\x99d809bfc7f05f92f43e5ecbd02c6226c4ce0e89d2c077f62fb39b4cfb952d77', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 76, 76, 1, '\xc79ac064617b51170c47a5f04a8b31bb1fab98d8e1ef5c82ef107dd766508536', 75, '\xec20b52ee3c56c5d17c8f6fcf6dfca1215f6b16ab0b0d96e25af75d280e56b0f', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 77, 77, 1, '\x3ad3fa16dac0271c0d8b1a4762384568cf4b4f48628a3a838467f2e92a02c08a', 76, '\xc79ac064617b51170c47a5f04a8b31bb1fab98d8e1ef5c82ef107dd766508536', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 78, 78, 1, '\x5b523afebb3e245d0fd58bc2537ec08ffceedba749bc93c15374849f5e61c228', 77, '\x3ad3fa16dac0271c0d8b1a4762384568cf4b4f48628a3a838467f2e92a02c08a', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 79, 79, 1, '\x9364f5a5ccabc9454dc6ae2af817de224927a0c0a92515197c4caed6e313b501', 78, '\x5b523afebb3e245d0fd58bc2537ec08ffceedba749bc93c15374849f5e61c228', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 80, 80, 1, '\xdd731a3b66deb8309d2c86d2299d0570ab3cfbb3e4e9d97a950aea4392f4cff2', 79, '\x9364f5a5ccabc9454dc6ae2af817de224927a0c0a92515197c4caed6e313b501', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 81, 81, 1, '\xa602b0ac5270e36b715c0c4eed98101560ff812b907fabb81a5dedd150963a67', 80, '\xdd731a3b66deb8309d2c86d2299d0570ab3cfbb3e4e9d97a950aea4392f4cff2', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 82, 82, 1, '\xef783a68b7d90142e37b2101360ff924c553b4366cfc1c8b21005148fbda4492', 81, '\xa602b0ac5270e36b715c0c4eed98101560ff812b907fabb81a5dedd150963a67', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 83, 83, 2, '\x8e059e5710632530424206c1ed0a1cff5ce20f69b13056761fc6b4089e7aa63c', 82, '\xef783a68b7d90142e37b2101360ff924c553b4366cfc1c8b21005148fbda4492', '{master/leading}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 84, 84, 2, '\xd1a11110517b9ca84365038c2c458a8605be1f3284108b658ab22e4fde37c0b0', 83, '\x8e059e5710632530424206c1ed0a1cff5ce20f69b13056761fc6b4089e7aa63c', '{quota/analytics,quota/batch/night,registrar-decision/0000000000000000014,audit/0000000000000000014,registrar-decision/0000000000000000015,audit/0000000000000000015}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 85, 85, 2, '\xfaeeb608dab896837b3f14d138ea4f53f600f0f1d9e1d159b0615586af307de8', 84, '\xd1a11110517b9ca84365038c2c458a8605be1f3284108b658ab22e4fde37c0b0', '{"reservation/a1 analytics",audit/0000000000000000016}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 86, 86, 2, '\xc4ec0998ddf08fbe3358f35bdefac307ab96056d698d2c329796a10166a9fbef', 85, '\xfaeeb608dab896837b3f14d138ea4f53f600f0f1d9e1d159b0615586af307de8', '{machine/@10.0.0.7,machine/rack-1,machine/rack-2@fe80::1,registrar-decision/0000000000000000017,audit/0000000000000000017}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 87, 87, 2, '\x80fe729ad3d4a399eeb62cd55d77b1a8e4a2da5dec6b94d81bf2f4715400e5fe', 86, '\xc4ec0998ddf08fbe3358f35bdefac307ab96056d698d2c329796a10166a9fbef', '{machine/rack-1,registrar-decision/0000000000000000018,audit/0000000000000000018}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 88, 88, 2, '\x5ed14ae4605bc312fed777213189fe470dcacbc87e42b5cdc5ef7f2e242e7154', 87, '\x80fe729ad3d4a399eeb62cd55d77b1a8e4a2da5dec6b94d81bf2f4715400e5fe', '{job/nightly,blob/data,agent/later,invention/unknown-kind}');
INSERT INTO public.registrar_record (name, kind, id, value) VALUES ('registry', 'agent', 'a1', '\x7b226964223a226131222c22686f73746e616d65223a22686f73742d30222c22706f7274223a353035312c2261747472696275746573223a7b226f73223a224c696e7578222c227261636b223a22722d31227d2c227265736f7572636573223a7b2263707573223a382e302c226469736b223a302e312c226d656d223a31363338342e307d2c227374617465223a2252454749535445524544222c226465616374697661746564223a66616c73657d');
INSERT INTO public.registrar_record (name, kind, id, value) VALUES ('registry', 'agent', 'with space', '\x7b226964223a2277697468207370616365222c22686f73746e616d65223a22686f73742d31222c22706f7274223a353035312c2261747472696275746573223a7b226f73223a224c696e7578222c227261636b223a22722d31227d2c227265736f7572636573223a7b2263707573223a382e302c226469736b223a302e312c226d656d223a31363338342e307d2c227374617465223a2252454749535445524544222c226465616374697661746564223a66616c73657d');
INSERT INTO public.registrar_record (name, kind, id, value) VALUES ('registry', 'agent', 'slash/es//', '\x7b226964223a22736c6173682f65732f2f222c22686f73746e616d65223a22686f73742d32222c22706f7274223a353035312c2261747472696275746573223a7b226f73223a224c696e7578222c227261636b223a22722d31227d2c227265736f7572636573223a7b2263707573223a382e302c226469736b223a302e312c226d656d223a31363338342e307d2c227374617465223a2252454749535445524544222c226465616374697661746564223a66616c73657d');
INSERT INTO public.registrar_record (name, kind, id, value) VALUES ('registry', 'agent', '..', '\x7b226964223a222e2e222c22686f73746e616d65223a22686f73742d33222c22706f7274223a353035312c2261747472696275746573223a7b226f73223a224c696e7578222c227261636b223a22722d31227d2c227265736f7572636573223a7b2263707573223a382e302c226469736b223a302e312c226d656d223a31363338342e307d2c227374617465223a2252454749535445524544222c226465616374697661746564223a66616c73657d');
INSERT INTO public.registrar_record (name, kind, id, value) VALUES ('registry', 'agent', '%2F', '\x7b226964223a22253246222c22686f73746e616d65223a22686f73742d34222c22706f7274223a353035312c2261747472696275746573223a7b226f73223a224c696e7578222c227261636b223a22722d31227d2c227265736f7572636573223a7b2263707573223a382e302c226469736b223a302e312c226d656d223a31363338342e307d2c227374617465223a2252454749535445524544222c226465616374697661746564223a66616c73657d');
INSERT INTO public.registrar_record (name, kind, id, value) VALUES ('registry', 'agent', 'ä ö ü ß', '\x7b226964223a22c3a420c3b620c3bc20c39f222c22686f73746e616d65223a22686f73742d35222c22706f7274223a353035312c2261747472696275746573223a7b226f73223a224c696e7578222c227261636b223a22722d31227d2c227265736f7572636573223a7b2263707573223a382e302c226469736b223a302e312c226d656d223a31363338342e307d2c227374617465223a2252454749535445524544222c226465616374697661746564223a66616c73657d');
INSERT INTO public.registrar_record (name, kind, id, value) VALUES ('registry', 'agent', '日本語', '\x7b226964223a22e697a5e69cace8aa9e222c22686f73746e616d65223a22686f73742d36222c22706f7274223a353035312c2261747472696275746573223a7b226f73223a224c696e7578222c227261636b223a22722d31227d2c227265736f7572636573223a7b2263707573223a382e302c226469736b223a302e312c226d656d223a31363338342e307d2c227374617465223a2252454749535445524544222c226465616374697661746564223a66616c73657d');
INSERT INTO public.registrar_record (name, kind, id, value) VALUES ('registry', 'agent', '١٢٣', '\x7b226964223a22d9a1d9a2d9a3222c22686f73746e616d65223a22686f73742d37222c22706f7274223a353035312c2261747472696275746573223a7b226f73223a224c696e7578222c227261636b223a22722d31227d2c227265736f7572636573223a7b2263707573223a382e302c226469736b223a302e312c226d656d223a31363338342e307d2c227374617465223a2252454749535445524544222c226465616374697661746564223a66616c73657d');
INSERT INTO public.registrar_record (name, kind, id, value) VALUES ('registry', 'agent', '🚀', '\x7b226964223a22f09f9a80222c22686f73746e616d65223a22686f73742d38222c22706f7274223a353035312c2261747472696275746573223a7b226f73223a224c696e7578222c227261636b223a22722d31227d2c227265736f7572636573223a7b2263707573223a382e302c226469736b223a302e312c226d656d223a31363338342e307d2c227374617465223a2252454749535445524544222c226465616374697661746564223a66616c73657d');
INSERT INTO public.registrar_record (name, kind, id, value) VALUES ('registry', 'agent', 'tab	and
line', '\x7b226964223a227461625c74616e645c6e6c696e65222c22686f73746e616d65223a22686f73742d39222c22706f7274223a353035312c2261747472696275746573223a7b226f73223a224c696e7578222c227261636b223a22722d31227d2c227265736f7572636573223a7b2263707573223a382e302c226469736b223a302e312c226d656d223a31363338342e307d2c227374617465223a2252454749535445524544222c226465616374697661746564223a66616c73657d');
INSERT INTO public.registrar_record (name, kind, id, value) VALUES ('registry', 'agent', '''; drop table x; --', '\x7b226964223a22273b2064726f70207461626c6520783b202d2d222c22686f73746e616d65223a22686f73742d3130222c22706f7274223a353035312c2261747472696275746573223a7b226f73223a224c696e7578222c227261636b223a22722d31227d2c227265736f7572636573223a7b2263707573223a382e302c226469736b223a302e312c226d656d223a31363338342e307d2c227374617465223a2252454749535445524544222c226465616374697661746564223a66616c73657d');
INSERT INTO public.registrar_record (name, kind, id, value) VALUES ('registry', 'agent', 'Aa', '\x7b226964223a224161222c22686f73746e616d65223a22686f73742d3131222c22706f7274223a353035312c2261747472696275746573223a7b226f73223a224c696e7578222c227261636b223a22722d31227d2c227265736f7572636573223a7b2263707573223a382e302c226469736b223a302e312c226d656d223a31363338342e307d2c227374617465223a2252454749535445524544222c226465616374697661746564223a66616c73657d');
INSERT INTO public.registrar_record (name, kind, id, value) VALUES ('registry', 'agent', 'aA', '\x7b226964223a226141222c22686f73746e616d65223a22686f73742d3132222c22706f7274223a353035312c2261747472696275746573223a7b226f73223a224c696e7578222c227261636b223a22722d31227d2c227265736f7572636573223a7b2263707573223a382e302c226469736b223a302e312c226d656d223a31363338342e307d2c227374617465223a2252454749535445524544222c226465616374697661746564223a66616c73657d');
INSERT INTO public.registrar_record (name, kind, id, value) VALUES ('registry', 'agent', 'xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx', '\x7b226964223a227878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878787878222c22686f73746e616d65223a22686f73742d3133222c22706f7274223a353035312c2261747472696275746573223a7b226f73223a224c696e7578222c227261636b223a22722d31227d2c227265736f7572636573223a7b2263707573223a382e302c226469736b223a302e312c226d656d223a31363338342e307d2c227374617465223a2252454749535445524544222c226465616374697661746564223a66616c73657d');
INSERT INTO public.registrar_record (name, kind, id, value) VALUES ('registry', 'agent', 'back', '\x7b226964223a226261636b222c22686f73746e616d65223a22686f73742d6261636b222c22706f7274223a353035312c2261747472696275746573223a7b226f73223a224c696e7578222c227261636b223a22722d31227d2c227265736f7572636573223a7b2263707573223a382e302c226469736b223a302e312c226d656d223a31363338342e307d2c227374617465223a2252454749535445524544222c226465616374697661746564223a66616c73657d');
INSERT INTO public.registrar_record (name, kind, id, value) VALUES ('registry', 'agent', 'unreachable', '\x7b226964223a22756e726561636861626c65222c22686f73746e616d65223a22686f73742d756e726561636861626c65222c22706f7274223a353035312c2261747472696275746573223a7b226f73223a224c696e7578222c227261636b223a22722d31227d2c227265736f7572636573223a7b2263707573223a382e302c226469736b223a302e312c226d656d223a31363338342e307d2c227374617465223a22554e524541434841424c45222c2273696e6365223a22323032362d31322d30315430383a32383a33302e3132333435365a222c226465616374697661746564223a66616c73657d');
INSERT INTO public.registrar_record (name, kind, id, value) VALUES ('registry', 'audit', '0000000000000000001', '\x7b2273657175656e6365223a312c226174223a22323032362d31322d30315430383a33303a30302e3132333435365a222c227072696e636970616c223a225a6fc3ab204f274e65696c6c203c7a6f65406578616d706c652e6f72673e222c22616374696f6e223a226167656e7420756e726561636861626c65222c227375626a6563744b696e64223a226167656e74222c227375626a65637473223a5b22756e726561636861626c65225d2c2264657461696c223a22686f73742d756e726561636861626c65227d');
INSERT INTO public.registrar_record (name, kind, id, value) VALUES ('registry', 'agent', 'gone', '\x7b226964223a22676f6e65222c22686f73746e616d65223a22686f73742d676f6e65222c22706f7274223a353035312c2261747472696275746573223a7b226f73223a224c696e7578222c227261636b223a22722d31227d2c227265736f7572636573223a7b2263707573223a382e302c226469736b223a302e312c226d656d223a31363338342e307d2c227374617465223a22474f4e45222c2273696e6365223a22323032362d31322d30315430383a33303a30302e3132323435365a222c226465616374697661746564223a66616c73657d');
INSERT INTO public.registrar_record (name, kind, id, value) VALUES ('registry', 'registrar-decision', '0000000000000000002', '\x7b2273657175656e6365223a322c226174223a22323032362d31322d30315430383a33303a30302e3132333435365a222c227072696e636970616c223a225a6fc3ab204f274e65696c6c203c7a6f65406578616d706c652e6f72673e222c22616374696f6e223a226167656e7420676f6e65222c227375626a6563744b696e64223a226167656e74222c227375626a65637473223a5b22676f6e65225d2c2264657461696c223a22686f73742d676f6e65222c227468696e6e61626c65223a747275657d');
INSERT INTO public.registrar_record (name, kind, id, value) VALUES ('registry', 'audit', '0000000000000000002', '\x7b2273657175656e6365223a322c226174223a22323032362d31322d30315430383a33303a30302e3132333435365a222c227072696e636970616c223a225a6fc3ab204f274e65696c6c203c7a6f65406578616d706c652e6f72673e222c22616374696f6e223a226167656e7420676f6e65222c227375626a6563744b696e64223a226167656e74222c227375626a65637473223a5b22676f6e65225d2c2264657461696c223a22686f73742d676f6e65227d');
INSERT INTO public.registrar_record (name, kind, id, value) VALUES ('registry', 'agent', 'inactive', '\x7b226964223a22696e616374697665222c22686f73746e616d65223a22686f73742d696e616374697665222c22706f7274223a353035312c2261747472696275746573223a7b226f73223a224c696e7578222c227261636b223a22722d31227d2c227265736f7572636573223a7b2263707573223a382e302c226469736b223a302e312c226d656d223a31363338342e307d2c227374617465223a2252454749535445524544222c226465616374697661746564223a747275657d');
INSERT INTO public.registrar_record (name, kind, id, value) VALUES ('registry', 'registrar-decision', '0000000000000000003', '\x7b2273657175656e6365223a332c226174223a22323032362d31322d30315430383a33303a30302e3132333435365a222c227072696e636970616c223a225a6fc3ab204f274e65696c6c203c7a6f65406578616d706c652e6f72673e222c22616374696f6e223a226167656e74206465616374697661746564222c227375626a6563744b696e64223a226167656e74222c227375626a65637473223a5b22696e616374697665225d2c2264657461696c223a22686f73742d696e616374697665222c227468696e6e61626c65223a747275657d');
INSERT INTO public.registrar_record (name, kind, id, value) VALUES ('registry', 'audit', '0000000000000000003', '\x7b2273657175656e6365223a332c226174223a22323032362d31322d30315430383a33303a30302e3132333435365a222c227072696e636970616c223a225a6fc3ab204f274e65696c6c203c7a6f65406578616d706c652e6f72673e222c22616374696f6e223a226167656e74206465616374697661746564222c227375626a6563744b696e64223a226167656e74222c227375626a65637473223a5b22696e616374697665225d2c2264657461696c223a22686f73742d696e616374697665227d');
INSERT INTO public.registrar_record (name, kind, id, value) VALUES ('registry', 'agent', 'draining', '\x7b226964223a22647261696e696e67222c22686f73746e616d65223a22686f73742d647261696e696e67222c22706f7274223a353035312c2261747472696275746573223a7b226f73223a224c696e7578222c227261636b223a22722d31227d2c227265736f7572636573223a7b2263707573223a382e302c226469736b223a302e312c226d656d223a31363338342e307d2c227374617465223a2252454749535445524544222c226465616374697661746564223a747275652c22647261696e223a7b227374617465223a22445241494e494e47222c226d61784772616365506572696f64223a22505431304d222c226d61726b476f6e65223a747275657d7d');
INSERT INTO public.registrar_record (name, kind, id, value) VALUES ('registry', 'registrar-decision', '0000000000000000004', '\x7b2273657175656e6365223a342c226174223a22323032362d31322d30315430383a33303a30302e3132333435365a222c227072696e636970616c223a225a6fc3ab204f274e65696c6c203c7a6f65406578616d706c652e6f72673e222c22616374696f6e223a226167656e7420647261696e696e67222c227375626a6563744b696e64223a226167656e74222c227375626a65637473223a5b22647261696e696e67225d2c2264657461696c223a22686f73742d647261696e696e67222c227468696e6e61626c65223a747275657d');
INSERT INTO public.registrar_record (name, kind, id, value) VALUES ('registry', 'master', 'leading', '\x7b226964223a226d61737465722d32222c22686f73746e616d65223a22686f73742d31222c2261646472657373223a22687474703a2f2f686f73742d313a35303530222c2276657273696f6e223a22302e312e30227d');
INSERT INTO public.registrar_record (name, kind, id, value) VALUES ('registry', 'agent', 'drained', '\x7b226964223a22647261696e6564222c22686f73746e616d65223a22686f73742d647261696e6564222c22706f7274223a353035312c2261747472696275746573223a7b226f73223a224c696e7578222c227261636b223a22722d31227d2c227265736f7572636573223a7b2263707573223a382e302c226469736b223a302e312c226d656d223a31363338342e307d2c227374617465223a2252454749535445524544222c226465616374697661746564223a747275652c22647261696e223a7b227374617465223a22445241494e4544222c226d61726b476f6e65223a66616c73657d7d');
INSERT INTO public.registrar_record (name, kind, id, value) VALUES ('registry', 'audit', '0000000000000000004', '\x7b2273657175656e6365223a342c226174223a22323032362d31322d30315430383a33303a30302e3132333435365a222c227072696e636970616c223a225a6fc3ab204f274e65696c6c203c7a6f65406578616d706c652e6f72673e222c22616374696f6e223a226167656e7420647261696e696e67222c227375626a6563744b696e64223a226167656e74222c227375626a65637473223a5b22647261696e696e67225d2c2264657461696c223a22686f73742d647261696e696e67227d');
INSERT INTO public.registrar_record (name, kind, id, value) VALUES ('registry', 'registrar-decision', '0000000000000000005', '\x7b2273657175656e6365223a352c226174223a22323032362d31322d30315430383a33303a30302e3132333435365a222c227072696e636970616c223a225a6fc3ab204f274e65696c6c203c7a6f65406578616d706c652e6f72673e222c22616374696f6e223a226167656e7420647261696e696e67222c227375626a6563744b696e64223a226167656e74222c227375626a65637473223a5b22647261696e6564225d2c2264657461696c223a22686f73742d647261696e6564222c227468696e6e61626c65223a747275657d');
INSERT INTO public.registrar_record (name, kind, id, value) VALUES ('registry', 'audit', '0000000000000000005', '\x7b2273657175656e6365223a352c226174223a22323032362d31322d30315430383a33303a30302e3132333435365a222c227072696e636970616c223a225a6fc3ab204f274e65696c6c203c7a6f65406578616d706c652e6f72673e222c22616374696f6e223a226167656e7420647261696e696e67222c227375626a6563744b696e64223a226167656e74222c227375626a65637473223a5b22647261696e6564225d2c2264657461696c223a22686f73742d647261696e6564227d');
INSERT INTO public.registrar_record (name, kind, id, value) VALUES ('registry', 'audit', '0000000000000000006', '\x7b2273657175656e6365223a362c226174223a22323032362d31322d30315430383a33303a30302e3132333435365a222c227072696e636970616c223a225a6fc3ab204f274e65696c6c203c7a6f65406578616d706c652e6f72673e222c22616374696f6e223a226167656e7420647261696e6564222c227375626a6563744b696e64223a226167656e74222c227375626a65637473223a5b22647261696e6564225d2c2264657461696c223a22686f73742d647261696e6564227d');
INSERT INTO public.registrar_record (name, kind, id, value) VALUES ('registry', 'framework', 'f1', '\x7b226964223a226631222c226e616d65223a22737061726b222c2275736572223a226861646f6f70222c22726f6c6573223a5b22616e616c7974696373222c2262617463682f6e69676874225d2c226361706162696c6974696573223a5b224d554c54495f524f4c45225d2c226661696c6f76657254696d656f7574223a22505431363848222c226c6162656c73223a7b227465616d223a2264617461227d7d');
INSERT INTO public.registrar_record (name, kind, id, value) VALUES ('registry', 'audit', '0000000000000000007', '\x7b2273657175656e6365223a372c226174223a22323032362d31322d30315430383a33303a30302e3132333435365a222c227072696e636970616c223a225a6fc3ab204f274e65696c6c203c7a6f65406578616d706c652e6f72673e222c22616374696f6e223a226672616d65776f726b2061646d6974746564222c227375626a6563744b696e64223a226672616d65776f726b222c227375626a65637473223a5b226631225d2c2264657461696c223a22737061726b227d');
INSERT INTO public.registrar_record (name, kind, id, value) VALUES ('registry', 'framework', 'f2', '\x7b226964223a226632222c226e616d65223a2262617265222c2275736572223a22222c22726f6c6573223a5b5d2c226361706162696c6974696573223a5b5d2c226c6162656c73223a7b7d7d');
INSERT INTO public.registrar_record (name, kind, id, value) VALUES ('registry', 'audit', '0000000000000000008', '\x7b2273657175656e6365223a382c226174223a22323032362d31322d30315430383a33303a30302e3132333435365a222c227072696e636970616c223a225a6fc3ab204f274e65696c6c203c7a6f65406578616d706c652e6f72673e222c22616374696f6e223a226672616d65776f726b2061646d6974746564222c227375626a6563744b696e64223a226672616d65776f726b222c227375626a65637473223a5b226632225d2c2264657461696c223a2262617265227d');
INSERT INTO public.registrar_record (name, kind, id, value) VALUES ('registry', 'resource-provider', 'rp1', '\x7b226964223a22727031222c2274797065223a226f72672e6578616d706c652e72702e6469736b222c226e616d65223a226469736b73222c227374617465223a2241444d4954544544227d');
INSERT INTO public.registrar_record (name, kind, id, value) VALUES ('registry', 'audit', '0000000000000000009', '\x7b2273657175656e6365223a392c226174223a22323032362d31322d30315430383a33303a30302e3132333435365a222c227072696e636970616c223a225a6fc3ab204f274e65696c6c203c7a6f65406578616d706c652e6f72673e222c22616374696f6e223a227265736f757263652070726f76696465722061646d6974746564222c227375626a6563744b696e64223a227265736f757263652d70726f7669646572222c227375626a65637473223a5b22727031225d2c2264657461696c223a226469736b73227d');
INSERT INTO public.registrar_record (name, kind, id, value) VALUES ('registry', 'audit', '0000000000000000010', '\x7b2273657175656e6365223a31302c226174223a22323032362d31322d30315430383a33303a30302e3132333435365a222c227072696e636970616c223a225a6fc3ab204f274e65696c6c203c7a6f65406578616d706c652e6f72673e222c22616374696f6e223a227265736f757263652070726f76696465722061646d6974746564222c227375626a6563744b696e64223a227265736f757263652d70726f7669646572222c227375626a65637473223a5b22727032225d2c2264657461696c223a2267707573227d');
INSERT INTO public.registrar_record (name, kind, id, value) VALUES ('registry', 'resource-provider', 'rp2', '\x7b226964223a22727032222c2274797065223a226f72672e6578616d706c652e72702e677075222c226e616d65223a2267707573222c227374617465223a2252454d4f564544227d');
INSERT INTO public.registrar_record (name, kind, id, value) VALUES ('registry', 'registrar-decision', '0000000000000000011', '\x7b2273657175656e6365223a31312c226174223a22323032362d31322d30315430383a33303a30302e3132333435365a222c227072696e636970616c223a225a6fc3ab204f274e65696c6c203c7a6f65406578616d706c652e6f72673e222c22616374696f6e223a227265736f757263652070726f76696465722072656d6f766564222c227375626a6563744b696e64223a227265736f757263652d70726f7669646572222c227375626a65637473223a5b22727032225d2c2264657461696c223a2267707573222c227468696e6e61626c65223a747275657d');
INSERT INTO public.registrar_record (name, kind, id, value) VALUES ('registry', 'audit', '0000000000000000011', '\x7b2273657175656e6365223a31312c226174223a22323032362d31322d30315430383a33303a30302e3132333435365a222c227072696e636970616c223a225a6fc3ab204f274e65696c6c203c7a6f65406578616d706c652e6f72673e222c22616374696f6e223a227265736f757263652070726f76696465722072656d6f766564222c227375626a6563744b696e64223a227265736f757263652d70726f7669646572222c227375626a65637473223a5b22727032225d2c2264657461696c223a2267707573227d');
INSERT INTO public.registrar_record (name, kind, id, value) VALUES ('registry', 'weight', 'analytics', '\x7b22726f6c65223a22616e616c7974696373222c22776569676874223a322e357d');
INSERT INTO public.registrar_record (name, kind, id, value) VALUES ('registry', 'weight', 'batch/night', '\x7b22726f6c65223a2262617463682f6e69676874222c22776569676874223a302e3030317d');
INSERT INTO public.registrar_record (name, kind, id, value) VALUES ('registry', 'registrar-decision', '0000000000000000012', '\x7b2273657175656e6365223a31322c226174223a22323032362d31322d30315430383a33303a30302e3132333435365a222c227072696e636970616c223a225a6fc3ab204f274e65696c6c203c7a6f65406578616d706c652e6f72673e222c22616374696f6e223a2277656967687420736574222c227375626a6563744b696e64223a22776569676874222c227375626a65637473223a5b22616e616c7974696373225d2c2264657461696c223a22322e35222c227468696e6e61626c65223a747275657d');
INSERT INTO public.registrar_record (name, kind, id, value) VALUES ('registry', 'audit', '0000000000000000012', '\x7b2273657175656e6365223a31322c226174223a22323032362d31322d30315430383a33303a30302e3132333435365a222c227072696e636970616c223a225a6fc3ab204f274e65696c6c203c7a6f65406578616d706c652e6f72673e222c22616374696f6e223a2277656967687420736574222c227375626a6563744b696e64223a22776569676874222c227375626a65637473223a5b22616e616c7974696373225d2c2264657461696c223a22322e35227d');
INSERT INTO public.registrar_record (name, kind, id, value) VALUES ('registry', 'registrar-decision', '0000000000000000013', '\x7b2273657175656e6365223a31332c226174223a22323032362d31322d30315430383a33303a30302e3132333435365a222c227072696e636970616c223a225a6fc3ab204f274e65696c6c203c7a6f65406578616d706c652e6f72673e222c22616374696f6e223a2277656967687420736574222c227375626a6563744b696e64223a22776569676874222c227375626a65637473223a5b2262617463682f6e69676874225d2c2264657461696c223a22302e303031222c227468696e6e61626c65223a747275657d');
INSERT INTO public.registrar_record (name, kind, id, value) VALUES ('registry', 'audit', '0000000000000000013', '\x7b2273657175656e6365223a31332c226174223a22323032362d31322d30315430383a33303a30302e3132333435365a222c227072696e636970616c223a225a6fc3ab204f274e65696c6c203c7a6f65406578616d706c652e6f72673e222c22616374696f6e223a2277656967687420736574222c227375626a6563744b696e64223a22776569676874222c227375626a65637473223a5b2262617463682f6e69676874225d2c2264657461696c223a22302e303031227d');
INSERT INTO public.registrar_record (name, kind, id, value) VALUES ('registry', 'machine', 'rack-1', '\x7b226964223a7b22686f73746e616d65223a227261636b2d31227d2c226d6f6465223a22444f574e222c227363686564756c65223a227261636b73222c2277696e646f77223a302c22756e617661696c6162696c697479223a7b227374617274223a22323032362d31322d30315430393a33303a30302e3132333435365a222c226475726174696f6e223a2250543248227d7d');
INSERT INTO public.registrar_record (name, kind, id, value) VALUES ('registry', 'quota', 'analytics', '\x7b22726f6c65223a22616e616c7974696373222c2267756172616e74656573223a7b2263707573223a382e307d2c226c696d697473223a7b2263707573223a31362e307d7d');
INSERT INTO public.registrar_record (name, kind, id, value) VALUES ('registry', 'quota', 'batch/night', '\x7b22726f6c65223a2262617463682f6e69676874222c2267756172616e74656573223a7b7d2c226c696d697473223a7b2267707573223a302e307d7d');
INSERT INTO public.registrar_record (name, kind, id, value) VALUES ('registry', 'registrar-decision', '0000000000000000014', '\x7b2273657175656e6365223a31342c226174223a22323032362d31322d30315430383a33303a30302e3132333435365a222c227072696e636970616c223a225a6fc3ab204f274e65696c6c203c7a6f65406578616d706c652e6f72673e222c22616374696f6e223a2271756f746120736574222c227375626a6563744b696e64223a2271756f7461222c227375626a65637473223a5b22616e616c7974696373225d2c2264657461696c223a2267756172616e74656573207b637075733d382e307d2c206c696d697473207b637075733d31362e307d222c227468696e6e61626c65223a747275657d');
INSERT INTO public.registrar_record (name, kind, id, value) VALUES ('registry', 'audit', '0000000000000000014', '\x7b2273657175656e6365223a31342c226174223a22323032362d31322d30315430383a33303a30302e3132333435365a222c227072696e636970616c223a225a6fc3ab204f274e65696c6c203c7a6f65406578616d706c652e6f72673e222c22616374696f6e223a2271756f746120736574222c227375626a6563744b696e64223a2271756f7461222c227375626a65637473223a5b22616e616c7974696373225d2c2264657461696c223a2267756172616e74656573207b637075733d382e307d2c206c696d697473207b637075733d31362e307d227d');
INSERT INTO public.registrar_record (name, kind, id, value) VALUES ('registry', 'registrar-decision', '0000000000000000015', '\x7b2273657175656e6365223a31352c226174223a22323032362d31322d30315430383a33303a30302e3132333435365a222c227072696e636970616c223a225a6fc3ab204f274e65696c6c203c7a6f65406578616d706c652e6f72673e222c22616374696f6e223a2271756f746120736574222c227375626a6563744b696e64223a2271756f7461222c227375626a65637473223a5b2262617463682f6e69676874225d2c2264657461696c223a2267756172616e74656573207b7d2c206c696d697473207b677075733d302e307d222c227468696e6e61626c65223a747275657d');
INSERT INTO public.registrar_record (name, kind, id, value) VALUES ('registry', 'audit', '0000000000000000015', '\x7b2273657175656e6365223a31352c226174223a22323032362d31322d30315430383a33303a30302e3132333435365a222c227072696e636970616c223a225a6fc3ab204f274e65696c6c203c7a6f65406578616d706c652e6f72673e222c22616374696f6e223a2271756f746120736574222c227375626a6563744b696e64223a2271756f7461222c227375626a65637473223a5b2262617463682f6e69676874225d2c2264657461696c223a2267756172616e74656573207b7d2c206c696d697473207b677075733d302e307d227d');
INSERT INTO public.registrar_record (name, kind, id, value) VALUES ('registry', 'reservation', 'a1 analytics', '\x7b226167656e74223a226131222c22726f6c65223a22616e616c7974696373222c227265736f7572636573223a7b2263707573223a312e357d2c226c6162656c73223a7b22776879223a2274657374227d7d');
INSERT INTO public.registrar_record (name, kind, id, value) VALUES ('registry', 'audit', '0000000000000000016', '\x7b2273657175656e6365223a31362c226174223a22323032362d31322d30315430383a33303a30302e3132333435365a222c227072696e636970616c223a225a6fc3ab204f274e65696c6c203c7a6f65406578616d706c652e6f72673e222c22616374696f6e223a227265736f7572636573207265736572766564222c227375626a6563744b696e64223a227265736572766174696f6e222c227375626a65637473223a5b22613120616e616c7974696373225d2c2264657461696c223a227b637075733d312e357d227d');
INSERT INTO public.registrar_record (name, kind, id, value) VALUES ('registry', 'machine', '@10.0.0.7', '\x7b226964223a7b226970223a2231302e302e302e37227d2c226d6f6465223a22445241494e494e47222c227363686564756c65223a227261636b73222c2277696e646f77223a302c22756e617661696c6162696c697479223a7b227374617274223a22323032362d31322d30315430393a33303a30302e3132333435365a222c226475726174696f6e223a2250543248227d7d');
INSERT INTO public.registrar_record (name, kind, id, value) VALUES ('registry', 'machine', 'rack-2@fe80::1', '\x7b226964223a7b22686f73746e616d65223a227261636b2d32222c226970223a22666538303a3a31227d2c226d6f6465223a22445241494e494e47222c227363686564756c65223a227261636b73222c2277696e646f77223a312c22756e617661696c6162696c697479223a7b227374617274223a22323032362d31322d30315430383a33303a30302e3132333435365a227d7d');
INSERT INTO public.registrar_record (name, kind, id, value) VALUES ('registry', 'registrar-decision', '0000000000000000017', '\x7b2273657175656e6365223a31372c226174223a22323032362d31322d30315430383a33303a30302e3132333435365a222c227072696e636970616c223a225a6fc3ab204f274e65696c6c203c7a6f65406578616d706c652e6f72673e222c22616374696f6e223a226d61696e74656e616e6365207363686564756c6564222c227375626a6563744b696e64223a226d616368696e65222c227375626a65637473223a5b227261636b73225d2c2264657461696c223a22322077696e646f77732c2033206d616368696e6573222c227468696e6e61626c65223a747275657d');
INSERT INTO public.registrar_record (name, kind, id, value) VALUES ('registry', 'audit', '0000000000000000017', '\x7b2273657175656e6365223a31372c226174223a22323032362d31322d30315430383a33303a30302e3132333435365a222c227072696e636970616c223a225a6fc3ab204f274e65696c6c203c7a6f65406578616d706c652e6f72673e222c22616374696f6e223a226d61696e74656e616e6365207363686564756c6564222c227375626a6563744b696e64223a226d616368696e65222c227375626a65637473223a5b227261636b73225d2c2264657461696c223a22322077696e646f77732c2033206d616368696e6573227d');
INSERT INTO public.registrar_record (name, kind, id, value) VALUES ('registry', 'registrar-decision', '0000000000000000018', '\x7b2273657175656e6365223a31382c226174223a22323032362d31322d30315430383a33303a30302e3132333435365a222c227072696e636970616c223a225a6fc3ab204f274e65696c6c203c7a6f65406578616d706c652e6f72673e222c22616374696f6e223a226d616368696e6520646f776e222c227375626a6563744b696e64223a226d616368696e65222c227375626a65637473223a5b227261636b2d31225d2c2264657461696c223a22222c227468696e6e61626c65223a747275657d');
INSERT INTO public.registrar_record (name, kind, id, value) VALUES ('registry', 'audit', '0000000000000000018', '\x7b2273657175656e6365223a31382c226174223a22323032362d31322d30315430383a33303a30302e3132333435365a222c227072696e636970616c223a225a6fc3ab204f274e65696c6c203c7a6f65406578616d706c652e6f72673e222c22616374696f6e223a226d616368696e6520646f776e222c227375626a6563744b696e64223a226d616368696e65222c227375626a65637473223a5b227261636b2d31225d2c2264657461696c223a22227d');
INSERT INTO public.registrar_record (name, kind, id, value) VALUES ('registry', 'job', 'nightly', '\x7b226e616d65223a226e696768746c79222c227374657073223a5b7b22636f6d6d616e64223a2272756e222c2272657472696573223a332c227368656c6c223a2262617368227d5d2c226c696d6974223a2250543148227d');
INSERT INTO public.registrar_record (name, kind, id, value) VALUES ('registry', 'blob', 'data', '\x04646174610405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f505152535455565758595a5b5c5d5e5f606162636465666768696a6b6c6d6e6f707172737475767778797a7b7c7d7e7f808182838485868788898a8b8c8d8e8f909192939495969798999a9b9c9d9e9fa0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9babbbcbdbebfc0c1c2c3c4c5c6c7c8c9cacbcccdcecfd0d1d2d3d4d5d6d7d8d9dadbdcdddedfe0e1e2e3e4e5e6e7e8e9eaebecedeeeff0f1f2f3f4f5f6f7f8f9fafbfcfdfeff');
INSERT INTO public.registrar_record (name, kind, id, value) VALUES ('registry', 'agent', 'later', '\x7b226964223a226c61746572222c22686f73746e616d65223a22686f73742d6c61746572222c22706f7274223a353035312c227374617465223a2252454749535445524544222c227261636b223a7b22726f77223a372c22756e6974223a7b2275223a317d7d2c2274616773223a5b2278222c2279225d7d');
INSERT INTO public.registrar_record (name, kind, id, value) VALUES ('registry', 'invention', 'unknown-kind', '\x7b22726f6c65223a22756e6b6e6f776e2d6b696e64222c22776569676874223a312e307d');
INSERT INTO public.registrar_schema (part, version) VALUES ('tables', 1);
INSERT INTO public.registrar_schema (part, version) VALUES ('views', 2);
ALTER TABLE ONLY public.registrar_epoch
    ADD CONSTRAINT registrar_epoch_pkey PRIMARY KEY (name, epoch);
ALTER TABLE ONLY public.registrar_head
    ADD CONSTRAINT registrar_head_pkey PRIMARY KEY (name);
ALTER TABLE ONLY public.registrar_journal
    ADD CONSTRAINT registrar_journal_pkey PRIMARY KEY (name, slot);
ALTER TABLE ONLY public.registrar_lease
    ADD CONSTRAINT registrar_lease_pkey PRIMARY KEY (name);
ALTER TABLE ONLY public.registrar_record
    ADD CONSTRAINT registrar_record_pkey PRIMARY KEY (name, kind, id);
ALTER TABLE ONLY public.registrar_schema
    ADD CONSTRAINT registrar_schema_pkey PRIMARY KEY (part);

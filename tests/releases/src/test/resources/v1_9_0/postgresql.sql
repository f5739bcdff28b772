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
INSERT INTO public.registrar_epoch (name, epoch, version, owner, acquired_at, timeline) VALUES ('registry', 1, 0, 'master-1', '2027-01-04 13:25:49.740797+00', 1);
INSERT INTO public.registrar_epoch (name, epoch, version, owner, acquired_at, timeline) VALUES ('registry', 2, 82, 'master-2', '2027-01-04 13:25:51.557757+00', 1);
INSERT INTO public.registrar_head (name, epoch, version, fence, header, owner, system_id, timeline) VALUES ('registry', 2, 88, 0, '\x7b227265676973747279223a2236623837663563392d363336612d346239652d383330362d306361613831303839626339222c22666f726d6174223a312c226c6576656c223a312c227374617465223a22414354495645222c226e6f7465223a22222c227265636f726473223a36362c22646967657374223a226132363637303539366338663236613330656639363730333035393264343366222c226c6f6361746f72223a223738393130363066393134623734353762343664393439363936306434316531222c2274616b656f76657273223a22323a38323a6339327820313a303a36367470227d', 'master-2', 7726943139544388039, 1);
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 1, 1, 1, '\x3e9b71df3c86ac6de38c185a4ced52e40ce1ac34b7bd65bfb18606dcbb0fd7ce', 0, '\xe3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855', '{master/leading}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 2, 2, 1, '\xa4a363f7c08a84038db6cd40481eda46624f0e61ee07c1bef1e7f4b08d25936f', 1, '\x3e9b71df3c86ac6de38c185a4ced52e40ce1ac34b7bd65bfb18606dcbb0fd7ce', '{agent/a1}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 3, 3, 1, '\xe85ebe18ae5673281c5e58251e790e7b7988413c5c895091b1358a118dfafcb5', 2, '\xa4a363f7c08a84038db6cd40481eda46624f0e61ee07c1bef1e7f4b08d25936f', '{"agent/with space"}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 4, 4, 1, '\x72da231eab8352d020636d1bde2ac75bdb566459f4cb9008f225f3ed8ded4be9', 3, '\xe85ebe18ae5673281c5e58251e790e7b7988413c5c895091b1358a118dfafcb5', '{agent/slash/es//}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 5, 5, 1, '\x7a4a87924d8e7e713bb358238184a62921c7c6fa47ed834bd4609ed2b8ffdb26', 4, '\x72da231eab8352d020636d1bde2ac75bdb566459f4cb9008f225f3ed8ded4be9', '{agent/..}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 6, 6, 1, '\xfde7be9ab8d5c132322f65ee8124d6c46d2c217d0d2143a0fd82568d590e08a6', 5, '\x7a4a87924d8e7e713bb358238184a62921c7c6fa47ed834bd4609ed2b8ffdb26', '{agent/%2F}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 7, 7, 1, '\x5556248fc476ebab2f90b8da686a4a9797ffe372e0318b108a63d666bc341a65', 6, '\xfde7be9ab8d5c132322f65ee8124d6c46d2c217d0d2143a0fd82568d590e08a6', '{"agent/ä ö ü ß"}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 8, 8, 1, '\x5ca4359b99dcb1a95abc50bde908acbdc6c2cda58d890cdfe153c6368833f416', 7, '\x5556248fc476ebab2f90b8da686a4a9797ffe372e0318b108a63d666bc341a65', '{agent/日本語}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 9, 9, 1, '\xb387c0d473e6b7aa1aabe493d3e92cfb14030b901af437460919ad837162f75f', 8, '\x5ca4359b99dcb1a95abc50bde908acbdc6c2cda58d890cdfe153c6368833f416', '{agent/١٢٣}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 10, 10, 1, '\x14958eb2f17d291a9b350b485a2e4017a775059e5882bf7944cce524f2e5838d', 9, '\xb387c0d473e6b7aa1aabe493d3e92cfb14030b901af437460919ad837162f75f', '{agent/🚀}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 11, 11, 1, '\x66f68994b1b92c262bb457d328c19d0215d472f202b2f346cc3f9b8b0877f9f6', 10, '\x14958eb2f17d291a9b350b485a2e4017a775059e5882bf7944cce524f2e5838d', '{"agent/tab	and
line"}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 12, 12, 1, '\xd37a87bbce16da75bba8dd3261e960947a0c275c8d1372d5829cad816feaeb68', 11, '\x66f68994b1b92c262bb457d328c19d0215d472f202b2f346cc3f9b8b0877f9f6', '{"agent/''; drop table x; --"}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 13, 13, 1, '\xa360d9f517e3f3a252f5876ef81b52feaead24687b9c713391c1b4b01336ea8d', 12, '\xd37a87bbce16da75bba8dd3261e960947a0c275c8d1372d5829cad816feaeb68', '{agent/Aa}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 14, 14, 1, '\x53c85e0fc4c4c44b93a6578131bd24300656d98be9597e15bdd298315e407de9', 13, '\xa360d9f517e3f3a252f5876ef81b52feaead24687b9c713391c1b4b01336ea8d', '{agent/aA}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 15, 15, 1, '\xc959a63072900e42dc1122ed12c06e7ec2bce6142a4d8c281bb9679286812600', 14, '\x53c85e0fc4c4c44b93a6578131bd24300656d98be9597e15bdd298315e407de9', '{agent/xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 16, 16, 1, '\xbe5b7d4ceccfb2aef747b63a3a26cfdad16e32c5bf3d6d54817d1a00ede50a49', 15, '\xc959a63072900e42dc1122ed12c06e7ec2bce6142a4d8c281bb9679286812600', '{agent/unreachable}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 17, 17, 1, '\x23eae9db458634c373a51572fe324c4c6d98524829acbfdf2a31a8ce1e80563d', 16, '\xbe5b7d4ceccfb2aef747b63a3a26cfdad16e32c5bf3d6d54817d1a00ede50a49', '{agent/gone}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 18, 18, 1, '\xea07b244d7740757acd8c16a172f2cf77b741be0be7c1baa832c9140eb684862', 17, '\x23eae9db458634c373a51572fe324c4c6d98524829acbfdf2a31a8ce1e80563d', '{agent/inactive}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 19, 19, 1, '\x5f1a698602b4ecc863f0ef5d87f40ea0bacd34c59e1d6c236c31b313a37157d3', 18, '\xea07b244d7740757acd8c16a172f2cf77b741be0be7c1baa832c9140eb684862', '{agent/draining}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 20, 20, 1, '\xb034b412064df6969ee14d85017e749b29a6367fa763a931f2124916064d13ae', 19, '\x5f1a698602b4ecc863f0ef5d87f40ea0bacd34c59e1d6c236c31b313a37157d3', '{agent/drained}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 21, 21, 1, '\xa9dc191fcc9bd81fcfbe2de014046092ce32c4959730d810f7274bf76a38af5f', 20, '\xb034b412064df6969ee14d85017e749b29a6367fa763a931f2124916064d13ae', '{agent/back}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 22, 22, 1, '\xaf3c7db6d00ba663299a35fc2bcc6f39071d61eea133d7923a7b416db935fdca', 21, '\xa9dc191fcc9bd81fcfbe2de014046092ce32c4959730d810f7274bf76a38af5f', '{agent/unreachable,audit/0000000000000000001}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 23, 23, 1, '\x1d627d5d97956af3756ec5f1d2d648ff984511401ec18b85c78fd7f370e5ac2a', 22, '\xaf3c7db6d00ba663299a35fc2bcc6f39071d61eea133d7923a7b416db935fdca', '{agent/gone,registrar-decision/0000000000000000002,audit/0000000000000000002}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 24, 24, 1, '\xa8d0d7046f45ba7b050c0dfef61ac78bf1855106a2442ffa9732e03ade99107c', 23, '\x1d627d5d97956af3756ec5f1d2d648ff984511401ec18b85c78fd7f370e5ac2a', '{agent/inactive,registrar-decision/0000000000000000003,audit/0000000000000000003}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 25, 25, 1, '\x2f4eb22ed0c9c20ae33f50df96301108f40d35b41c877ffe8d879eacf43662b0', 24, '\xa8d0d7046f45ba7b050c0dfef61ac78bf1855106a2442ffa9732e03ade99107c', '{agent/draining,registrar-decision/0000000000000000004,audit/0000000000000000004}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 26, 26, 1, '\x6a7913589554b1c2ff5eeba7170428607494a5e86fa71c2aa5aa5b0116a04172', 25, '\x2f4eb22ed0c9c20ae33f50df96301108f40d35b41c877ffe8d879eacf43662b0', '{agent/drained,registrar-decision/0000000000000000005,audit/0000000000000000005}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 27, 27, 1, '\x6359bca6e0a36b7e865766f335b64606827d36dbcad7f31b8bbf2166504fbddb', 26, '\x6a7913589554b1c2ff5eeba7170428607494a5e86fa71c2aa5aa5b0116a04172', '{agent/drained,audit/0000000000000000006}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 28, 28, 1, '\x7c5cce86b9159eca2b4d24e936b0fedfca6b94627171f1bc0e48771fead4b4c8', 27, '\x6359bca6e0a36b7e865766f335b64606827d36dbcad7f31b8bbf2166504fbddb', '{framework/f1,audit/0000000000000000007}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 29, 29, 1, '\xbcd9382ecfd42784ab2e806e9c8d498d538e71343cb9591259f9e803eba3a195', 28, '\x7c5cce86b9159eca2b4d24e936b0fedfca6b94627171f1bc0e48771fead4b4c8', '{framework/f2,audit/0000000000000000008}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 30, 30, 1, '\x599b366fee2e50a6c0247116c6fd030b55626f732f42acb50d2b4a916955fa4e', 29, '\xbcd9382ecfd42784ab2e806e9c8d498d538e71343cb9591259f9e803eba3a195', '{resource-provider/rp1,audit/0000000000000000009}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 31, 31, 1, '\xed40411b146ec643487064dd1a94f3c89f63bd215eb41b6b6e6e6144c0866bb9', 30, '\x599b366fee2e50a6c0247116c6fd030b55626f732f42acb50d2b4a916955fa4e', '{resource-provider/rp2,audit/0000000000000000010}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 32, 32, 1, '\x8e15147e08f8e287264a2fa9682208b6b90e2eb4ac5dcd4ce65d21a9b8b34a77', 31, '\xed40411b146ec643487064dd1a94f3c89f63bd215eb41b6b6e6e6144c0866bb9', '{resource-provider/rp2,registrar-decision/0000000000000000011,audit/0000000000000000011}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 33, 33, 1, '\x4f5f0f3fa932708a1dece2570c2fb158fa24d99601df1058ab54728816540987', 32, '\x8e15147e08f8e287264a2fa9682208b6b90e2eb4ac5dcd4ce65d21a9b8b34a77', '{weight/analytics,weight/batch/night,registrar-decision/0000000000000000012,audit/0000000000000000012,registrar-decision/0000000000000000013,audit/0000000000000000013}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 34, 34, 1, '\xc5f29a38084c24ccc70380d7e6465c0ad38915f4aeed0f99564d5468e5c851f1', 33, '\x4f5f0f3fa932708a1dece2570c2fb158fa24d99601df1058ab54728816540987', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 35, 35, 1, '\x9fe28e9450e761048cbb4764fae09964280ded2f2bc558531bc6c9f3b06ed3f5', 34, '\xc5f29a38084c24ccc70380d7e6465c0ad38915f4aeed0f99564d5468e5c851f1', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 36, 36, 1, '\xb75e43f1a574a30553be56209cef1621e9f5056cbcbef61be8c16bc1e1fc2b78', 35, '\x9fe28e9450e761048cbb4764fae09964280ded2f2bc558531bc6c9f3b06ed3f5', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 37, 37, 1, '\xc3144b9d4e4bad220f182fb5652bbacc93c783ee829eb7b4bdac35871d587032', 36, '\xb75e43f1a574a30553be56209cef1621e9f5056cbcbef61be8c16bc1e1fc2b78', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 38, 38, 1, '\xdfaf1923962e9e414a51ef07fafc0250db0b86b99dae3a723578d725d88a0b95', 37, '\xc3144b9d4e4bad220f182fb5652bbacc93c783ee829eb7b4bdac35871d587032', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 39, 39, 1, '\xffac33ff92ecde4c1a497892a0cbd77ddb3fb74b2d459c01783c23a785791025', 38, '\xdfaf1923962e9e414a51ef07fafc0250db0b86b99dae3a723578d725d88a0b95', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 40, 40, 1, '\x98eaf956c4b33df959c39b7147a43356cd36549745bf260c13f11b0a0ab8951b', 39, '\xffac33ff92ecde4c1a497892a0cbd77ddb3fb74b2d459c01783c23a785791025', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 41, 41, 1, '\x2739110457f31596683d803c4b6251b90f098a0ecfd31086be14621acbe8f404', 40, '\x98eaf956c4b33df959c39b7147a43356cd36549745bf260c13f11b0a0ab8951b', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 42, 42, 1, '\x051c21a010a87e06e4827122870feb86c0afe6c237d2e37f3332455eaa2f556d', 41, '\x2739110457f31596683d803c4b6251b90f098a0ecfd31086be14621acbe8f404', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 43, 43, 1, '\x39bb9757bc46190670e875ccf219d86251921c6762bb2c83e50a46dc44c267fd', 42, '\x051c21a010a87e06e4827122870feb86c0afe6c237d2e37f3332455eaa2f556d', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 44, 44, 1, '\x5985dadf938b16de157d2499b515f2f1a4e009ab0bd77dda190749d4bb6cd400', 43, '\x39bb9757bc46190670e875ccf219d86251921c6762bb2c83e50a46dc44c267fd', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 45, 45, 1, '\x5003408502eeee7112214ca121eb8cf3b6e61591c6c011a38072e863d26c3377', 44, '\x5985dadf938b16de157d2499b515f2f1a4e009ab0bd77dda190749d4bb6cd400', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 46, 46, 1, '\x35312e7c502908fdd7faa4b498f8dafc2695df89ec8c905b01b28ea91a01f2ac', 45, '\x5003408502eeee7112214ca121eb8cf3b6e61591c6c011a38072e863d26c3377', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 47, 47, 1, '\xe7d33a60a1389b49edf1f4f942d9ae11f0ed2193552f0dd729f0c11aacb2d45d', 46, '\x35312e7c502908fdd7faa4b498f8dafc2695df89ec8c905b01b28ea91a01f2ac', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 48, 48, 1, '\x7d1fb553da542f9ee57b606af5feb6f4bb4216d4df4bfb8e334e27e03b0c07be', 47, '\xe7d33a60a1389b49edf1f4f942d9ae11f0ed2193552f0dd729f0c11aacb2d45d', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 49, 49, 1, '\x44dac41b8a11546a4f68be810f43e36e9b762ee98c68464e70b7969a8b02cbce', 48, '\x7d1fb553da542f9ee57b606af5feb6f4bb4216d4df4bfb8e334e27e03b0c07be', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 50, 50, 1, '\xf007fce585300c20bfc838181d717dc2c0903a9280ed86efd4616fd86a1e6fd8', 49, '\x44dac41b8a11546a4f68be810f43e36e9b762ee98c68464e70b7969a8b02cbce', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 51, 51, 1, '\x3f586b2a82ab423ef52d83d664434a38a135121aa09d6a2a6cec41921fc6b9cd', 50, '\xf007fce585300c20bfc838181d717dc2c0903a9280ed86efd4616fd86a1e6fd8', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 52, 52, 1, '\x04582dd54e0d2017c873494c523cff31998be743aa3d13295d8ad508ffa2ee74', 51, '\x3f586b2a82ab423ef52d83d664434a38a135121aa09d6a2a6cec41921fc6b9cd', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 53, 53, 1, '\x385c5b1adc68e7304bc077ae5aba873a4417b4a507e5897da29cbecd8049eee6', 52, '\x04582dd54e0d2017c873494c523cff31998be743aa3d13295d8ad508ffa2ee74', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 54, 54, 1, '\x90b867e5bbd2ae7096a561a5c39eac5abd5e6cc64bfa5f8bed1f5ee782f703b0', 53, '\x385c5b1adc68e7304bc077ae5aba873a4417b4a507e5897da29cbecd8049eee6', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 55, 55, 1, '\x97506cb6fffa0f524cc4d707309addde758da1c3a53ccdae713a7997411f7bda', 54, '\x90b867e5bbd2ae7096a561a5c39eac5abd5e6cc64bfa5f8bed1f5ee782f703b0', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 56, 56, 1, '\x2674ed7d6b7c947cd75a4324054ec690ce555df1e190c6d4ada91ae15f66c849', 55, '\x97506cb6fffa0f524cc4d707309addde758da1c3a53ccdae713a7997411f7bda', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 57, 57, 1, '\x87e82b17e5216a1c52dc9c10f7406347c2cfe6c3d3f9dc4120ca530ed5a1aacd', 56, '\x2674ed7d6b7c947cd75a4324054ec690ce555df1e190c6d4ada91ae15f66c849', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 58, 58, 1, '\x27b05bfdc7abc091f0d6bceb1eabc58ca62ea57cc9d86acad22bc75f52b83621', 57, '\x87e82b17e5216a1c52dc9c10f7406347c2cfe6c3d3f9dc4120ca530ed5a1aacd', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 59, 59, 1, '\x0fb2cbede57e214d7bbbc9a3399f08fa7f350560e03975866712d73038b5b88d', 58, '\x27b05bfdc7abc091f0d6bceb1eabc58ca62ea57cc9d86acad22bc75f52b83621', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 60, 60, 1, '\xf5169d7ccbb6dc728140d1e88e920b7338ca64b655cd35e353f2887d9654da6d', 59, '\x0fb2cbede57e214d7bbbc9a3399f08fa7f350560e03975866712d73038b5b88d', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 61, 61, 1, '\x7b51ccfd8f3bd89d98dc5ce40870e5bd34843bcfff7e469374af2e49e0d811f5', 60, '\xf5169d7ccbb6dc728140d1e88e920b7338ca64b655cd35e353f2887d9654da6d', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 62, 62, 1, '\xc360a84d177b1aae8b70702ab7b158a46d867602311f2cf3497ebdeb5bf2efca', 61, '\x7b51ccfd8f3bd89d98dc5ce40870e5bd34843bcfff7e469374af2e49e0d811f5', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 63, 63, 1, '\x17f7bbe87a1a5c426f3bb5c810c2f0cb0af094bb9b3d8ee531e1ef284d161d03', 62, '\xc360a84d177b1aae8b70702ab7b158a46d867602311f2cf3497ebdeb5bf2efca', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 64, 64, 1, '\x0e74f5f32768d195953c7c4a0c9b336556d61a9d05eeafeddfff3cb58d0a0fc7', 63, '\x17f7bbe87a1a5c426f3bb5c810c2f0cb0af094bb9b3d8ee531e1ef284d161d03', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 65, 65, 1, '\x3fda7eb04774a04a1b9a9e9a0fbe8c262764ce9b36ec4c81cfe4ff07d505fa97', 64, '\x0e74f5f32768d195953c7c4a0c9b336556d61a9d05eeafeddfff3cb58d0a0fc7', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 66, 66, 1, '\xbc9dc91591baf4a059a0baf350bc0181aa733363db8b56f8f3e1306fbef21ac9', 65, '\x3fda7eb04774a04a1b9a9e9a0fbe8c262764ce9b36ec4c81cfe4ff07d505fa97', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 67, 67, 1, '\x01afd8464ccc0639d49171c0cf9927014b35117b5672b75abc5239e76350cabf', 66, '\xbc9dc91591baf4a059a0baf350bc0181aa733363db8b56f8f3e1306fbef21ac9', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 68, 68, 1, '\x9d0750470c5cefb048e7e31b0991f89faf94ccfb16490c0aa4db4fb72a6bce14', 67, '\x01afd8464ccc0639d49171c0cf9927014b35117b5672b75abc5239e76350cabf', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 69, 69, 1, '\x7d7ed2dfab866e94c1a6066aaba1449a98cace1b9be20662d99c9851ac99e61f', 68, '\x9d0750470c5cefb048e7e31b0991f89faf94ccfb16490c0aa4db4fb72a6bce14', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 70, 70, 1, '\xb2ef007960a94884912a53d232a17221618333fd69e5f600fa8e2a723df92769', 69, '\x7d7ed2dfab866e94c1a6066aaba1449a98cace1b9be20662d99c9851ac99e61f', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 71, 71, 1, '\x8fbe58fa6a7739d59c6827fe0d0d6ce6692a4a35dbea021ecc7c9edf6307ec46', 70, '\xb2ef007960a94884912a53d232a17221618333fd69e5f600fa8e2a723df92769', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 72, 72, 1, '\xb3aaa38717febebb65a11e20194233a0f59d95205a8e2f7211650a7ac5daf935', 71, '\x8fbe58fa6a7739d59c6827fe0d0d6ce6692a4a35dbea021ecc7c9edf6307ec46', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 73, 73, 1, '\x8abda0e400c1127d21ffa1582c0d05ace5e7ba9ca417ff3f72eeeac6b4737651', 72, '\xb3aaa38717febebb65a11e20194233a0f59d95205a8e2f7211650a7ac5daf935', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 74, 74, 1, '\xcdf0ae3359b43898297cd9d7bde2c6d5541dc42a3e8436a74d7ef27d6b19834d', 73, '\x8abda0e400c1127d21ffa1582c0d05ace5e7ba9ca417ff3f72eeeac6b4737651', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 75, 75, 1, '\xa2bfe4a4cf91fd39574447508f01e68f53b911e013a5004f058eca241c2a9683', 74, '\xcdf0ae3359b43898297cd9d7bde2c6d5541dc42a3e8436a74d7ef27d6b19834d', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 76, 76, 1, '\xcef0f8e4d93dc94183a10102c72bc7edf0ecca76ab358b1f0438c678a6eba0d9', 75, '\xa2bfe4a4cf91fd39574447508f01e68f53b911e013a5004f058eca241c2a9683', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 77, 77, 1, '\x1514eeeed6df55f053419ff294e71a997264db5b84a2a19131ff0b3e662666d0', 76, '\xcef0f8e4d93dc94183a10102c72bc7edf0ecca76ab358b1f0438c678a6eba0d9', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 78, 78, 1, '\xa641d869480b8539d927e26ef24946baad88f9fecbb66a319ea34eee60e6e38a', 77, '\x1514eeeed6df55f053419ff294e71a997264db5b84a2a19131ff0b3e662666d0', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 79, 79, 1, '\xd129527ceabf908144deea75fd7a6d57ef6a6e81d9482a36b462c033cbf5e82d', 78, '\xa641d869480b8539d927e26ef24946baad88f9fecbb66a319ea34eee60e6e38a', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 80, 80, 1, '\x6abc7b8d4c616de995876c66e38549c3af01aaab83c09b1e0d8dd646abd61528', 79, '\xd129527ceabf908144deea75fd7a6d57ef6a6e81d9482a36b462c033cbf5e82d', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 81, 81, 1, '\x9a407c02f8283e3322e5a226fe7958e0e23086cb086507e378dbe8b86ed42a71', 80, '\x6abc7b8d4c616de995876c66e38549c3af01aaab83c09b1e0d8dd646abd61528', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 82, 82, 1, '\x4f5f0f3fa932708a1dece2570c2fb158fa24d99601df1058ab54728816540987', 81, '\x9a407c02f8283e3322e5a226fe7958e0e23086cb086507e378dbe8b86ed42a71', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 83, 83, 2, '\x6a7799f85f5e90bf68cfc394636dc51f0cc5825f19845f5072e2b0b33c8e3e0e', 82, '\x4f5f0f3fa932708a1dece2570c2fb158fa24d99601df1058ab54728816540987', '{master/leading}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 84, 84, 2, '\xf1d681654060debc388215f64c931d9546d41d7dfb27848b521605b7d767e6eb', 83, '\x6a7799f85f5e90bf68cfc394636dc51f0cc5825f19845f5072e2b0b33c8e3e0e', '{quota/analytics,quota/batch/night,registrar-decision/0000000000000000014,audit/0000000000000000014,registrar-decision/0000000000000000015,audit/0000000000000000015}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 85, 85, 2, '\x03e396df56f8c8fb5dbfb0ad76a857d9b50761cc06af9a82a5447741cc22564c', 84, '\xf1d681654060debc388215f64c931d9546d41d7dfb27848b521605b7d767e6eb', '{"reservation/a1 analytics",audit/0000000000000000016}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 86, 86, 2, '\x779361fd7831a97c24638a8bdaa2094e572a14227614f1e74897a8d90868f7a8', 85, '\x03e396df56f8c8fb5dbfb0ad76a857d9b50761cc06af9a82a5447741cc22564c', '{machine/@10.0.0.7,machine/rack-1,machine/rack-2@fe80::1,registrar-decision/0000000000000000017,audit/0000000000000000017}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 87, 87, 2, '\xb0c3c09b8ae3a9072eefb87573b4505a3bf1a74aca1574089013d75c4eeada34', 86, '\x779361fd7831a97c24638a8bdaa2094e572a14227614f1e74897a8d90868f7a8', '{machine/rack-1,registrar-decision/0000000000000000018,audit/0000000000000000018}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 88, 88, 2, '\xab7c9d5e57703979094122a6ea2b70fb612dcae8d93ed670a8183aa0ddc4b576', 87, '\xb0c3c09b8ae3a9072eefb87573b4505a3bf1a74aca1574089013d75c4eeada34', '{job/nightly,blob/data,agent/later,invention/unknown-kind}');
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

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
INSERT INTO public.registrar_epoch (name, epoch, version, owner, acquired_at, timeline) VALUES ('registry', 1, 0, 'master-1', '2027-01-10 10:25:25.598612+00', 1);
INSERT INTO public.registrar_epoch (name, epoch, version, owner, acquired_at, timeline) VALUES ('registry', 2, 82, 'master-2', '2027-01-10 10:25:26.984281+00', 1);
INSERT INTO public.registrar_head (name, epoch, version, fence, header, owner, system_id, timeline) VALUES ('registry', 2, 88, 0, '\x7b227265676973747279223a2237323366303034652d323337362d343733342d393930332d396137393337313134636539222c22666f726d6174223a312c226c6576656c223a312c227374617465223a22414354495645222c226e6f7465223a22222c227265636f726473223a36382c22646967657374223a223032333865333864386430663833613632626134393131633765643339333562222c226c6f6361746f72223a226163316566613130313366306236636439396364343037666534626131353139222c2274616b656f76657273223a22323a38323a6c6d327120313a303a366733227d', 'master-2', 7729123158058742639, 1);
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 1, 1, 1, '\x00ce7cd7752d6558231e181fa1240d9a5ff9e4b780ab6682d40a81abab96a2d9', 0, '\xe3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855', '{master/leading}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 2, 2, 1, '\x7a8f397a514208b178d8121e6c590d70ec8cc2e75ef144f428c6037d50e75092', 1, '\x00ce7cd7752d6558231e181fa1240d9a5ff9e4b780ab6682d40a81abab96a2d9', '{agent/a1}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 3, 3, 1, '\xb590563138e98ec80f5ec48f4b55741723427d9a8091c093cd9f811b0b7eae30', 2, '\x7a8f397a514208b178d8121e6c590d70ec8cc2e75ef144f428c6037d50e75092', '{"agent/with space"}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 4, 4, 1, '\x04725d8ae453b7218a12b1249fc66cb21fd0cc29d2d4fad3575b0cd1674f9487', 3, '\xb590563138e98ec80f5ec48f4b55741723427d9a8091c093cd9f811b0b7eae30', '{agent/slash/es//}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 5, 5, 1, '\xbff1be012660cbeeaab36c6fce1171192d015394b433af6ae597806e111b857b', 4, '\x04725d8ae453b7218a12b1249fc66cb21fd0cc29d2d4fad3575b0cd1674f9487', '{agent/..}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 6, 6, 1, '\xd4fc957724416cfd744106878ac7d288f48f9dbaf47d892a9a4803cda92a60e1', 5, '\xbff1be012660cbeeaab36c6fce1171192d015394b433af6ae597806e111b857b', '{agent/%2F}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 7, 7, 1, '\x20d46b647f25dd14a95655fde00a25459764ae3e4ed3a866366594f96e710d47', 6, '\xd4fc957724416cfd744106878ac7d288f48f9dbaf47d892a9a4803cda92a60e1', '{"agent/ä ö ü ß"}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 8, 8, 1, '\x330cbb3470250f86ba044e647a2c7d28d6dcfba09ab39cd09090133818a61579', 7, '\x20d46b647f25dd14a95655fde00a25459764ae3e4ed3a866366594f96e710d47', '{agent/日本語}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 9, 9, 1, '\xc67ab3abda9cf44aacbc4c9e984b33ef4a47485fa3cd4962612d3629747cc8fe', 8, '\x330cbb3470250f86ba044e647a2c7d28d6dcfba09ab39cd09090133818a61579', '{agent/١٢٣}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 10, 10, 1, '\x575060309a7fc282d8841b3205c84f3a577c12add4fbcc0622130ec2e2fa63c9', 9, '\xc67ab3abda9cf44aacbc4c9e984b33ef4a47485fa3cd4962612d3629747cc8fe', '{agent/🚀}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 11, 11, 1, '\xe509466d5d1290668f0c2d972c4de60a540f5aa0f04419da8274b2808deea8b0', 10, '\x575060309a7fc282d8841b3205c84f3a577c12add4fbcc0622130ec2e2fa63c9', '{"agent/tab	and
line"}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 12, 12, 1, '\x16a919443a6262863872316cba51cb39d7fa646e05cbd3f206d0b9134aacd06d', 11, '\xe509466d5d1290668f0c2d972c4de60a540f5aa0f04419da8274b2808deea8b0', '{"agent/''; drop table x; --"}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 13, 13, 1, '\xc303ef0d6cdebce2cef50e04e75ad8aed84b10739fd75f57865022c3077b37e0', 12, '\x16a919443a6262863872316cba51cb39d7fa646e05cbd3f206d0b9134aacd06d', '{agent/Aa}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 14, 14, 1, '\x5476f1a1ef614e316d4623a70f9dc336ac03c90220273df9eb73aad47a791e12', 13, '\xc303ef0d6cdebce2cef50e04e75ad8aed84b10739fd75f57865022c3077b37e0', '{agent/aA}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 15, 15, 1, '\xc8d94cb880213909360e9edd972211b76cd23fe89c1d2f3ca3f270515ca0f509', 14, '\x5476f1a1ef614e316d4623a70f9dc336ac03c90220273df9eb73aad47a791e12', '{agent/xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 16, 16, 1, '\xf28a1e663d367896f739cd1f612a587d8ee75144c5a38ef186d440c774f5d34d', 15, '\xc8d94cb880213909360e9edd972211b76cd23fe89c1d2f3ca3f270515ca0f509', '{agent/unreachable}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 17, 17, 1, '\x2f4a3f24bdd9336ddd67e38ce99d861bfb6318562406c2eccb37ca4854e20744', 16, '\xf28a1e663d367896f739cd1f612a587d8ee75144c5a38ef186d440c774f5d34d', '{agent/gone}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 18, 18, 1, '\x07fabc0fa1f8a2c7f350f492de7c05898faa973172db19a524dffa16ffa0a169', 17, '\x2f4a3f24bdd9336ddd67e38ce99d861bfb6318562406c2eccb37ca4854e20744', '{agent/inactive}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 19, 19, 1, '\xab1429a347419f89249c5a1332ccac3e7635014e89d8b49c773c25970caa1c28', 18, '\x07fabc0fa1f8a2c7f350f492de7c05898faa973172db19a524dffa16ffa0a169', '{agent/draining}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 20, 20, 1, '\xc2a6808dabc25918c81b959b7a2f020e48a0ffb638d6d4302c1735252d84bcf3', 19, '\xab1429a347419f89249c5a1332ccac3e7635014e89d8b49c773c25970caa1c28', '{agent/drained}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 21, 21, 1, '\xf6610e0ff8b5c10bc39b779e363c430702f8130addaf6516a953ad7ec59b252a', 20, '\xc2a6808dabc25918c81b959b7a2f020e48a0ffb638d6d4302c1735252d84bcf3', '{agent/back}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 22, 22, 1, '\x5659b373e7aea789861aea0c1ca323cc23cf359572c090ce78b82d8feec66e4c', 21, '\xf6610e0ff8b5c10bc39b779e363c430702f8130addaf6516a953ad7ec59b252a', '{agent/unreachable,audit/0000000000000000001}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 23, 23, 1, '\xa6ce8b42ca5fe9fb2b79c2f6bb4327129d22bece5f1d4507ebc8ec91371d6288', 22, '\x5659b373e7aea789861aea0c1ca323cc23cf359572c090ce78b82d8feec66e4c', '{agent/gone,registrar-decision/0000000000000000002,audit/0000000000000000002}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 24, 24, 1, '\xa0011dca80f50aab84ad301c43c8e05874fcc3af0fa91e6a805f4bb28ad517a5', 23, '\xa6ce8b42ca5fe9fb2b79c2f6bb4327129d22bece5f1d4507ebc8ec91371d6288', '{agent/inactive,registrar-decision/0000000000000000003,audit/0000000000000000003}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 25, 25, 1, '\xf599dbab82153b290ce649126c329bd3ca0e864be5acc77f91f6771a57af61c1', 24, '\xa0011dca80f50aab84ad301c43c8e05874fcc3af0fa91e6a805f4bb28ad517a5', '{agent/draining,registrar-decision/0000000000000000004,audit/0000000000000000004}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 26, 26, 1, '\xe7308d653aa4a8908c174ab71b3367bd01ed4335a3abfacf378f781da4ef6f04', 25, '\xf599dbab82153b290ce649126c329bd3ca0e864be5acc77f91f6771a57af61c1', '{agent/drained,registrar-decision/0000000000000000005,audit/0000000000000000005}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 27, 27, 1, '\xccd4b2ee8129947096ee27d37e26aa0f8fd1032d6f5f612d1a7698973b0722e0', 26, '\xe7308d653aa4a8908c174ab71b3367bd01ed4335a3abfacf378f781da4ef6f04', '{agent/drained,audit/0000000000000000006}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 28, 28, 1, '\x45a4bf19ac59058fe7594b4fd4ec211599d748dd9f6fbfb7f69287833ec3e25f', 27, '\xccd4b2ee8129947096ee27d37e26aa0f8fd1032d6f5f612d1a7698973b0722e0', '{framework/f1,audit/0000000000000000007}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 29, 29, 1, '\x92e9c50075fce409b892b37b26a84eeeb70096c55f43272a34093f6166dd05d0', 28, '\x45a4bf19ac59058fe7594b4fd4ec211599d748dd9f6fbfb7f69287833ec3e25f', '{framework/f2,audit/0000000000000000008}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 30, 30, 1, '\x51eae1574f7c8df61b8f867559b04893d37798a3a6ab924e4dbb6767e5b0a560', 29, '\x92e9c50075fce409b892b37b26a84eeeb70096c55f43272a34093f6166dd05d0', '{resource-provider/rp1,audit/0000000000000000009}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 31, 31, 1, '\x9249356a8106f33b5924b9ee7a1c37a1bbbe265bd514a013388718acd46b5f06', 30, '\x51eae1574f7c8df61b8f867559b04893d37798a3a6ab924e4dbb6767e5b0a560', '{resource-provider/rp2,audit/0000000000000000010}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 32, 32, 1, '\x21ac69f848e2775e8d595bd99aa7ac55b9193ab56c98f2b4bde0a67575af50ba', 31, '\x9249356a8106f33b5924b9ee7a1c37a1bbbe265bd514a013388718acd46b5f06', '{resource-provider/rp2,registrar-decision/0000000000000000011,audit/0000000000000000011}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 33, 33, 1, '\x3a40b739f65ace3f55a6ad435bb449db012924f4306657caa7ca7d6f49b9f57d', 32, '\x21ac69f848e2775e8d595bd99aa7ac55b9193ab56c98f2b4bde0a67575af50ba', '{weight/analytics,weight/batch/night,registrar-decision/0000000000000000012,audit/0000000000000000012,registrar-decision/0000000000000000013,audit/0000000000000000013}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 34, 34, 1, '\xf3d9ea51d3eed7ba2114af04fb3ea18a74433ccd0bf40efdccc9fedb38929de0', 33, '\x3a40b739f65ace3f55a6ad435bb449db012924f4306657caa7ca7d6f49b9f57d', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 35, 35, 1, '\x65f90613c88596f3ae0414fa8fc20e685af2e94069179a21221e850107b58c92', 34, '\xf3d9ea51d3eed7ba2114af04fb3ea18a74433ccd0bf40efdccc9fedb38929de0', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 36, 36, 1, '\x4e86ed01825a3ba1f14477dad726e5cc0700440d648f4dd00d16abaaf51e7326', 35, '\x65f90613c88596f3ae0414fa8fc20e685af2e94069179a21221e850107b58c92', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 37, 37, 1, '\xcdbacd50ed9fafc6df036686d3d867580282612e74a8662f58cbfdd99a5cc9f0', 36, '\x4e86ed01825a3ba1f14477dad726e5cc0700440d648f4dd00d16abaaf51e7326', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 38, 38, 1, '\x0c409684ad70415c5d6e3e57fe38dc510aed3a2ff36d7b66052a4a420ef3413b', 37, '\xcdbacd50ed9fafc6df036686d3d867580282612e74a8662f58cbfdd99a5cc9f0', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 39, 39, 1, '\x8ff3b4318cfb49d2a972d9ab3c30b3dfc50d035f3e09c42bec3ebe2cf9615a95', 38, '\x0c409684ad70415c5d6e3e57fe38dc510aed3a2ff36d7b66052a4a420ef3413b', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 40, 40, 1, '\xc459776d7b3b7626f930d1fb5c9f04b1184a7e4c44fdd2505569ee0e8722223f', 39, '\x8ff3b4318cfb49d2a972d9ab3c30b3dfc50d035f3e09c42bec3ebe2cf9615a95', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 41, 41, 1, '\x5a9f827756e63f72c84563708d19eebacef8d24a0c40334ad3bf377246cb777d', 40, '\xc459776d7b3b7626f930d1fb5c9f04b1184a7e4c44fdd2505569ee0e8722223f', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 42, 42, 1, '\x77301eca5a14ca6913e7b5ca134f8e45db8785d202cb15bfb34e3e7498a665c7', 41, '\x5a9f827756e63f72c84563708d19eebacef8d24a0c40334ad3bf377246cb777d', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 43, 43, 1, '\x088845adce5a9c68527011921dc6027f8139f9c1718ef88116d863b7e95e9ba3', 42, '\x77301eca5a14ca6913e7b5ca134f8e45db8785d202cb15bfb34e3e7498a665c7', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 44, 44, 1, '\xd88c1be473a1bd17277739ca16498c44fa1afee4ab2dbada5a09d918f3f03cde', 43, '\x088845adce5a9c68527011921dc6027f8139f9c1718ef88116d863b7e95e9ba3', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 45, 45, 1, '\xc4ba870fb1211bf1cdf4178fe359593e50b7a7c9f5f8ee49e1b4e8041f0b2292', 44, '\xd88c1be473a1bd17277739ca16498c44fa1afee4ab2dbada5a09d918f3f03cde', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 46, 46, 1, '\x5ef4cff814541cb6f251d7d1f623ae60ef1a95cbe81354b004ea61633612ebe5', 45, '\xc4ba870fb1211bf1cdf4178fe359593e50b7a7c9f5f8ee49e1b4e8041f0b2292', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 47, 47, 1, '\x47bc9151441bd9d9ba44ee1af90b72f4d6c7c16910189c9b52f90593a7ebead1', 46, '\x5ef4cff814541cb6f251d7d1f623ae60ef1a95cbe81354b004ea61633612ebe5', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 48, 48, 1, '\xba36afee0a3c6915d1d28189b5020f3ef17222b2ce30bd995bcd37be7e18537b', 47, '\x47bc9151441bd9d9ba44ee1af90b72f4d6c7c16910189c9b52f90593a7ebead1', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 49, 49, 1, '\xea53be0169f282609c62af31e745f1d380350839a632b9a7bf6044d660766a09', 48, '\xba36afee0a3c6915d1d28189b5020f3ef17222b2ce30bd995bcd37be7e18537b', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 50, 50, 1, '\xb60033e3f02314f6e88308be0c495fc4de660795facd7fe2dd045b531b5a4244', 49, '\xea53be0169f282609c62af31e745f1d380350839a632b9a7bf6044d660766a09', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 51, 51, 1, '\xc9c592b9f38e7423bc04f22207161d1921ec5c72f76967bc92649cc0e2706f4c', 50, '\xb60033e3f02314f6e88308be0c495fc4de660795facd7fe2dd045b531b5a4244', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 52, 52, 1, '\x5b059e9cc9131578a04467adac5e911bb8ed82a876808a6b748773cf47f8889d', 51, '\xc9c592b9f38e7423bc04f22207161d1921ec5c72f76967bc92649cc0e2706f4c', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 53, 53, 1, '\x2d71c1862bb0187826518131785480d7d7cea3ac9ee7be619d490305dc8f5af0', 52, '\x5b059e9cc9131578a04467adac5e911bb8ed82a876808a6b748773cf47f8889d', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 54, 54, 1, '\x5acb7d55729208cddeda952ff1199af3fce6a4eae951fc409a320f180662dc42', 53, '\x2d71c1862bb0187826518131785480d7d7cea3ac9ee7be619d490305dc8f5af0', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 55, 55, 1, '\x072e1856d79631aeff9a6fd9695ae1d8f852ecfc6ea87ba0a6d58207a80b198c', 54, '\x5acb7d55729208cddeda952ff1199af3fce6a4eae951fc409a320f180662dc42', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 56, 56, 1, '\x1d1adcb020398850159f31ddc53c2d715d5906c09b633f16c861a20a170fa531', 55, '\x072e1856d79631aeff9a6fd9695ae1d8f852ecfc6ea87ba0a6d58207a80b198c', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 57, 57, 1, '\xd3cefbf9a59780273653ef2bc6707cd33439a45b5de708dcd6b16610644cb2c9', 56, '\x1d1adcb020398850159f31ddc53c2d715d5906c09b633f16c861a20a170fa531', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 58, 58, 1, '\x9c7e2b30793abdc4af56afcb3005b216a0ed77b1629ddd5120d0584ee9812b39', 57, '\xd3cefbf9a59780273653ef2bc6707cd33439a45b5de708dcd6b16610644cb2c9', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 59, 59, 1, '\x3e2d1a5fe884fcddb695bcd5f6bc3c916312bf8975a0c541617bc3b823b25012', 58, '\x9c7e2b30793abdc4af56afcb3005b216a0ed77b1629ddd5120d0584ee9812b39', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 60, 60, 1, '\xa4149bc0eecc6335e89e347e7de514eed021d1c5f219e2b07d59fc4009fb9ac7', 59, '\x3e2d1a5fe884fcddb695bcd5f6bc3c916312bf8975a0c541617bc3b823b25012', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 61, 61, 1, '\x57822d9e5388172b9d085ac568e0d2109f289dad167e65bf25d32510fd355474', 60, '\xa4149bc0eecc6335e89e347e7de514eed021d1c5f219e2b07d59fc4009fb9ac7', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 62, 62, 1, '\xadf00f2b8e126f72abd60acf078de0bb4a8f16cc5c77688597e140e169eec1f6', 61, '\x57822d9e5388172b9d085ac568e0d2109f289dad167e65bf25d32510fd355474', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 63, 63, 1, '\xb29d42dceb46f12402ecf52e80fe42c63cf0dc1f8f158bd409acdcf4a5650fd3', 62, '\xadf00f2b8e126f72abd60acf078de0bb4a8f16cc5c77688597e140e169eec1f6', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 64, 64, 1, '\x36dc3750e93e7c7c6726294cb3d19a3d4c73ae31738db7a3720042566565f2c7', 63, '\xb29d42dceb46f12402ecf52e80fe42c63cf0dc1f8f158bd409acdcf4a5650fd3', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 65, 65, 1, '\xfae1a00360b43467c2af9692ca6d5419a7ee10c385d497509219c84356b626f8', 64, '\x36dc3750e93e7c7c6726294cb3d19a3d4c73ae31738db7a3720042566565f2c7', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 66, 66, 1, '\xc20b3c12cd4055cde87bc5ad1795d34678eb62447aa595f570c912f3b51e8d27', 65, '\xfae1a00360b43467c2af9692ca6d5419a7ee10c385d497509219c84356b626f8', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 67, 67, 1, '\x03e970422ad97c5969d3bf842456ac3137f6a3b9864f87b0f9808849068e4e7b', 66, '\xc20b3c12cd4055cde87bc5ad1795d34678eb62447aa595f570c912f3b51e8d27', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 68, 68, 1, '\xa92c1d9ad6e9320d3c6b58b46dd244ce5b9441f652ef67c66e24dd310b797f33', 67, '\x03e970422ad97c5969d3bf842456ac3137f6a3b9864f87b0f9808849068e4e7b', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 69, 69, 1, '\x0be346f40cbf3790ee9737fe9ddcd14189f1bf98b50979130872826b83b63e40', 68, '\xa92c1d9ad6e9320d3c6b58b46dd244ce5b9441f652ef67c66e24dd310b797f33', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 70, 70, 1, '\x30b5a9a250aa4adfa2d67112b89daee50430f32a1525ec9bbedb417843058a24', 69, '\x0be346f40cbf3790ee9737fe9ddcd14189f1bf98b50979130872826b83b63e40', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 71, 71, 1, '\x99d5656382d900b0c30362083fcffe2634318f56c5cc9ea3267208b1a81076f7', 70, '\x30b5a9a250aa4adfa2d67112b89daee50430f32a1525ec9bbedb417843058a24', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 72, 72, 1, '\x1671a6723195ae6e02ada9ac7e9070c37f08f10120cbc6a2eb04232ade335a07', 71, '\x99d5656382d900b0c30362083fcffe2634318f56c5cc9ea3267208b1a81076f7', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 73, 73, 1, '\xff0ddc19f49297d535c16e2806019f0f622170a2dd233d51ea9c5b75eea9618e', 72, '\x1671a6723195ae6e02ada9ac7e9070c37f08f10120cbc6a2eb04232ade335a07', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 74, 74, 1, '\x2da3c2e024f8500b1aac1275f2a99c51edfb6680e514ad20da0fb9e30c8c9783', 73, '\xff0ddc19f49297d535c16e2806019f0f622170a2dd233d51ea9c5b75eea9618e', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 75, 75, 1, '\x7872712d80096f96e662a6666959b2c8aace8a13123d28e745d44131f0c0848b', 74, '\x2da3c2e024f8500b1aac1275f2a99c51edfb6680e514ad20da0fb9e30c8c9783', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 76, 76, 1, '\x5393a0e762dceaea919fa3498a383f1c14682efe99aeafd825177b262d0dd4ae', 75, '\x7872712d80096f96e662a6666959b2c8aace8a13123d28e745d44131f0c0848b', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 77, 77, 1, '\x7b35a5b054a3da47851fbe293e830d3699d3f3d78411e6dda36b42231e6521c6', 76, '\x5393a0e762dceaea919fa3498a383f1c14682efe99aeafd825177b262d0dd4ae', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 78, 78, 1, '\x17da07c3695c2ed7bb28257a9f5c17c5d449e2ad2af132eda1911f9e193cbb94', 77, '\x7b35a5b054a3da47851fbe293e830d3699d3f3d78411e6dda36b42231e6521c6', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 79, 79, 1, '\x14f1f905e7826016a83e2ec81b4efbeb9f9d5149ce63de2250fd63ac3191e44a', 78, '\x17da07c3695c2ed7bb28257a9f5c17c5d449e2ad2af132eda1911f9e193cbb94', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 80, 80, 1, '\x6222b90419ac28325e6d90841e2a5515b239f9bc90550d61163760216ec602cb', 79, '\x14f1f905e7826016a83e2ec81b4efbeb9f9d5149ce63de2250fd63ac3191e44a', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 81, 81, 1, '\x35dbfc7f53c6b8a8380bf040625a2616322b246af4bde9942ef5ff36d68568d6', 80, '\x6222b90419ac28325e6d90841e2a5515b239f9bc90550d61163760216ec602cb', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 82, 82, 1, '\x3a40b739f65ace3f55a6ad435bb449db012924f4306657caa7ca7d6f49b9f57d', 81, '\x35dbfc7f53c6b8a8380bf040625a2616322b246af4bde9942ef5ff36d68568d6', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 83, 83, 2, '\x342f4cafbf157232a8c8f8331577088ad7e4f835c9f3bdfe8b84e9b5063d8929', 82, '\x3a40b739f65ace3f55a6ad435bb449db012924f4306657caa7ca7d6f49b9f57d', '{master/leading}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 84, 84, 2, '\xa01b8559dc8d19208ebce0a90697ca158e0784d0c4e2b50b24232f7fd8bc67ef', 83, '\x342f4cafbf157232a8c8f8331577088ad7e4f835c9f3bdfe8b84e9b5063d8929', '{quota/analytics,quota/batch/night,registrar-decision/0000000000000000014,audit/0000000000000000014,registrar-decision/0000000000000000015,audit/0000000000000000015}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 85, 85, 2, '\xb4676080e1d19b78cd856cb8266e238f1a4b89bb3fee2e7c1c8103c35a289fe1', 84, '\xa01b8559dc8d19208ebce0a90697ca158e0784d0c4e2b50b24232f7fd8bc67ef', '{"reservation/a1 analytics",audit/0000000000000000016}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 86, 86, 2, '\x5e3d32ac3661036dc7b8e4dd45443c6d8c7e7415a75827d4a2c1a7d373d6ff48', 85, '\xb4676080e1d19b78cd856cb8266e238f1a4b89bb3fee2e7c1c8103c35a289fe1', '{machine/@10.0.0.7,machine/rack-1,machine/rack-2@fe80::1,registrar-decision/0000000000000000017,audit/0000000000000000017,registrar-decision/0000000000000000018,audit/0000000000000000018}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 87, 87, 2, '\x916b3302a5f53746f02a9ae7a98300db4e0364b940aef60d4c9a9148c85d912a', 86, '\x5e3d32ac3661036dc7b8e4dd45443c6d8c7e7415a75827d4a2c1a7d373d6ff48', '{machine/rack-1,registrar-decision/0000000000000000019,audit/0000000000000000019}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 88, 88, 2, '\xee867d024e515a784a81df58eb5f95769f761bbb2f356a366834767369f9ae85', 87, '\x916b3302a5f53746f02a9ae7a98300db4e0364b940aef60d4c9a9148c85d912a', '{job/nightly,blob/data,agent/later,invention/unknown-kind}');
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
INSERT INTO public.registrar_record (name, kind, id, value) VALUES ('registry', 'registrar-decision', '0000000000000000017', '\x7b2273657175656e6365223a31372c226174223a22323032362d31322d30315430383a33303a30302e3132333435365a222c227072696e636970616c223a225a6fc3ab204f274e65696c6c203c7a6f65406578616d706c652e6f72673e222c22616374696f6e223a226d61696e74656e616e6365207363686564756c6564222c227375626a6563744b696e64223a226d616368696e65222c227375626a65637473223a5b224031302e302e302e37222c227261636b2d31225d2c2264657461696c223a2266726f6d20323032362d31322d30315430393a33303a30302e3132333435365a20666f7220505432482c20696e20746865207363686564756c6520277261636b7327222c227468696e6e61626c65223a747275657d');
INSERT INTO public.registrar_record (name, kind, id, value) VALUES ('registry', 'audit', '0000000000000000017', '\x7b2273657175656e6365223a31372c226174223a22323032362d31322d30315430383a33303a30302e3132333435365a222c227072696e636970616c223a225a6fc3ab204f274e65696c6c203c7a6f65406578616d706c652e6f72673e222c22616374696f6e223a226d61696e74656e616e6365207363686564756c6564222c227375626a6563744b696e64223a226d616368696e65222c227375626a65637473223a5b224031302e302e302e37222c227261636b2d31225d2c2264657461696c223a2266726f6d20323032362d31322d30315430393a33303a30302e3132333435365a20666f7220505432482c20696e20746865207363686564756c6520277261636b7327227d');
INSERT INTO public.registrar_record (name, kind, id, value) VALUES ('registry', 'registrar-decision', '0000000000000000018', '\x7b2273657175656e6365223a31382c226174223a22323032362d31322d30315430383a33303a30302e3132333435365a222c227072696e636970616c223a225a6fc3ab204f274e65696c6c203c7a6f65406578616d706c652e6f72673e222c22616374696f6e223a226d61696e74656e616e6365207363686564756c6564222c227375626a6563744b696e64223a226d616368696e65222c227375626a65637473223a5b227261636b2d3240666538303a3a31225d2c2264657461696c223a2266726f6d20323032362d31322d30315430383a33303a30302e3132333435365a2c20696e20746865207363686564756c6520277261636b7327222c227468696e6e61626c65223a747275657d');
INSERT INTO public.registrar_record (name, kind, id, value) VALUES ('registry', 'audit', '0000000000000000018', '\x7b2273657175656e6365223a31382c226174223a22323032362d31322d30315430383a33303a30302e3132333435365a222c227072696e636970616c223a225a6fc3ab204f274e65696c6c203c7a6f65406578616d706c652e6f72673e222c22616374696f6e223a226d61696e74656e616e6365207363686564756c6564222c227375626a6563744b696e64223a226d616368696e65222c227375626a65637473223a5b227261636b2d3240666538303a3a31225d2c2264657461696c223a2266726f6d20323032362d31322d30315430383a33303a30302e3132333435365a2c20696e20746865207363686564756c6520277261636b7327227d');
INSERT INTO public.registrar_record (name, kind, id, value) VALUES ('registry', 'registrar-decision', '0000000000000000019', '\x7b2273657175656e6365223a31392c226174223a22323032362d31322d30315430383a33303a30302e3132333435365a222c227072696e636970616c223a225a6fc3ab204f274e65696c6c203c7a6f65406578616d706c652e6f72673e222c22616374696f6e223a226d616368696e6520646f776e222c227375626a6563744b696e64223a226d616368696e65222c227375626a65637473223a5b227261636b2d31225d2c2264657461696c223a22222c227468696e6e61626c65223a747275657d');
INSERT INTO public.registrar_record (name, kind, id, value) VALUES ('registry', 'audit', '0000000000000000019', '\x7b2273657175656e6365223a31392c226174223a22323032362d31322d30315430383a33303a30302e3132333435365a222c227072696e636970616c223a225a6fc3ab204f274e65696c6c203c7a6f65406578616d706c652e6f72673e222c22616374696f6e223a226d616368696e6520646f776e222c227375626a6563744b696e64223a226d616368696e65222c227375626a65637473223a5b227261636b2d31225d2c2264657461696c223a22227d');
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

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
INSERT INTO public.registrar_epoch (name, epoch, version, owner, acquired_at, timeline) VALUES ('registry', 1, 0, 'master-1', '2027-01-02 07:39:16.009189+00', 1);
INSERT INTO public.registrar_epoch (name, epoch, version, owner, acquired_at, timeline) VALUES ('registry', 2, 82, 'master-2', '2027-01-02 07:39:17.095273+00', 1);
INSERT INTO public.registrar_head (name, epoch, version, fence, header, owner, system_id, timeline) VALUES ('registry', 2, 88, 0, '\x7b227265676973747279223a2239346364363635352d353130332d346566342d613265372d613966663838633739643038222c22666f726d6174223a312c226c6576656c223a312c227374617465223a22414354495645222c226e6f7465223a22222c227265636f726473223a36362c22646967657374223a226132363637303539366338663236613330656639363730333035393264343366222c226c6f6361746f72223a223738393130363066393134623734353762343664393439363936306434316531222c2274616b656f76657273223a22323a38323a6231673120313a303a7a6e70227d', 'master-2', 7726111661866223494, 1);
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 1, 1, 1, '\x79fb5a9e5bb86d8293082c133559522aca6f34054d0a0cb8f36a9143f1705ee2', 0, '\xe3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855', '{master/leading}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 2, 2, 1, '\xa2d554891a96d1f584b970a275fe3f4010b471824b95bd558ac0aeac4af22be1', 1, '\x79fb5a9e5bb86d8293082c133559522aca6f34054d0a0cb8f36a9143f1705ee2', '{agent/a1}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 3, 3, 1, '\x37dfc305afda56013e4c5f9bf68822e7ec5cfb1773142135dbd9593b6377c443', 2, '\xa2d554891a96d1f584b970a275fe3f4010b471824b95bd558ac0aeac4af22be1', '{"agent/with space"}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 4, 4, 1, '\x4096dec3a59ceadc4b695a83f0c151aaf447231e21b45e7c104f50a3c494e05e', 3, '\x37dfc305afda56013e4c5f9bf68822e7ec5cfb1773142135dbd9593b6377c443', '{agent/slash/es//}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 5, 5, 1, '\x610b0ed60672a92f593220d06c4597555ffc2b04d526d4d877e50f7ce3483299', 4, '\x4096dec3a59ceadc4b695a83f0c151aaf447231e21b45e7c104f50a3c494e05e', '{agent/..}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 6, 6, 1, '\x71c6504a82907df26be3d123e72e6e296c5d24e2ec282b5bb0744d4824c8179c', 5, '\x610b0ed60672a92f593220d06c4597555ffc2b04d526d4d877e50f7ce3483299', '{agent/%2F}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 7, 7, 1, '\xccee8e2d7b27e406b5175e915220621302ae372c152b4fd58a01b9ac94e70cb1', 6, '\x71c6504a82907df26be3d123e72e6e296c5d24e2ec282b5bb0744d4824c8179c', '{"agent/ä ö ü ß"}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 8, 8, 1, '\xed5a1316c6434209689d9f9e6e63e0263f1d40e373a9df69a078caad65d150eb', 7, '\xccee8e2d7b27e406b5175e915220621302ae372c152b4fd58a01b9ac94e70cb1', '{agent/日本語}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 9, 9, 1, '\x86d7fe0ceca9cba8392b5565c909fd9bcac9c21a0cbf7c0979d14da9d305c1ec', 8, '\xed5a1316c6434209689d9f9e6e63e0263f1d40e373a9df69a078caad65d150eb', '{agent/١٢٣}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 10, 10, 1, '\x7243d5273fd750ed61ba6b18c955a46ba05d952679054c321a5261248b48f04a', 9, '\x86d7fe0ceca9cba8392b5565c909fd9bcac9c21a0cbf7c0979d14da9d305c1ec', '{agent/🚀}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 11, 11, 1, '\x4032ee17d497585a25ad044063fbba4e3ed5364ddf31a9cd221916ab7e0da67c', 10, '\x7243d5273fd750ed61ba6b18c955a46ba05d952679054c321a5261248b48f04a', '{"agent/tab	and
line"}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 12, 12, 1, '\x40ecf722c2c46c11e44160dda5d478349db42b79a47d7d13cf319fdda09a3e24', 11, '\x4032ee17d497585a25ad044063fbba4e3ed5364ddf31a9cd221916ab7e0da67c', '{"agent/''; drop table x; --"}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 13, 13, 1, '\x7fb6c8f7ccaed4a68e7e83ef325283e82ede9b8e9d83fa5b5dbae61c5c52b69b', 12, '\x40ecf722c2c46c11e44160dda5d478349db42b79a47d7d13cf319fdda09a3e24', '{agent/Aa}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 14, 14, 1, '\x0df7669c38df6f424cbe905ebb47379866c8dabd217a0ad50010473a2fed1473', 13, '\x7fb6c8f7ccaed4a68e7e83ef325283e82ede9b8e9d83fa5b5dbae61c5c52b69b', '{agent/aA}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 15, 15, 1, '\x957803b235911c38bc0ced5f62ad5b67b3194deb84aafeaa3709a4134172ac68', 14, '\x0df7669c38df6f424cbe905ebb47379866c8dabd217a0ad50010473a2fed1473', '{agent/xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 16, 16, 1, '\x2d327ff798e6001fb5a4fe5d3303619b53f819ba77f8c03ba88d7b6162a1c9e6', 15, '\x957803b235911c38bc0ced5f62ad5b67b3194deb84aafeaa3709a4134172ac68', '{agent/unreachable}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 17, 17, 1, '\x812179483a6f93e48d4c44acaddf61df4e4e7ae176fc65931183c5036b5d36d1', 16, '\x2d327ff798e6001fb5a4fe5d3303619b53f819ba77f8c03ba88d7b6162a1c9e6', '{agent/gone}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 18, 18, 1, '\x6a1484ae071dd7c43847c710ea74af4558f5cc2efc27771b62876548c54f12cf', 17, '\x812179483a6f93e48d4c44acaddf61df4e4e7ae176fc65931183c5036b5d36d1', '{agent/inactive}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 19, 19, 1, '\xb5e103bd22525f4f31d2bb7c92e2c718b50a691d7fe6bb61497e878dec332b3c', 18, '\x6a1484ae071dd7c43847c710ea74af4558f5cc2efc27771b62876548c54f12cf', '{agent/draining}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 20, 20, 1, '\x32c0bd6016358f24a3cba303402a8113bff93be8acdaf6a988d36f8e4b5522e4', 19, '\xb5e103bd22525f4f31d2bb7c92e2c718b50a691d7fe6bb61497e878dec332b3c', '{agent/drained}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 21, 21, 1, '\xe3dffa60a3ffd9ac05b86ee2dfe244b76e123617f97bdc122d731ebcfc13ee75', 20, '\x32c0bd6016358f24a3cba303402a8113bff93be8acdaf6a988d36f8e4b5522e4', '{agent/back}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 22, 22, 1, '\xc785b83c249704f766a68bdcabc1256fdfccff4f8a52a7be0ce12078756cef9f', 21, '\xe3dffa60a3ffd9ac05b86ee2dfe244b76e123617f97bdc122d731ebcfc13ee75', '{agent/unreachable,audit/0000000000000000001}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 23, 23, 1, '\x32b62418874e4c80852d2a23f9498e349e04c878ce15cd5efc2d48f09da5d194', 22, '\xc785b83c249704f766a68bdcabc1256fdfccff4f8a52a7be0ce12078756cef9f', '{agent/gone,registrar-decision/0000000000000000002,audit/0000000000000000002}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 24, 24, 1, '\x33069d541c958467b0e627c5256ce5d2cd1da771d8ca93e6f1f6f4731a1bad41', 23, '\x32b62418874e4c80852d2a23f9498e349e04c878ce15cd5efc2d48f09da5d194', '{agent/inactive,registrar-decision/0000000000000000003,audit/0000000000000000003}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 25, 25, 1, '\x40b1d3c988b7004ab63e6511110b9ee03901059e44fb5246a36d0aadeb208c67', 24, '\x33069d541c958467b0e627c5256ce5d2cd1da771d8ca93e6f1f6f4731a1bad41', '{agent/draining,registrar-decision/0000000000000000004,audit/0000000000000000004}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 26, 26, 1, '\x14c44682f5af5785575f68b508f5d809af6f7de7bca642f347bc72fe078b44cf', 25, '\x40b1d3c988b7004ab63e6511110b9ee03901059e44fb5246a36d0aadeb208c67', '{agent/drained,registrar-decision/0000000000000000005,audit/0000000000000000005}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 27, 27, 1, '\xce3dd2fa21b6cd8c48822e1254fc3fa63285c3c9eb313ef99b2b1ac085cefc6d', 26, '\x14c44682f5af5785575f68b508f5d809af6f7de7bca642f347bc72fe078b44cf', '{agent/drained,audit/0000000000000000006}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 28, 28, 1, '\xa7a1bacf4d3ee004c1e0af697f5e3301578cf2bcf7a9e44f5aae7d9949333fa4', 27, '\xce3dd2fa21b6cd8c48822e1254fc3fa63285c3c9eb313ef99b2b1ac085cefc6d', '{framework/f1,audit/0000000000000000007}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 29, 29, 1, '\xfa71067fb755d5a152e5313a33cddbe4e86e98e428fea9cc53710244df7c8177', 28, '\xa7a1bacf4d3ee004c1e0af697f5e3301578cf2bcf7a9e44f5aae7d9949333fa4', '{framework/f2,audit/0000000000000000008}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 30, 30, 1, '\x42e1bd604bb0726298ae105e861a1d75d8416956c92173f911d105162d2a9561', 29, '\xfa71067fb755d5a152e5313a33cddbe4e86e98e428fea9cc53710244df7c8177', '{resource-provider/rp1,audit/0000000000000000009}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 31, 31, 1, '\xae573419091d617a248772fae5faf617a2adf9384ad5ae37e800c27c8d3d1613', 30, '\x42e1bd604bb0726298ae105e861a1d75d8416956c92173f911d105162d2a9561', '{resource-provider/rp2,audit/0000000000000000010}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 32, 32, 1, '\x02bf808563cd088a6291aadbfc2c10619762557583566345bbc4959c30b484fc', 31, '\xae573419091d617a248772fae5faf617a2adf9384ad5ae37e800c27c8d3d1613', '{resource-provider/rp2,registrar-decision/0000000000000000011,audit/0000000000000000011}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 33, 33, 1, '\x6abace089250fd06720183844a9f57f81b9b757ec6a014616e2eb00a0b01d685', 32, '\x02bf808563cd088a6291aadbfc2c10619762557583566345bbc4959c30b484fc', '{weight/analytics,weight/batch/night,registrar-decision/0000000000000000012,audit/0000000000000000012,registrar-decision/0000000000000000013,audit/0000000000000000013}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 34, 34, 1, '\x340d0c2831cf7048214460a35dca43c4f34587e90dda84bfba4fa3e1e9b02fd4', 33, '\x6abace089250fd06720183844a9f57f81b9b757ec6a014616e2eb00a0b01d685', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 35, 35, 1, '\xdd14da8d6752edba0d9c768d4a18e7e96a0a2c5d3821c2ee6772f04d8201605a', 34, '\x340d0c2831cf7048214460a35dca43c4f34587e90dda84bfba4fa3e1e9b02fd4', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 36, 36, 1, '\xb80b896f1dffd8c022459895341d2158243cbffbc34c5dec23180cfa25ce4a37', 35, '\xdd14da8d6752edba0d9c768d4a18e7e96a0a2c5d3821c2ee6772f04d8201605a', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 37, 37, 1, '\x6410edb62731184c062d5c5ac0f07fd18420adaf1b7b535ed3bcdfe9c2d1b677', 36, '\xb80b896f1dffd8c022459895341d2158243cbffbc34c5dec23180cfa25ce4a37', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 38, 38, 1, '\x5f068f40375b1c6807a55f65c6836799df26e70203c483ff547ec1a149b0174d', 37, '\x6410edb62731184c062d5c5ac0f07fd18420adaf1b7b535ed3bcdfe9c2d1b677', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 39, 39, 1, '\x71a07a83b19b176d5e1bc020cc936ce120194cce9dd8ac8c679a0e1703c8f793', 38, '\x5f068f40375b1c6807a55f65c6836799df26e70203c483ff547ec1a149b0174d', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 40, 40, 1, '\x6f4b6d98a01cc7ffab9669723a24405ca68946775d510696ffd732ed920dde0b', 39, '\x71a07a83b19b176d5e1bc020cc936ce120194cce9dd8ac8c679a0e1703c8f793', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 41, 41, 1, '\x261d3fe6125a1a954ed20fbbd8fee4993536241f7ba333d12f1cb9191d241266', 40, '\x6f4b6d98a01cc7ffab9669723a24405ca68946775d510696ffd732ed920dde0b', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 42, 42, 1, '\xac24882fedfdddb7008de3718500f5e2ddce2ede7a51f1044fafc2bce5adf87c', 41, '\x261d3fe6125a1a954ed20fbbd8fee4993536241f7ba333d12f1cb9191d241266', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 43, 43, 1, '\x98f72791512e62cce47b433450d97fac01b6aadb7c318ca14e8636b8ae40d2fb', 42, '\xac24882fedfdddb7008de3718500f5e2ddce2ede7a51f1044fafc2bce5adf87c', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 44, 44, 1, '\x318a633823d579af4e626ee295be7a79f85f789d49b2f97b2e017b2ddf70b224', 43, '\x98f72791512e62cce47b433450d97fac01b6aadb7c318ca14e8636b8ae40d2fb', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 45, 45, 1, '\xe27b951ba501f9543c6238efe3792f0c98d41dd7e032a76de8d07cce2d77fba2', 44, '\x318a633823d579af4e626ee295be7a79f85f789d49b2f97b2e017b2ddf70b224', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 46, 46, 1, '\x851fe65d2ae9cbdf807a7dbd58c96105ab46d4a2871dfa5262f0fb0cdb0a1138', 45, '\xe27b951ba501f9543c6238efe3792f0c98d41dd7e032a76de8d07cce2d77fba2', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 47, 47, 1, '\x042c8def97091f679cb624f85a98189ea4aee6a2cc33fcc5306a400cb314aa35', 46, '\x851fe65d2ae9cbdf807a7dbd58c96105ab46d4a2871dfa5262f0fb0cdb0a1138', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 48, 48, 1, '\xfe40e870a483901905e2c836dc90435ff336e5c9ff02b5833ca33f73583f0258', 47, '\x042c8def97091f679cb624f85a98189ea4aee6a2cc33fcc5306a400cb314aa35', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 49, 49, 1, '\xb6a2d6cae11f428414da4818224ab5e86f14b3e4387b2072b1131091629f4687', 48, '\xfe40e870a483901905e2c836dc90435ff336e5c9ff02b5833ca33f73583f0258', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 50, 50, 1, '\x84685c7162cc36b6de1bff51b1542c0a7990e3f787c9475e53fe5d70b297da1c', 49, '\xb6a2d6cae11f428414da4818224ab5e86f14b3e4387b2072b1131091629f4687', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 51, 51, 1, '\x68cdfbc02cb8e1d80f6264c19cda161e9f5ba383d086b07409762b48631c424f', 50, '\x84685c7162cc36b6de1bff51b1542c0a7990e3f787c9475e53fe5d70b297da1c', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 52, 52, 1, '\xd08f36a33793b48b9a41454b5390217e5d1999687c417b96c40f47bc86148c8a', 51, '\x68cdfbc02cb8e1d80f6264c19cda161e9f5ba383d086b07409762b48631c424f', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 53, 53, 1, '\x45601e234f42c5e857cc6e7a082a01943e8c925403e0255f78e7f31c8c5e5be4', 52, '\xd08f36a33793b48b9a41454b5390217e5d1999687c417b96c40f47bc86148c8a', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 54, 54, 1, '\x338d305862328f5b49a86d919af72a71c30667cfccd0dfa26832f6d5863bcd05', 53, '\x45601e234f42c5e857cc6e7a082a01943e8c925403e0255f78e7f31c8c5e5be4', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 55, 55, 1, '\x7791fcfe7d0a7469e85d8e48b50c3fd8367608f742d8d4dc7646ad3d6a26d296', 54, '\x338d305862328f5b49a86d919af72a71c30667cfccd0dfa26832f6d5863bcd05', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 56, 56, 1, '\x2d972098fa46ea2b3bc354dfd66029cb0bd16b9239e432e7a55c7d837501272a', 55, '\x7791fcfe7d0a7469e85d8e48b50c3fd8367608f742d8d4dc7646ad3d6a26d296', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 57, 57, 1, '\x611d3cdb4d68939ec87974773142289ebcbad9b3bf612f04ead1c614f78edc74', 56, '\x2d972098fa46ea2b3bc354dfd66029cb0bd16b9239e432e7a55c7d837501272a', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 58, 58, 1, '\xeec295b41af321a69262a2ca1176307f0af7aa1f074e09acdaac50e3f0187b51', 57, '\x611d3cdb4d68939ec87974773142289ebcbad9b3bf612f04ead1c614f78edc74', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 59, 59, 1, '\x19adc814b65de5cc3a519ae463c5fa1a3a0574b1ad5167852302cb0018c8cb9a', 58, '\xeec295b41af321a69262a2ca1176307f0af7aa1f074e09acdaac50e3f0187b51', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 60, 60, 1, '\xb5676b023836ff31870112d2cce52f0ffd18679bbda4c23ed86f8635fdd72889', 59, '\x19adc814b65de5cc3a519ae463c5fa1a3a0574b1ad5167852302cb0018c8cb9a', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 61, 61, 1, '\x5b31c8c0152ce55ac12a67f96e63b0fe481ad8ba56c8d0d003125962a8297911', 60, '\xb5676b023836ff31870112d2cce52f0ffd18679bbda4c23ed86f8635fdd72889', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 62, 62, 1, '\x740d3854aac1aed4f7daa83cafc7ce2ce0bad0dbcd7d7381a37a8ab94a2e7574', 61, '\x5b31c8c0152ce55ac12a67f96e63b0fe481ad8ba56c8d0d003125962a8297911', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 63, 63, 1, '\x0336bbdef81dbfb77b88bd733400211690379d7eb97634f67d3cb50c48f1f41f', 62, '\x740d3854aac1aed4f7daa83cafc7ce2ce0bad0dbcd7d7381a37a8ab94a2e7574', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 64, 64, 1, '\x17dde0f308120df7f844a76ba71a55b846dfc9755f1bd0a4c685184b56c1fcab', 63, '\x0336bbdef81dbfb77b88bd733400211690379d7eb97634f67d3cb50c48f1f41f', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 65, 65, 1, '\x6a283095025b6533850959a6f695623101cc2818c2443a6a7495cf0713f9c82c', 64, '\x17dde0f308120df7f844a76ba71a55b846dfc9755f1bd0a4c685184b56c1fcab', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 66, 66, 1, '\x4bc0546d7d62686b799fef04a3aa0c9e0b7a96e105e40eaf3a7adc34807969b5', 65, '\x6a283095025b6533850959a6f695623101cc2818c2443a6a7495cf0713f9c82c', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 67, 67, 1, '\x3dbf5313b985f1ab104ba575dc9d28510c457f3f328fbc53718ebd309f4db2af', 66, '\x4bc0546d7d62686b799fef04a3aa0c9e0b7a96e105e40eaf3a7adc34807969b5', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 68, 68, 1, '\x446d955583cf53936146d07320f0107bf08815ea31265deb0a69a72622439993', 67, '\x3dbf5313b985f1ab104ba575dc9d28510c457f3f328fbc53718ebd309f4db2af', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 69, 69, 1, '\x1cae0d13769723564e14b84a0723b9cccd8a2c2195f8d45a0d3cf4a27e697e49', 68, '\x446d955583cf53936146d07320f0107bf08815ea31265deb0a69a72622439993', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 70, 70, 1, '\x5d9953475600e31c28bc182971902b18cda996da66aeee5cbea0798cd064d2da', 69, '\x1cae0d13769723564e14b84a0723b9cccd8a2c2195f8d45a0d3cf4a27e697e49', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 71, 71, 1, '\xa312b1c709c69e0ba7d14d1fc1ccec99b80d0e779869895d2bff7377ae1cb28a', 70, '\x5d9953475600e31c28bc182971902b18cda996da66aeee5cbea0798cd064d2da', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 72, 72, 1, '\xe492cf857c8f97325e5a371743f5190bc71235e08090e61fef1710cf7389352c', 71, '\xa312b1c709c69e0ba7d14d1fc1ccec99b80d0e779869895d2bff7377ae1cb28a', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 73, 73, 1, '\x51f2433dc0c53163b721b1c1d3531cd077229a0ac84698e749a24ab91b229ff2', 72, '\xe492cf857c8f97325e5a371743f5190bc71235e08090e61fef1710cf7389352c', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 74, 74, 1, '\xd8c640e2289c36ba5c7964761d08144c9785e3b6b706c4e4f93d43c9d9ea50d5', 73, '\x51f2433dc0c53163b721b1c1d3531cd077229a0ac84698e749a24ab91b229ff2', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 75, 75, 1, '\x6aa4e88d07039148d3c67b5ad79ce4927fb30f0d3cd766919b38860f96666a17', 74, '\xd8c640e2289c36ba5c7964761d08144c9785e3b6b706c4e4f93d43c9d9ea50d5', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 76, 76, 1, '\x4976b2a04d6ba6ff307321abcb0b1d11dafaa7319b8e20d960d75e3102df26d9', 75, '\x6aa4e88d07039148d3c67b5ad79ce4927fb30f0d3cd766919b38860f96666a17', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 77, 77, 1, '\x6ec739f3cd7ad8d29479fd0047bcccf4d67ef6b14ba6f3236af2fac379e8c123', 76, '\x4976b2a04d6ba6ff307321abcb0b1d11dafaa7319b8e20d960d75e3102df26d9', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 78, 78, 1, '\xca547b808bf484032c26df04bed3e66298e3141a4132f365e3c0159c3548d1a7', 77, '\x6ec739f3cd7ad8d29479fd0047bcccf4d67ef6b14ba6f3236af2fac379e8c123', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 79, 79, 1, '\x6e99ea5529b47fbfc0ecd9a37a4728a70c5f6f0e587ca9795d345f578388bb61', 78, '\xca547b808bf484032c26df04bed3e66298e3141a4132f365e3c0159c3548d1a7', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 80, 80, 1, '\x0f6ab0b329b4a2538c672b593120be20900875cc4c882ee1594aacd9e855a907', 79, '\x6e99ea5529b47fbfc0ecd9a37a4728a70c5f6f0e587ca9795d345f578388bb61', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 81, 81, 1, '\xd3a6e67c0c1ddf87a92d03ce55235a5568faed6d55d8629e1a984858fec331f0', 80, '\x0f6ab0b329b4a2538c672b593120be20900875cc4c882ee1594aacd9e855a907', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 82, 82, 1, '\x6abace089250fd06720183844a9f57f81b9b757ec6a014616e2eb00a0b01d685', 81, '\xd3a6e67c0c1ddf87a92d03ce55235a5568faed6d55d8629e1a984858fec331f0', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 83, 83, 2, '\x5d47a5fff9ddd9bc86723132caca4f8623bc8315e16f3aa3395d7388d60c18dd', 82, '\x6abace089250fd06720183844a9f57f81b9b757ec6a014616e2eb00a0b01d685', '{master/leading}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 84, 84, 2, '\x994904db3c4b4785536f6ad193c18376d34ad639ac8cbff1ea960fa4f80a7596', 83, '\x5d47a5fff9ddd9bc86723132caca4f8623bc8315e16f3aa3395d7388d60c18dd', '{quota/analytics,quota/batch/night,registrar-decision/0000000000000000014,audit/0000000000000000014,registrar-decision/0000000000000000015,audit/0000000000000000015}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 85, 85, 2, '\xeaafed967d157806047d55ad51d1423f79cb3204f8a96c27a5a98bba248bcdbb', 84, '\x994904db3c4b4785536f6ad193c18376d34ad639ac8cbff1ea960fa4f80a7596', '{"reservation/a1 analytics",audit/0000000000000000016}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 86, 86, 2, '\xcd02262e0610dbec5ff22a6caf50016a82ea7b7493c462bf9218bdf909b1b03c', 85, '\xeaafed967d157806047d55ad51d1423f79cb3204f8a96c27a5a98bba248bcdbb', '{machine/@10.0.0.7,machine/rack-1,machine/rack-2@fe80::1,registrar-decision/0000000000000000017,audit/0000000000000000017}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 87, 87, 2, '\xf50922861ffee347896fe4084f6f9311cdcfa09a764220d1ea7866a2ef4bd062', 86, '\xcd02262e0610dbec5ff22a6caf50016a82ea7b7493c462bf9218bdf909b1b03c', '{machine/rack-1,registrar-decision/0000000000000000018,audit/0000000000000000018}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 88, 88, 2, '\x2bf93f37d5c857ae22eb400251cc713495609f30449e4e94f28dc8f4a50cc180', 87, '\xf50922861ffee347896fe4084f6f9311cdcfa09a764220d1ea7866a2ef4bd062', '{job/nightly,blob/data,agent/later,invention/unknown-kind}');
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

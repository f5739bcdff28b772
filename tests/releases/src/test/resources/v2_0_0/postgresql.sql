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
INSERT INTO public.registrar_epoch (name, epoch, version, owner, acquired_at, timeline) VALUES ('registry', 1, 0, 'master-1', '2027-01-08 15:07:53.400021+00', 1);
INSERT INTO public.registrar_epoch (name, epoch, version, owner, acquired_at, timeline) VALUES ('registry', 2, 82, 'master-2', '2027-01-08 15:07:55.079723+00', 1);
INSERT INTO public.registrar_head (name, epoch, version, fence, header, owner, system_id, timeline) VALUES ('registry', 2, 88, 0, '\x7b227265676973747279223a2262373337306137312d353635612d346562642d623237302d326363343135393932363531222c22666f726d6174223a312c226c6576656c223a312c227374617465223a22414354495645222c226e6f7465223a22222c227265636f726473223a36382c22646967657374223a223032333865333864386430663833613632626134393131633765643339333562222c226c6f6361746f72223a226163316566613130313366306236636439396364343037666534626131353139222c2274616b656f76657273223a22323a38323a3171306720313a303a6566726c227d', 'master-2', 7728453771999438248, 1);
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 1, 1, 1, '\x41da66ca5e7bb4a097367dbd3c13a4b52ac955564d84436c4e5803e46c02eb79', 0, '\xe3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855', '{master/leading}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 2, 2, 1, '\xe5e3434b08444e5064b39e1b8e6512693b3bc24e3b94a134bbd4c428d7f09aa4', 1, '\x41da66ca5e7bb4a097367dbd3c13a4b52ac955564d84436c4e5803e46c02eb79', '{agent/a1}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 3, 3, 1, '\x2e6ef0426faf61d07ac22ba1d5250f0ca592993036091ab91566dcf0a8b6ae3e', 2, '\xe5e3434b08444e5064b39e1b8e6512693b3bc24e3b94a134bbd4c428d7f09aa4', '{"agent/with space"}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 4, 4, 1, '\x8b2dc9048ba73d6432edde1c9db600b49b5abc1b1dd917788b06f20a80a05015', 3, '\x2e6ef0426faf61d07ac22ba1d5250f0ca592993036091ab91566dcf0a8b6ae3e', '{agent/slash/es//}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 5, 5, 1, '\x809c567cc3dd5d4a0b7dcc204631fa69120d5f290e6c965a3b1d5fdede7b4368', 4, '\x8b2dc9048ba73d6432edde1c9db600b49b5abc1b1dd917788b06f20a80a05015', '{agent/..}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 6, 6, 1, '\x8d3e73efd799dea94d51bac64698b8c557a23f624c6efff83679a40ba518b107', 5, '\x809c567cc3dd5d4a0b7dcc204631fa69120d5f290e6c965a3b1d5fdede7b4368', '{agent/%2F}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 7, 7, 1, '\x3fc00a03ae832f0f7a3caff64553768fd8951c88076eea2627bcd65bf772c9dc', 6, '\x8d3e73efd799dea94d51bac64698b8c557a23f624c6efff83679a40ba518b107', '{"agent/ä ö ü ß"}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 8, 8, 1, '\xa1fb0390110802c71ea157997872e423ca57d5dad204cf4fb766b38d5ce34dff', 7, '\x3fc00a03ae832f0f7a3caff64553768fd8951c88076eea2627bcd65bf772c9dc', '{agent/日本語}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 9, 9, 1, '\x099156695b7fc3ced180d61e68b50824277677c65bb17ca904bc994524743a53', 8, '\xa1fb0390110802c71ea157997872e423ca57d5dad204cf4fb766b38d5ce34dff', '{agent/١٢٣}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 10, 10, 1, '\xfa361d3143f61a7bec05aedd692e5c7d73df06b5994be7da2af72205784ebdc0', 9, '\x099156695b7fc3ced180d61e68b50824277677c65bb17ca904bc994524743a53', '{agent/🚀}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 11, 11, 1, '\xffaf71b233942055c98cf7c950bd47ace0c156aa7c33b55b103942d901966229', 10, '\xfa361d3143f61a7bec05aedd692e5c7d73df06b5994be7da2af72205784ebdc0', '{"agent/tab	and
line"}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 12, 12, 1, '\xd7e4c080b47498dd3bc1706d12bdd8cdf7f4a670a37e88516fb316fa259e62f6', 11, '\xffaf71b233942055c98cf7c950bd47ace0c156aa7c33b55b103942d901966229', '{"agent/''; drop table x; --"}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 13, 13, 1, '\x8f08924738a8439dfeecab0b17d07297544e43e5ebdc5b9414b7a235abf4a764', 12, '\xd7e4c080b47498dd3bc1706d12bdd8cdf7f4a670a37e88516fb316fa259e62f6', '{agent/Aa}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 14, 14, 1, '\xe9fbaaf8786b3824e33884b1d582a5dfbf6bdef069b6776a1eb7b01eda499475', 13, '\x8f08924738a8439dfeecab0b17d07297544e43e5ebdc5b9414b7a235abf4a764', '{agent/aA}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 15, 15, 1, '\x98191742e8b6e9e194bb44450318bca592e59ca6f570496a758a4572fa3993cc', 14, '\xe9fbaaf8786b3824e33884b1d582a5dfbf6bdef069b6776a1eb7b01eda499475', '{agent/xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 16, 16, 1, '\x3990d8368b4e98bf99df7e0fa4d42e389492ca5d258be94dc48b62d5d074f05f', 15, '\x98191742e8b6e9e194bb44450318bca592e59ca6f570496a758a4572fa3993cc', '{agent/unreachable}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 17, 17, 1, '\x7cf447dec71b797e01ceb2a03b7a5d1d64dbb6589e6af6a2ad74e9a6b769b51b', 16, '\x3990d8368b4e98bf99df7e0fa4d42e389492ca5d258be94dc48b62d5d074f05f', '{agent/gone}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 18, 18, 1, '\x85b0a65a48acd52b3574ee8691bbe4ad38ea86d26641512da036a9e2c25c82fa', 17, '\x7cf447dec71b797e01ceb2a03b7a5d1d64dbb6589e6af6a2ad74e9a6b769b51b', '{agent/inactive}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 19, 19, 1, '\xa805fc57a8edacb38d65c808ea34cc244deee0dfc12e204a9b22d4d13469af66', 18, '\x85b0a65a48acd52b3574ee8691bbe4ad38ea86d26641512da036a9e2c25c82fa', '{agent/draining}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 20, 20, 1, '\xdf0bae118aed7b3be7a65a94566c45405b8851e68a4bf80203a02b1a15b8f175', 19, '\xa805fc57a8edacb38d65c808ea34cc244deee0dfc12e204a9b22d4d13469af66', '{agent/drained}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 21, 21, 1, '\x3a0e3975005fa099ba1b3557b536b5e7a5b40ac54f132fc36eb702b09d559f09', 20, '\xdf0bae118aed7b3be7a65a94566c45405b8851e68a4bf80203a02b1a15b8f175', '{agent/back}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 22, 22, 1, '\x17ad5825778818142f32131435ee5135765f3a7ec35abc7760e4380df34e8471', 21, '\x3a0e3975005fa099ba1b3557b536b5e7a5b40ac54f132fc36eb702b09d559f09', '{agent/unreachable,audit/0000000000000000001}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 23, 23, 1, '\xd7ff439e70dae339bed7caf110caaf7d227737e9740a2867f50955f2658c38a5', 22, '\x17ad5825778818142f32131435ee5135765f3a7ec35abc7760e4380df34e8471', '{agent/gone,registrar-decision/0000000000000000002,audit/0000000000000000002}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 24, 24, 1, '\x0a05f75671c2c63fa04d1397b815a1316595f223db83c03df6c595d2ecac876f', 23, '\xd7ff439e70dae339bed7caf110caaf7d227737e9740a2867f50955f2658c38a5', '{agent/inactive,registrar-decision/0000000000000000003,audit/0000000000000000003}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 25, 25, 1, '\x8f43e1b1cef3ff43fbb1baf8f9518078656521a07e4621fb9cd2fc0202340882', 24, '\x0a05f75671c2c63fa04d1397b815a1316595f223db83c03df6c595d2ecac876f', '{agent/draining,registrar-decision/0000000000000000004,audit/0000000000000000004}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 26, 26, 1, '\x7af62760b1ca1743ad90958e1f41427be345f5c48ade370c4265002fc55f3a42', 25, '\x8f43e1b1cef3ff43fbb1baf8f9518078656521a07e4621fb9cd2fc0202340882', '{agent/drained,registrar-decision/0000000000000000005,audit/0000000000000000005}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 27, 27, 1, '\x9bbb7ecc19eab1b08d1e6ae95d3b7d2bb640a59af5bc1ffadb4b7a6d66d8e482', 26, '\x7af62760b1ca1743ad90958e1f41427be345f5c48ade370c4265002fc55f3a42', '{agent/drained,audit/0000000000000000006}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 28, 28, 1, '\xe094f75c77a56b6a5e072d1f1e6885e869e655a61105dfddf07982420b58c76a', 27, '\x9bbb7ecc19eab1b08d1e6ae95d3b7d2bb640a59af5bc1ffadb4b7a6d66d8e482', '{framework/f1,audit/0000000000000000007}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 29, 29, 1, '\x992fb1bf65466c91b6f373a21802b65982192d8b456bae96eea912ed579b1551', 28, '\xe094f75c77a56b6a5e072d1f1e6885e869e655a61105dfddf07982420b58c76a', '{framework/f2,audit/0000000000000000008}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 30, 30, 1, '\x06ae5a318d9f82d4c1ceba1c7112d54ff2941aa9e4f170ae854e0491ee7e9492', 29, '\x992fb1bf65466c91b6f373a21802b65982192d8b456bae96eea912ed579b1551', '{resource-provider/rp1,audit/0000000000000000009}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 31, 31, 1, '\x7f4c9f1bdd7ea875c256231c340cb313e4c3866960cd50616ea8683be22524e0', 30, '\x06ae5a318d9f82d4c1ceba1c7112d54ff2941aa9e4f170ae854e0491ee7e9492', '{resource-provider/rp2,audit/0000000000000000010}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 32, 32, 1, '\x9943c7fe8c95cf05ec1f6c38489990faba0b925a4315e44b07f238555dd585bd', 31, '\x7f4c9f1bdd7ea875c256231c340cb313e4c3866960cd50616ea8683be22524e0', '{resource-provider/rp2,registrar-decision/0000000000000000011,audit/0000000000000000011}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 33, 33, 1, '\x0bcbe122e6a8be102970646b72b9423536570d05ba6e6e55eb786f4642285f25', 32, '\x9943c7fe8c95cf05ec1f6c38489990faba0b925a4315e44b07f238555dd585bd', '{weight/analytics,weight/batch/night,registrar-decision/0000000000000000012,audit/0000000000000000012,registrar-decision/0000000000000000013,audit/0000000000000000013}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 34, 34, 1, '\xddf87c99ae0ad4d8ce0911c1327e66c5dad1a77406544e1a23004c38c8bdc7aa', 33, '\x0bcbe122e6a8be102970646b72b9423536570d05ba6e6e55eb786f4642285f25', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 35, 35, 1, '\x1ffa24d4acdb29833786474322cae4e1b5e6796eac728141912f327e6174bfc8', 34, '\xddf87c99ae0ad4d8ce0911c1327e66c5dad1a77406544e1a23004c38c8bdc7aa', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 36, 36, 1, '\x09ace8d63ca7cd0954f91f88fd237d43d4ad7494353cb9dae60b1980b8c7aae4', 35, '\x1ffa24d4acdb29833786474322cae4e1b5e6796eac728141912f327e6174bfc8', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 37, 37, 1, '\x33f8a930b17f23e3c9b599cba32944dba3810d3caa793307b2df2cb3faeebe06', 36, '\x09ace8d63ca7cd0954f91f88fd237d43d4ad7494353cb9dae60b1980b8c7aae4', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 38, 38, 1, '\xe14661c8ddc2be5cb4af68ac0c8bf3f6dcaa8bda570e5f17b9fb62c4b1d20191', 37, '\x33f8a930b17f23e3c9b599cba32944dba3810d3caa793307b2df2cb3faeebe06', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 39, 39, 1, '\x906216a851a83e6945368af29949edeb4eef5c9160868f50c4fa4f464d3eae6b', 38, '\xe14661c8ddc2be5cb4af68ac0c8bf3f6dcaa8bda570e5f17b9fb62c4b1d20191', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 40, 40, 1, '\x0ec0874855aa6225a9538795801eb4ae375204f6b23706176d936c23417751db', 39, '\x906216a851a83e6945368af29949edeb4eef5c9160868f50c4fa4f464d3eae6b', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 41, 41, 1, '\x7c5b1aa763b66cfdc280ac968538acfc16cb448b16f6d49f455b2de10753df58', 40, '\x0ec0874855aa6225a9538795801eb4ae375204f6b23706176d936c23417751db', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 42, 42, 1, '\x10108399bef90208f72752ee11859433f4ef7469907c0df593e47231aa19dd19', 41, '\x7c5b1aa763b66cfdc280ac968538acfc16cb448b16f6d49f455b2de10753df58', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 43, 43, 1, '\x51e6c849ae5c73d300661da721227ac3204c013f8ca968053b90be41d318fa53', 42, '\x10108399bef90208f72752ee11859433f4ef7469907c0df593e47231aa19dd19', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 44, 44, 1, '\x0bff70d8c662c31b27eb7da5398c25582b848a59c4e72755e470a89b7c6ce45f', 43, '\x51e6c849ae5c73d300661da721227ac3204c013f8ca968053b90be41d318fa53', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 45, 45, 1, '\x0e4e7bc0ff0568e0f8788319d38bffdad4073b02bda6c623c97db2122ac54ecf', 44, '\x0bff70d8c662c31b27eb7da5398c25582b848a59c4e72755e470a89b7c6ce45f', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 46, 46, 1, '\x729888ea0fa777b2e852687dbcdc9bb29e50bf1e2fbf8fba4bb0986a9304f759', 45, '\x0e4e7bc0ff0568e0f8788319d38bffdad4073b02bda6c623c97db2122ac54ecf', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 47, 47, 1, '\x158863ad7d85943126825fb0b3b8fd54a8b47f8d7d16838fe70c297fb376527c', 46, '\x729888ea0fa777b2e852687dbcdc9bb29e50bf1e2fbf8fba4bb0986a9304f759', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 48, 48, 1, '\x7560777af708e6a2500ada1bdedb9667be7a8c2b705a276627a46b8946f3b0f4', 47, '\x158863ad7d85943126825fb0b3b8fd54a8b47f8d7d16838fe70c297fb376527c', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 49, 49, 1, '\xfb43e2aa61c943e18b7ea6ce59c1dbe120e38e31af4d9c2bd6b86f3ed487e17d', 48, '\x7560777af708e6a2500ada1bdedb9667be7a8c2b705a276627a46b8946f3b0f4', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 50, 50, 1, '\xf1c167badaf5af88ddb0ffdef3bec473690fdf9b8f3dd7719969e71094d92151', 49, '\xfb43e2aa61c943e18b7ea6ce59c1dbe120e38e31af4d9c2bd6b86f3ed487e17d', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 51, 51, 1, '\x2fee578a5ad8a489600c5a06684af8f5d9caf145019478564993e6d66b47539a', 50, '\xf1c167badaf5af88ddb0ffdef3bec473690fdf9b8f3dd7719969e71094d92151', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 52, 52, 1, '\xbec267627744889af3eefaccfb34b06291a532b905c3579da0926c770a6c9920', 51, '\x2fee578a5ad8a489600c5a06684af8f5d9caf145019478564993e6d66b47539a', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 53, 53, 1, '\x658c181533664347291bdcd340ae8bd79df272c34f88311b6692a08d902a94e3', 52, '\xbec267627744889af3eefaccfb34b06291a532b905c3579da0926c770a6c9920', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 54, 54, 1, '\x839c57c11aff770660d6251ca0dca6739f9a9d4a5c6a55ff3a0cf4458af7ea61', 53, '\x658c181533664347291bdcd340ae8bd79df272c34f88311b6692a08d902a94e3', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 55, 55, 1, '\xf35c0471cea7c8c541c4fd0ace7a0866bfdfb2525d1ef1b7a8705387a71cb511', 54, '\x839c57c11aff770660d6251ca0dca6739f9a9d4a5c6a55ff3a0cf4458af7ea61', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 56, 56, 1, '\x55b34cde8b135ce29d33ef43706ec27191b8398543ce27ab9e5370943e01c89c', 55, '\xf35c0471cea7c8c541c4fd0ace7a0866bfdfb2525d1ef1b7a8705387a71cb511', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 57, 57, 1, '\x1c90470a0cb161cdfb8d2761cf7575f52fd3180ee8693a590349e1fa2e9ec54f', 56, '\x55b34cde8b135ce29d33ef43706ec27191b8398543ce27ab9e5370943e01c89c', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 58, 58, 1, '\x24ab79e076c688927ea57e34cfa98f7382bfc1911e77462db10775d969ee37f5', 57, '\x1c90470a0cb161cdfb8d2761cf7575f52fd3180ee8693a590349e1fa2e9ec54f', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 59, 59, 1, '\x632500066454cc8d4b668a211b4af5dddef611310c20d6584698407ad315399a', 58, '\x24ab79e076c688927ea57e34cfa98f7382bfc1911e77462db10775d969ee37f5', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 60, 60, 1, '\x0ef0c9d83c57bb53d4ebaf5f8bd8efad2764c62069e5390b073f1021d173a8b5', 59, '\x632500066454cc8d4b668a211b4af5dddef611310c20d6584698407ad315399a', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 61, 61, 1, '\x4b0525a13b46c50faa6646ee6df174e06b33fd1e67393ddb3d3b5db9ab576c90', 60, '\x0ef0c9d83c57bb53d4ebaf5f8bd8efad2764c62069e5390b073f1021d173a8b5', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 62, 62, 1, '\x8e0cbec27c778748ecaeb46d67cf7708a83e53d250107d145bd00cd8ec36b5ae', 61, '\x4b0525a13b46c50faa6646ee6df174e06b33fd1e67393ddb3d3b5db9ab576c90', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 63, 63, 1, '\xd4f16126dd3ac98dcefeb086467d04d40fc2f2ec1c00e505b6c9c90d909fe5e9', 62, '\x8e0cbec27c778748ecaeb46d67cf7708a83e53d250107d145bd00cd8ec36b5ae', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 64, 64, 1, '\xa1874d465eadd4e5a20ebb91260256eb6320ccd6a7486b3d73fff3bf54df41cd', 63, '\xd4f16126dd3ac98dcefeb086467d04d40fc2f2ec1c00e505b6c9c90d909fe5e9', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 65, 65, 1, '\x6b490aab5b715cb885fa8df7ba3d54ee42c7431a9e1a6f29a5f3716afec6d112', 64, '\xa1874d465eadd4e5a20ebb91260256eb6320ccd6a7486b3d73fff3bf54df41cd', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 66, 66, 1, '\x30ff1f480e8c81dfc5e25d7300bdef3c9bdc938a32a9f68670e1b4a1b7b1d340', 65, '\x6b490aab5b715cb885fa8df7ba3d54ee42c7431a9e1a6f29a5f3716afec6d112', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 67, 67, 1, '\xdce78de6c2c3b44279df301081472e986e8955744b4075c4fed829872da6eb6e', 66, '\x30ff1f480e8c81dfc5e25d7300bdef3c9bdc938a32a9f68670e1b4a1b7b1d340', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 68, 68, 1, '\xc7ede50ab522a0704d734b3802b89c1d92f0465786b5edb9c21eb0905809beae', 67, '\xdce78de6c2c3b44279df301081472e986e8955744b4075c4fed829872da6eb6e', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 69, 69, 1, '\x0305dd8fa1b912c7912cdc274e8fe6d2b1876634163530e6673bc14f5531874c', 68, '\xc7ede50ab522a0704d734b3802b89c1d92f0465786b5edb9c21eb0905809beae', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 70, 70, 1, '\xf357c23171ea343f822e1113078233e4cca4f0f4a59e8262e7791f7fa514d6c0', 69, '\x0305dd8fa1b912c7912cdc274e8fe6d2b1876634163530e6673bc14f5531874c', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 71, 71, 1, '\xd7fde2a678ced953377a3328a6a0936ecd7146f89f85d7cf634cf2661552c079', 70, '\xf357c23171ea343f822e1113078233e4cca4f0f4a59e8262e7791f7fa514d6c0', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 72, 72, 1, '\x92c244c3f71b2f8ffdc63b6774222a37d8c595b2ca1c907c13049b03395d1321', 71, '\xd7fde2a678ced953377a3328a6a0936ecd7146f89f85d7cf634cf2661552c079', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 73, 73, 1, '\xe93e0f74ce384ed60812b3e442ef68f8cf44e2e9636a601ae6fb014d4957a2bc', 72, '\x92c244c3f71b2f8ffdc63b6774222a37d8c595b2ca1c907c13049b03395d1321', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 74, 74, 1, '\x031aebee29fd58da965c1733360f2208860ecadc0df12cd348c891fcda2fc167', 73, '\xe93e0f74ce384ed60812b3e442ef68f8cf44e2e9636a601ae6fb014d4957a2bc', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 75, 75, 1, '\x60612cfc98caae5dd95295a579c2d848c65a63b9de692bc731df9996c7607f3b', 74, '\x031aebee29fd58da965c1733360f2208860ecadc0df12cd348c891fcda2fc167', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 76, 76, 1, '\x86a1ab1ed4837528f29ef4e1f20c29ca94b0e19cb87835d8f94503b783195283', 75, '\x60612cfc98caae5dd95295a579c2d848c65a63b9de692bc731df9996c7607f3b', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 77, 77, 1, '\x649ae86497d88397b147d2a6d04e30bb3029a8dd3d406612e615ccb82e821fd4', 76, '\x86a1ab1ed4837528f29ef4e1f20c29ca94b0e19cb87835d8f94503b783195283', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 78, 78, 1, '\x63c0dd2249d663e669580eefadc5c45d8671876ae1a807a0e5b5dae5dbec6d91', 77, '\x649ae86497d88397b147d2a6d04e30bb3029a8dd3d406612e615ccb82e821fd4', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 79, 79, 1, '\x75acd338636be9b8dfdae5da524670929d8872d0fa8044925faeae5928ce614c', 78, '\x63c0dd2249d663e669580eefadc5c45d8671876ae1a807a0e5b5dae5dbec6d91', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 80, 80, 1, '\x208f71dc35c5f7e0ac7156257f2728a42f26ad10d2c866079bfb200830a94c01', 79, '\x75acd338636be9b8dfdae5da524670929d8872d0fa8044925faeae5928ce614c', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 81, 81, 1, '\xc9f9643dc62dc871cf9236074e97bfaed066c74cecea5aa3731778ef15b5381b', 80, '\x208f71dc35c5f7e0ac7156257f2728a42f26ad10d2c866079bfb200830a94c01', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 82, 82, 1, '\x0bcbe122e6a8be102970646b72b9423536570d05ba6e6e55eb786f4642285f25', 81, '\xc9f9643dc62dc871cf9236074e97bfaed066c74cecea5aa3731778ef15b5381b', '{job/filler}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 83, 83, 2, '\x4884e6a576f1c2e6c3c5b8c1b713e520f82228388bece1af9d8030dd7be98c9f', 82, '\x0bcbe122e6a8be102970646b72b9423536570d05ba6e6e55eb786f4642285f25', '{master/leading}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 84, 84, 2, '\x9b36c985fd2961ddb7d0acb89dc0d37ab564238960b4122c9e0590a6f9d33138', 83, '\x4884e6a576f1c2e6c3c5b8c1b713e520f82228388bece1af9d8030dd7be98c9f', '{quota/analytics,quota/batch/night,registrar-decision/0000000000000000014,audit/0000000000000000014,registrar-decision/0000000000000000015,audit/0000000000000000015}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 85, 85, 2, '\xc5e10af221774db63f6808f7cddd34b8eec036d15e4e84d12d5dc37555d12ba7', 84, '\x9b36c985fd2961ddb7d0acb89dc0d37ab564238960b4122c9e0590a6f9d33138', '{"reservation/a1 analytics",audit/0000000000000000016}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 86, 86, 2, '\x5389041d171a74b2c2a629fe919524bb77f8408b8a1d335769853dce798d7ff7', 85, '\xc5e10af221774db63f6808f7cddd34b8eec036d15e4e84d12d5dc37555d12ba7', '{machine/@10.0.0.7,machine/rack-1,machine/rack-2@fe80::1,registrar-decision/0000000000000000017,audit/0000000000000000017,registrar-decision/0000000000000000018,audit/0000000000000000018}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 87, 87, 2, '\x04e4a3126285fe9a10a4355f2344d82cf98c62d3a65c476ca51d10c9d2dca8bc', 86, '\x5389041d171a74b2c2a629fe919524bb77f8408b8a1d335769853dce798d7ff7', '{machine/rack-1,registrar-decision/0000000000000000019,audit/0000000000000000019}');
INSERT INTO public.registrar_journal (name, slot, version, epoch, mark, previous, previous_mark, keys) VALUES ('registry', 88, 88, 2, '\x489d947c2c8c319d354c20d63a92792395ceb14808dfd1f84458e5c878fdc7eb', 87, '\x04e4a3126285fe9a10a4355f2344d82cf98c62d3a65c476ca51d10c9d2dca8bc', '{job/nightly,blob/data,agent/later,invention/unknown-kind}');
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

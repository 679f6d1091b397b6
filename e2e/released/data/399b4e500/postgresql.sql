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
CREATE SCHEMA thalweg;
CREATE FUNCTION thalweg.database_instance() RETURNS text
    LANGUAGE plpgsql STABLE
    AS $$
BEGIN
    RETURN concat_ws(' ', extract(epoch FROM pg_postmaster_start_time()),
        (SELECT oid FROM pg_database WHERE datname = current_database()), to_regclass('cluster_node')::oid);
END
$$;
CREATE FUNCTION thalweg.note_deleted_document() RETURNS trigger
    LANGUAGE plpgsql
    AS $_$
BEGIN
    EXECUTE format('INSERT INTO %1$I.changed_document SELECT $1, $2'
        || ' WHERE EXISTS (SELECT FROM %1$I.feed WHERE tenant IN ($1, $3))', TG_TABLE_SCHEMA)
        USING OLD.tenant, OLD.id, ''::text;
    RETURN NULL;
END
$_$;
CREATE FUNCTION thalweg.release_attachment_key() RETURNS trigger
    LANGUAGE plpgsql
    AS $_$
BEGIN
    EXECUTE format('UPDATE %I.attachment_key SET state = ''released'', since = clock_timestamp() WHERE key = $1',
        TG_TABLE_SCHEMA) USING encode(OLD.bytes, 'escape');
    RETURN NULL;
END
$_$;
SET default_tablespace = '';
SET default_table_access_method = heap;
CREATE TABLE thalweg.account_addition_history (
    installed_rank integer NOT NULL,
    version character varying(50),
    description character varying(200) NOT NULL,
    type character varying(20) NOT NULL,
    script character varying(1000) NOT NULL,
    checksum integer,
    installed_by character varying(100) NOT NULL,
    installed_on timestamp without time zone DEFAULT now() NOT NULL,
    execution_time integer NOT NULL,
    success boolean NOT NULL
);
CREATE TABLE thalweg.account_address (
    name text NOT NULL,
    url text NOT NULL
);
CREATE TABLE thalweg.account_code (
    hash text NOT NULL,
    expires bigint NOT NULL
);
CREATE TABLE thalweg.account_console (
    id text NOT NULL,
    node text NOT NULL,
    body text NOT NULL,
    created bigint NOT NULL
);
ALTER TABLE ONLY thalweg.account_console ALTER COLUMN body SET STATISTICS 0;
CREATE TABLE thalweg.account_document (
    tenant_id text NOT NULL,
    document_id text NOT NULL,
    incarnation bigint NOT NULL,
    creator text
);
CREATE TABLE thalweg.account_document_invitation (
    hash text NOT NULL,
    id text NOT NULL,
    tenant_id text NOT NULL,
    document_id text NOT NULL,
    role text NOT NULL,
    inviter text,
    expires bigint NOT NULL
);
CREATE TABLE thalweg.account_document_member (
    tenant_id text NOT NULL,
    document_id text NOT NULL,
    user_id text NOT NULL,
    role text NOT NULL
);
CREATE TABLE thalweg.account_history (
    installed_rank integer NOT NULL,
    version character varying(50),
    description character varying(200) NOT NULL,
    type character varying(20) NOT NULL,
    script character varying(1000) NOT NULL,
    checksum integer,
    installed_by character varying(100) NOT NULL,
    installed_on timestamp without time zone DEFAULT now() NOT NULL,
    execution_time integer NOT NULL,
    success boolean NOT NULL
);
CREATE TABLE thalweg.account_identity (
    provider text NOT NULL,
    subject text NOT NULL,
    user_id text NOT NULL
);
CREATE TABLE thalweg.account_invitation (
    hash text NOT NULL,
    id text NOT NULL,
    tenant_id text NOT NULL,
    role text NOT NULL,
    expires bigint NOT NULL
);
CREATE TABLE thalweg.account_invitation_issuer (
    hash text NOT NULL,
    user_id text
);
CREATE TABLE thalweg.account_lock (
    user_id text NOT NULL
);
CREATE TABLE thalweg.account_member (
    tenant_id text NOT NULL,
    user_id text NOT NULL,
    role text NOT NULL
);
CREATE TABLE thalweg.account_node (
    id text NOT NULL,
    revision bigint NOT NULL,
    seen bigint NOT NULL
);
CREATE TABLE thalweg.account_provider (
    name text NOT NULL,
    issuer text NOT NULL
);
CREATE TABLE thalweg.account_revision (
    name text NOT NULL,
    revision bigint NOT NULL
);
CREATE TABLE thalweg.account_revocation (
    user_id text NOT NULL,
    tenant_id text NOT NULL,
    document_id text NOT NULL,
    session_id text NOT NULL,
    cause text NOT NULL,
    revoked bigint NOT NULL,
    revision bigint NOT NULL
);
CREATE TABLE thalweg.account_secret (
    hash text NOT NULL,
    purpose text NOT NULL,
    user_id text,
    contents text NOT NULL,
    expires bigint NOT NULL
);
ALTER TABLE ONLY thalweg.account_secret ALTER COLUMN contents SET STATISTICS 0;
CREATE TABLE thalweg.account_session (
    hash text NOT NULL,
    id text NOT NULL,
    user_id text NOT NULL,
    client text NOT NULL,
    created bigint NOT NULL,
    expires bigint NOT NULL
);
CREATE TABLE thalweg.account_tenant (
    id text NOT NULL,
    name text NOT NULL,
    first_key text NOT NULL,
    second_key text NOT NULL,
    created bigint NOT NULL,
    deleted bigint
);
CREATE TABLE thalweg.account_user (
    id text NOT NULL,
    name text NOT NULL,
    email text,
    password text,
    created bigint NOT NULL,
    administrator integer DEFAULT 0 NOT NULL
);
ALTER TABLE ONLY thalweg.account_user ALTER COLUMN name SET STATISTICS 0;
ALTER TABLE ONLY thalweg.account_user ALTER COLUMN email SET STATISTICS 0;
ALTER TABLE ONLY thalweg.account_user ALTER COLUMN password SET STATISTICS 0;
CREATE TABLE thalweg.account_webhook (
    id text NOT NULL,
    tenant_id text NOT NULL,
    url text NOT NULL,
    events text NOT NULL,
    secret text NOT NULL,
    former_secret text,
    former_expires bigint,
    created bigint NOT NULL,
    failing bigint,
    disabled text
);
CREATE TABLE thalweg.account_webhook_attempt (
    webhook_id text NOT NULL,
    event_id text NOT NULL,
    number integer NOT NULL,
    started bigint NOT NULL,
    url text NOT NULL,
    status integer NOT NULL,
    error text
);
CREATE TABLE thalweg.account_webhook_delivery (
    webhook_id text NOT NULL,
    event_id text NOT NULL,
    type text NOT NULL,
    payload text NOT NULL,
    created bigint NOT NULL,
    attempts integer NOT NULL,
    next_attempt bigint,
    finished bigint,
    status integer,
    error text
);
ALTER TABLE ONLY thalweg.account_webhook_delivery ALTER COLUMN payload SET STATISTICS 0;
CREATE TABLE thalweg.account_webhook_details (
    webhook_id text NOT NULL,
    local_first integer NOT NULL,
    users integer NOT NULL
);
CREATE TABLE thalweg.account_webhook_document (
    tenant_id text NOT NULL,
    document_id text NOT NULL,
    service text NOT NULL,
    creating integer NOT NULL,
    created bigint NOT NULL,
    edited integer NOT NULL,
    idle integer NOT NULL,
    summary text
);
CREATE TABLE thalweg.account_webhook_local_first (
    tenant_id text NOT NULL,
    document_id text NOT NULL,
    service text NOT NULL,
    since bigint NOT NULL,
    edited integer NOT NULL,
    idle integer NOT NULL
);
CREATE TABLE thalweg.account_webhook_repetition (
    webhook_id text NOT NULL,
    event_id text NOT NULL,
    requested bigint NOT NULL,
    attempts integer NOT NULL
);
CREATE TABLE thalweg.account_webhook_service (
    id text NOT NULL,
    seen bigint NOT NULL
);
CREATE TABLE thalweg.addition_migration (
    installed_rank integer NOT NULL,
    version character varying(50),
    description character varying(200) NOT NULL,
    type character varying(20) NOT NULL,
    script character varying(1000) NOT NULL,
    checksum integer,
    installed_by character varying(100) NOT NULL,
    installed_on timestamp without time zone DEFAULT now() NOT NULL,
    execution_time integer NOT NULL,
    success boolean NOT NULL
);
CREATE TABLE thalweg.attachment_bucket (
    marker text NOT NULL,
    uploads boolean NOT NULL,
    claim text DEFAULT ''::text NOT NULL,
    claim_instance text DEFAULT ''::text NOT NULL,
    claim_state text DEFAULT 'new'::text NOT NULL,
    claim_since timestamp with time zone DEFAULT now() NOT NULL
);
CREATE TABLE thalweg.attachment_key (
    key text NOT NULL COLLATE pg_catalog."C",
    tenant text NOT NULL COLLATE pg_catalog."C",
    document text NOT NULL COLLATE pg_catalog."C",
    state text NOT NULL,
    since timestamp with time zone DEFAULT clock_timestamp() NOT NULL
);
CREATE TABLE thalweg.changed_document (
    tenant text NOT NULL COLLATE pg_catalog."C",
    id text NOT NULL COLLATE pg_catalog."C",
    key bigint NOT NULL
);
ALTER TABLE thalweg.changed_document ALTER COLUMN key ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME thalweg.changed_document_key_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE thalweg.cluster_node (
    address text NOT NULL COLLATE pg_catalog."C",
    seen timestamp with time zone NOT NULL,
    credentials text,
    compression boolean DEFAULT false NOT NULL,
    attachments boolean DEFAULT false NOT NULL,
    instance text
);
CREATE TABLE thalweg.cluster_removal (
    node text NOT NULL COLLATE pg_catalog."C",
    removed timestamp with time zone NOT NULL
);
CREATE TABLE thalweg.document (
    key bigint NOT NULL,
    tenant text NOT NULL COLLATE pg_catalog."C",
    id text NOT NULL COLLATE pg_catalog."C",
    created double precision NOT NULL,
    epoch bigint DEFAULT 0 NOT NULL,
    head integer DEFAULT 0 NOT NULL,
    checkpoint text,
    reported integer DEFAULT '-1'::integer NOT NULL,
    changed boolean GENERATED ALWAYS AS ((head <> reported)) STORED
)
WITH (fillfactor='50');
ALTER TABLE ONLY thalweg.document ALTER COLUMN checkpoint SET STATISTICS 0;
ALTER TABLE thalweg.document ALTER COLUMN key ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME thalweg.document_key_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE thalweg.document_migration (
    installed_rank integer NOT NULL,
    version character varying(50),
    description character varying(200) NOT NULL,
    type character varying(20) NOT NULL,
    script character varying(1000) NOT NULL,
    checksum integer,
    installed_by character varying(100) NOT NULL,
    installed_on timestamp without time zone DEFAULT now() NOT NULL,
    execution_time integer NOT NULL,
    success boolean NOT NULL
);
CREATE TABLE thalweg.feed (
    key bigint NOT NULL,
    tenant text NOT NULL COLLATE pg_catalog."C",
    name text NOT NULL COLLATE pg_catalog."C",
    mark bigint DEFAULT 1 NOT NULL,
    consumer text DEFAULT ''::text NOT NULL,
    leased bigint DEFAULT 0 NOT NULL,
    started bigint DEFAULT 0 NOT NULL
);
CREATE TABLE thalweg.feed_entry (
    feed bigint NOT NULL,
    id text NOT NULL COLLATE pg_catalog."C",
    mark bigint NOT NULL,
    since bigint NOT NULL,
    handled bigint DEFAULT 0 NOT NULL,
    created double precision DEFAULT 0 NOT NULL,
    "position" integer DEFAULT 0 NOT NULL
);
ALTER TABLE thalweg.feed ALTER COLUMN key ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME thalweg.feed_key_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE thalweg.node_release (
    id text NOT NULL COLLATE pg_catalog."C",
    links text NOT NULL,
    seen timestamp with time zone NOT NULL
);
CREATE TABLE thalweg.object (
    document bigint NOT NULL,
    id text NOT NULL COLLATE pg_catalog."C",
    kind text NOT NULL,
    bytes bytea NOT NULL
);
ALTER TABLE ONLY thalweg.object ALTER COLUMN bytes SET STATISTICS 0;
CREATE TABLE thalweg.op (
    document bigint NOT NULL,
    seq integer NOT NULL,
    quorum boolean NOT NULL,
    length integer NOT NULL,
    message text NOT NULL
);
ALTER TABLE ONLY thalweg.op ALTER COLUMN message SET STATISTICS 0;
CREATE TABLE thalweg.op_segment (
    document bigint NOT NULL,
    first_seq integer NOT NULL,
    last_seq integer NOT NULL,
    quorum boolean NOT NULL,
    length bigint NOT NULL,
    bytes bytea NOT NULL
);
ALTER TABLE ONLY thalweg.op_segment ALTER COLUMN bytes SET STATISTICS 0;
ALTER TABLE ONLY thalweg.op_segment ALTER COLUMN bytes SET STORAGE EXTERNAL;
CREATE TABLE thalweg.ref (
    document bigint NOT NULL,
    name text NOT NULL COLLATE pg_catalog."C",
    target text NOT NULL
);
ALTER TABLE ONLY thalweg.ref ALTER COLUMN target SET STATISTICS 0;
CREATE TABLE thalweg.single_service (
    id text NOT NULL COLLATE pg_catalog."C",
    name text NOT NULL,
    seen timestamp with time zone NOT NULL,
    compression boolean DEFAULT false NOT NULL,
    attachments boolean DEFAULT false NOT NULL,
    waiting boolean DEFAULT false NOT NULL
);
CREATE TABLE thalweg.thalweg_record (
    stream bigint NOT NULL,
    version integer NOT NULL,
    sum integer NOT NULL,
    bytes bytea NOT NULL
);
ALTER TABLE ONLY thalweg.thalweg_record ALTER COLUMN bytes SET STATISTICS 0;
CREATE TABLE thalweg.thalweg_stream (
    id bigint NOT NULL,
    name text NOT NULL,
    truncated integer NOT NULL,
    version integer NOT NULL,
    snapshot_version integer,
    snapshot_sum integer,
    snapshot bytea
);
ALTER TABLE ONLY thalweg.thalweg_stream ALTER COLUMN snapshot SET STATISTICS 0;
ALTER TABLE thalweg.thalweg_stream ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME thalweg.thalweg_stream_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE thalweg.upload (
    document bigint NOT NULL,
    id text NOT NULL COLLATE pg_catalog."C",
    "time" double precision NOT NULL
);
INSERT INTO thalweg.account_addition_history VALUES (1, '0', '<< Flyway Baseline >>', 'BASELINE', '<< Flyway Baseline >>', NULL, 'postgres', '2027-01-10 11:59:36.187181', 0, true);
INSERT INTO thalweg.account_addition_history VALUES (2, '1', 'access', 'SQL', 'V1__access.sql', 1224332817, 'postgres', '2027-01-10 11:59:36.258556', 58, true);
INSERT INTO thalweg.account_addition_history VALUES (3, '2', 'local first webhooks', 'SQL', 'V2__local_first_webhooks.sql', -241328852, 'postgres', '2027-01-10 11:59:36.345613', 10, true);
INSERT INTO thalweg.account_addition_history VALUES (4, '3', 'issuers and locks', 'SQL', 'V3__issuers_and_locks.sql', 152477864, 'postgres', '2027-01-10 11:59:36.365935', 10, true);
INSERT INTO thalweg.account_addition_history VALUES (5, '4', 'attempts and address', 'SQL', 'V4__attempts_and_address.sql', -1836222820, 'postgres', '2027-01-10 11:59:36.382713', 16, true);
INSERT INTO thalweg.account_address VALUES ('console', 'https://thalweg.example.org');
INSERT INTO thalweg.account_code VALUES ('a3ff38a6237dd4191e6aeaa883a9a91e86d2670dab0ab354d455e03880d3da41', 1799582977154);
INSERT INTO thalweg.account_code VALUES ('ad6d565fdbeebaa77445af8a3fd48cf1d1b97a4a1d1fe9393bda44586b7b2ab4', 1799582983817);
INSERT INTO thalweg.account_history VALUES (1, '0', '<< Flyway Baseline >>', 'BASELINE', '<< Flyway Baseline >>', NULL, 'postgres', '2027-01-10 11:59:36.043051', 0, true);
INSERT INTO thalweg.account_history VALUES (2, '1', 'accounts', 'SQL', 'V1__accounts.sql', -657925458, 'postgres', '2027-01-10 11:59:36.059786', 27, true);
INSERT INTO thalweg.account_history VALUES (3, '2', 'webhooks', 'SQL', 'V2__webhooks.sql', 1105589847, 'postgres', '2027-01-10 11:59:36.100564', 21, true);
INSERT INTO thalweg.account_history VALUES (4, '3', 'administrators', 'SQL', 'V3__administrators.sql', 1164946730, 'postgres', '2027-01-10 11:59:36.134172', 6, true);
INSERT INTO thalweg.account_node VALUES ('wB9a0m6GbsPiaI6l', 0, 1799582376441);
INSERT INTO thalweg.account_node VALUES ('kUM_qU7sDF9WPeyt', 0, 1799582382735);
INSERT INTO thalweg.account_tenant VALUES ('tinylicious', 'tinylicious', '', '', 0, -1);
INSERT INTO thalweg.account_webhook VALUES ('fFsqbjjuSpKkNRXh', 'tinylicious', 'http://127.0.0.1:43003/new', 'document.summarized ', 'whsec_zk7ARPfxMBVW/7n2jG9Z/YprBqUwKNRIKAyPxbVPZj4=', NULL, NULL, 1799582383847, NULL, NULL);
INSERT INTO thalweg.account_webhook VALUES ('py18E-g3wRJI_VmV', 'tinylicious', 'http://127.0.0.1:43003/busy', 'document.summarized ', 'whsec_PbTzg12T83vyymF2j+bZ6P+uMPHrRkPRFbzqhPdK9JI=', NULL, NULL, 1799582384312, 1799582384494, NULL);
INSERT INTO thalweg.account_webhook_attempt VALUES ('fFsqbjjuSpKkNRXh', 'msg_Ss17Ab6i4R8QOJyx', 1, 1799582383945, 'http://127.0.0.1:43003/old', 500, 'The receiver responded 500');
INSERT INTO thalweg.account_webhook_attempt VALUES ('fFsqbjjuSpKkNRXh', 'msg_Ss17Ab6i4R8QOJyx', 2, 1799582384235, 'http://127.0.0.1:43003/new', 204, NULL);
INSERT INTO thalweg.account_webhook_attempt VALUES ('py18E-g3wRJI_VmV', 'msg_Yi0WMDV2TuVGBzFT', 1, 1799582384358, 'http://127.0.0.1:43003/busy', 204, NULL);
INSERT INTO thalweg.account_webhook_attempt VALUES ('py18E-g3wRJI_VmV', 'msg_Yi0WMDV2TuVGBzFT', 2, 1799582384474, 'http://127.0.0.1:43003/busy', 502, 'The receiver responded 502');
INSERT INTO thalweg.account_webhook_attempt VALUES ('py18E-g3wRJI_VmV', 'msg_Yi0WMDV2TuVGBzFT', 3, 1799582384571, 'http://127.0.0.1:43003/busy', 502, 'The receiver responded 502');
INSERT INTO thalweg.account_webhook_attempt VALUES ('py18E-g3wRJI_VmV', 'msg_Yi0WMDV2TuVGBzFT', 4, 1799582384663, 'http://127.0.0.1:43003/busy', 502, 'The receiver responded 502');
INSERT INTO thalweg.account_webhook_attempt VALUES ('py18E-g3wRJI_VmV', 'msg_Yi0WMDV2TuVGBzFT', 5, 1799582384770, 'http://127.0.0.1:43003/busy', 502, 'The receiver responded 502');
INSERT INTO thalweg.account_webhook_attempt VALUES ('py18E-g3wRJI_VmV', 'msg_Yi0WMDV2TuVGBzFT', 6, 1799582384852, 'http://127.0.0.1:43003/busy', 502, 'The receiver responded 502');
INSERT INTO thalweg.account_webhook_attempt VALUES ('py18E-g3wRJI_VmV', 'msg_Yi0WMDV2TuVGBzFT', 7, 1799582384965, 'http://127.0.0.1:43003/busy', 502, 'The receiver responded 502');
INSERT INTO thalweg.account_webhook_attempt VALUES ('py18E-g3wRJI_VmV', 'msg_Yi0WMDV2TuVGBzFT', 8, 1799582385059, 'http://127.0.0.1:43003/busy', 502, 'The receiver responded 502');
INSERT INTO thalweg.account_webhook_delivery VALUES ('fFsqbjjuSpKkNRXh', 'msg_Ss17Ab6i4R8QOJyx', 'webhook.test', '{"type":"webhook.test","timestamp":"2027-01-10T11:59:43.919Z","data":{"tenant":"tinylicious","webhook":"fFsqbjjuSpKkNRXh"}}', 1799582383919, 2, NULL, 1799582384249, 204, NULL);
INSERT INTO thalweg.account_webhook_delivery VALUES ('py18E-g3wRJI_VmV', 'msg_Yi0WMDV2TuVGBzFT', 'webhook.test', '{"type":"webhook.test","timestamp":"2027-01-10T11:59:44.343Z","data":{"tenant":"tinylicious","webhook":"py18E-g3wRJI_VmV"}}', 1799582384343, 8, 1799582389408, NULL, 502, 'The receiver responded 502');
INSERT INTO thalweg.account_webhook_details VALUES ('fFsqbjjuSpKkNRXh', 0, 0);
INSERT INTO thalweg.account_webhook_details VALUES ('py18E-g3wRJI_VmV', 0, 0);
INSERT INTO thalweg.account_webhook_repetition VALUES ('fFsqbjjuSpKkNRXh', 'msg_Ss17Ab6i4R8QOJyx', 1799582384218, 1);
INSERT INTO thalweg.account_webhook_repetition VALUES ('py18E-g3wRJI_VmV', 'msg_Yi0WMDV2TuVGBzFT', 1799582385046, 7);
INSERT INTO thalweg.account_webhook_service VALUES ('fABXPOQefSKxeuNV', 1799582385051);
INSERT INTO thalweg.addition_migration VALUES (1, '0', '<< Flyway Baseline >>', 'BASELINE', '<< Flyway Baseline >>', NULL, 'postgres', '2027-01-10 11:59:35.44092', 0, true);
INSERT INTO thalweg.addition_migration VALUES (2, '1', 'services', 'SQL', 'V1__services.sql', -731022151, 'postgres', '2027-01-10 11:59:35.467547', 7, true);
INSERT INTO thalweg.addition_migration VALUES (3, '2', 'removals', 'SQL', 'V2__removals.sql', 287579479, 'postgres', '2027-01-10 11:59:35.487586', 6, true);
INSERT INTO thalweg.addition_migration VALUES (4, '3', 'segments', 'SQL', 'V3__segments.sql', 23188509, 'postgres', '2027-01-10 11:59:35.506761', 10, true);
INSERT INTO thalweg.addition_migration VALUES (5, '4', 'feeds', 'SQL', 'V4__feeds.sql', 890098159, 'postgres', '2027-01-10 11:59:35.533183', 32, true);
INSERT INTO thalweg.addition_migration VALUES (6, '5', 'keys', 'SQL', 'V5__keys.sql', -1788152133, 'postgres', '2027-01-10 11:59:35.588848', 24, true);
INSERT INTO thalweg.addition_migration VALUES (7, '6', 'feeds of all tenants', 'SQL', 'V6__feeds_of_all_tenants.sql', -380980376, 'postgres', '2027-01-10 11:59:35.682282', 3, true);
INSERT INTO thalweg.addition_migration VALUES (8, '7', 'attachments', 'SQL', 'V7__attachments.sql', 1000797633, 'postgres', '2027-01-10 11:59:35.696828', 27, true);
INSERT INTO thalweg.addition_migration VALUES (9, '8', 'copies', 'SQL', 'V8__copies.sql', 831833897, 'postgres', '2027-01-10 11:59:35.749155', 10, true);
INSERT INTO thalweg.addition_migration VALUES (10, '9', 'feed starts', 'SQL', 'V9__feed_starts.sql', -248097684, 'postgres', '2027-01-10 11:59:35.772819', 10, true);
INSERT INTO thalweg.addition_migration VALUES (11, '10', 'lease', 'SQL', 'V10__lease.sql', 1299193892, 'postgres', '2027-01-10 11:59:35.793712', 13, true);
INSERT INTO thalweg.attachment_bucket VALUES ('database-4d86c55cba461800', true, '', '', 'new', '2027-01-10 11:59:35.749155+00');
INSERT INTO thalweg.document OVERRIDING SYSTEM VALUE VALUES (1, 'vendor', 'plan', 1799582378886, 481286533512015470, 3, NULL, -1, DEFAULT);
INSERT INTO thalweg.document_migration VALUES (0, NULL, '<< Flyway Schema Creation >>', 'SCHEMA', '"thalweg"', NULL, 'postgres', '2027-01-10 11:59:35.090107', 0, true);
INSERT INTO thalweg.document_migration VALUES (1, '1', 'documents', 'SQL', 'V1__documents.sql', -143333996, 'postgres', '2027-01-10 11:59:35.125066', 38, true);
INSERT INTO thalweg.document_migration VALUES (2, '2', 'uploads', 'SQL', 'V2__uploads.sql', -1664390092, 'postgres', '2027-01-10 11:59:35.232622', 14, true);
INSERT INTO thalweg.document_migration VALUES (3, '3', 'cluster', 'SQL', 'V3__cluster.sql', 1154826452, 'postgres', '2027-01-10 11:59:35.2707', 12, true);
INSERT INTO thalweg.document_migration VALUES (4, '4', 'compression', 'SQL', 'V4__compression.sql', -1014008611, 'postgres', '2027-01-10 11:59:35.30412', 3, true);
INSERT INTO thalweg.document_migration VALUES (5, '5', 'attachments', 'SQL', 'V5__attachments.sql', 1011852919, 'postgres', '2027-01-10 11:59:35.321752', 2, true);
INSERT INTO thalweg.object VALUES (1, '62fdd6eba0838c5ca76d5a78a35068aa459ed3c6', 'blob/deflate/518', '\x785eadd13d0bc2301006e0ff72734b9dbb898814177791908fd346d3449a4bb194fe77af717171aa376478efe5e1201328175484fa7c2940074fe809ea09b4cd6ff4506f78a11b933b73013129637bd4147a8b7169596fc94a570675e738960f1c7f136090a46ed140c65891375c8a4efa0f47e393033839693d14304897f02b17e2ea9235a295de3814822ba977bca8b695d8c1ccaa0fb49eda678af0456ba54396867f1cd5644a87aee37f5aad1d59cbf306772daafb');
INSERT INTO thalweg.object VALUES (1, '58bbb2ffc436c547c6840aa630b39e4bc77a6ce2', 'blob', '\x7b2274797065223a2268747470733a2f2f67726170682e6d6963726f736f66742e636f6d2f74797065732f6469726563746f7279222c22736e617073686f74466f726d617456657273696f6e223a22302e31222c227061636b61676556657273696f6e223a22302e312e30227d');
INSERT INTO thalweg.object VALUES (1, '08038c5c5ba7587687f14a75c74c6015d6e7dcdd', 'tree', '\x313030363434202e617474726962757465730058bbb2ffc436c547c6840aa630b39e4bc77a6ce2313030363434206865616465720062fdd6eba0838c5ca76d5a78a35068aa459ed3c6');
INSERT INTO thalweg.object VALUES (1, '218abba1699bfa0eb8016a25bffa0508ee592ab2', 'blob', '\x7b2276657273696f6e223a327d');
INSERT INTO thalweg.object VALUES (1, 'f686921fb6b0b57bd353f3e7ca5bb423f42193ad', 'blob', '\x7b227472756e6b223a5b5d2c226272616e63686573223a5b5d2c2276657273696f6e223a337d');
INSERT INTO thalweg.object VALUES (1, '65bbbecd1626d939e5e0676db4b8b41182428f71', 'tree', '\x313030363434202e6d6574616461746100218abba1699bfa0eb8016a25bffa0508ee592ab231303036343420537472696e6700f686921fb6b0b57bd353f3e7ca5bb423f42193ad');
INSERT INTO thalweg.object VALUES (1, '385f611a66be22a7816e96a7602a5b8e44a02bdd', 'blob/deflate/680', '\x785ea591b16ac3400c86df45b331846ea6144aa7422143a14be2e16ac9ad9a8b94cae79610fceebdb343630f495c3a1ce8c4af4ffaa5037c9135ac02c5220351a4068a0354bacd6bdf32d6e6b6f4adb6c93db93a7f77829e92227da1b8e9b2b3da2618cbdb49bb885aa3183784f9bd99dbdfaed6a7cc83335c4379970af4f583aa90a2f4362c08053cd3674b52116410f6bb34e76a5a0d65d78d7bf4b9092dbaab8c77a1f7fb0b5ef609e7c7e02b0b28631fc611e3114902d74c3687725c4da2040ec3428fa017e75bfa1363e2f9c9c970c19169958b0de6dca49f5451ffcf19c6550db350839d58f503fe93ebdf');
INSERT INTO thalweg.object VALUES (1, 'c9541f7108897bf1833d168b4b3df15d82f2dd5c', 'tree', '\x313030363434202e6d6574616461746100218abba1699bfa0eb8016a25bffa0508ee592ab231303036343420536368656d61537472696e6700385f611a66be22a7816e96a7602a5b8e44a02bdd');
INSERT INTO thalweg.object VALUES (1, 'b2af016511c5c4e73e2ad4c1baeca50d9f968236', 'blob/deflate/510', '\x785e7d514d6bc3300cfd2b4567139a7d5cc2188c422f1dec07b8398858694c9c38c84eb710f2df27b785ecb0d607eba127bd27d933b434052834b0f7716fc999034d502aa8131666863371b0be872257600df5d10ac7a949ca428303253c838162bba819f016abd41ca781a000264718c8649fd84bb98233ba51881a5da0d54c6b30be2750db526988def804cbe5aedc07334e6ffab86676c8e608e5fb230f50f93fa295efb2da8dd6d48c1d7d7b6e33d1acb310d9f6a7552ff248f7274afe8fbca38d4e167c490b5a93804c220f6930622ac8957e52cf4ade56ae57055fd66d62439b134669836b90fcaea1aabd30c3d80dc25c83307bfb73c93b348658981b28e52ceacf772ebf524ea6d6');
INSERT INTO thalweg.object VALUES (1, '373d880759ad0f63e8b1cc1c646083c43f65136e', 'tree', '\x313030363434202e6d6574616461746100218abba1699bfa0eb8016a25bffa0508ee592ab231303036343420466f726573745472656500b2af016511c5c4e73e2ad4c1baeca50d9f968236');
INSERT INTO thalweg.object VALUES (1, '5b9f14f0fe3a5605eab2f351fe7e7e09b0292da0', 'blob', '\x7b2276657273696f6e223a312c2264617461223a5b5d2c226d61784964223a2d317d');
INSERT INTO thalweg.object VALUES (1, 'e5316defad63408b074a498d1fee88fc7a9cc547', 'tree', '\x313030363434202e6d6574616461746100218abba1699bfa0eb8016a25bffa0508ee592ab23130303634342044657461636865644669656c64496e646578426c6f62005b9f14f0fe3a5605eab2f351fe7e7e09b0292da0');
INSERT INTO thalweg.object VALUES (1, '96b4138bc1663c9a3c9732ea9e4113cb140ee366', 'tree', '\x34303030302044657461636865644669656c64496e64657800e5316defad63408b074a498d1fee88fc7a9cc547343030303020456469744d616e616765720065bbbecd1626d939e5e0676db4b8b41182428f71343030303020466f7265737400373d880759ad0f63e8b1cc1c646083c43f65136e343030303020536368656d6100c9541f7108897bf1833d168b4b3df15d82f2dd5c');
INSERT INTO thalweg.object VALUES (1, 'f4609199688ffb436814e45d759c21b09094c0be', 'blob', '\x7b2274797065223a2268747470733a2f2f67726170682e6d6963726f736f66742e636f6d2f74797065732f74726565222c22736e617073686f74466f726d617456657273696f6e223a22302e302e30222c227061636b61676556657273696f6e223a22302e312e30227d');
INSERT INTO thalweg.object VALUES (1, 'b45913027453e229e707e56bcea51765810f024c', 'tree', '\x313030363434202e6174747269627574657300f4609199688ffb436814e45d759c21b09094c0be313030363434202e6d6574616461746100218abba1699bfa0eb8016a25bffa0508ee592ab2343030303020696e64657865730096b4138bc1663c9a3c9732ea9e4113cb140ee366');
INSERT INTO thalweg.object VALUES (1, '8ee982647644e82708b2b4642189888ea864d92d', 'blob', '\x7b22626c6f6273223a5b5d2c22636f6e74656e74223a7b226f776e6572223a7b2274797065223a22506c61696e222c2276616c7565223a22416461227d7d7d');
INSERT INTO thalweg.object VALUES (1, 'd79f283667178028fb80ed3888627dacaf083924', 'blob', '\x7b2274797065223a2268747470733a2f2f67726170682e6d6963726f736f66742e636f6d2f74797065732f6d6170222c22736e617073686f74466f726d617456657273696f6e223a22302e32222c227061636b61676556657273696f6e223a22302e312e30227d');
INSERT INTO thalweg.object VALUES (1, '61006fd160126dfe9f96d15ef79956d62a719aae', 'tree', '\x313030363434202e6174747269627574657300d79f283667178028fb80ed3888627dacaf08392431303036343420686561646572008ee982647644e82708b2b4642189888ea864d92d');
INSERT INTO thalweg.object VALUES (1, 'a6e8a7796c166d0a347f63dae9ff1788a5c44a80', 'blob/deflate/293', '\x785e758eb10e824010447f856c4da185cdb56763a236d8118a959b7006b88bc75e4242f87741483411dbb7b36f66a0d2465767c24132542d9c9c9c414f6a97aea7856a1f9d90daaff40c5789d5964337c1434ae2859b6dba6dc8f08c7025aeb1bd23bcfbba2578432fd37f4ec7005321118ba4f1654d454a166c102e10362c4c6a201f2600a367e787e7033d0ca9354f6331db7f0abf46ffdf3b8e2fb1536760');
INSERT INTO thalweg.object VALUES (1, '41bb01c20b90ec4ad9c261e95907dff70d69857f', 'tree', '\x3130303634342068656164657200a6e8a7796c166d0a347f63dae9ff1788a5c44a80');
INSERT INTO thalweg.object VALUES (1, '76aa40239377aa35731374c0a46ebeb15c8f3492', 'blob', '\x7b2274797065223a2268747470733a2f2f67726170682e6d6963726f736f66742e636f6d2f74797065732f6d6572676554726565222c22736e617073686f74466f726d617456657273696f6e223a22302e31222c227061636b61676556657273696f6e223a22302e312e30227d');
INSERT INTO thalweg.object VALUES (1, 'e89429b271cb745e575c1aaa5df8248f08a35318', 'tree', '\x313030363434202e617474726962757465730076aa40239377aa35731374c0a46ebeb15c8f3492343030303020636f6e74656e740041bb01c20b90ec4ad9c261e95907dff70d69857f');
INSERT INTO thalweg.object VALUES (1, 'a45b788953250bfd6e052a8af88abde0c6376957', 'blob', '\x7b2276616c7565223a307d');
INSERT INTO thalweg.object VALUES (1, '47ea50fb29d7aaa1181f81c678c74b947b109dab', 'blob', '\x7b2274797065223a2268747470733a2f2f67726170682e6d6963726f736f66742e636f6d2f74797065732f636f756e746572222c22736e617073686f74466f726d617456657273696f6e223a22302e31222c227061636b61676556657273696f6e223a22302e312e30227d');
INSERT INTO thalweg.object VALUES (1, '5d3add8572b997dd737d51e7043271ac345ecd32', 'tree', '\x313030363434202e617474726962757465730047ea50fb29d7aaa1181f81c678c74b947b109dab3130303634342068656164657200a45b788953250bfd6e052a8af88abde0c6376957');
INSERT INTO thalweg.object VALUES (1, 'f39311cc21cd0c2ebf40677800a8033b1fd02404', 'blob', '\x7b22626c6f6273223a5b5d2c22636f6e74656e74223a7b7d7d');
INSERT INTO thalweg.object VALUES (1, 'feff8f361cc3696af17b83b4b163d82d0e70f6ae', 'tree', '\x313030363434202e6174747269627574657300d79f283667178028fb80ed3888627dacaf0839243130303634342068656164657200f39311cc21cd0c2ebf40677800a8033b1fd02404');
INSERT INTO thalweg.object VALUES (1, 'fabd9b64f19c6ca3769dfbf146275399e0f0cd47', 'tree', '\x3430303030205f4300b45913027453e229e707e56bcea51765810f024c3430303030205f450061006fd160126dfe9f96d15ef79956d62a719aae3430303030205f4700e89429b271cb745e575c1aaa5df8248f08a353183430303030205f49005d3add8572b997dd737d51e7043271ac345ecd323430303030205f4b00feff8f361cc3696af17b83b4b163d82d0e70f6ae343030303020726f6f740008038c5c5ba7587687f14a75c74c6015d6e7dcdd');
INSERT INTO thalweg.object VALUES (1, 'c35bbe00f9cb9ee99c8af3d4757411abdda3d8f3', 'blob', '\x7b22706b67223a225b5c22726f6f74444f5c225d222c2273756d6d617279466f726d617456657273696f6e223a322c226973526f6f744461746153746f7265223a747275657d');
INSERT INTO thalweg.object VALUES (1, '4365472b1f8e98b715a6a321b48cc47b2560652a', 'tree', '\x3430303030202e6368616e6e656c7300fabd9b64f19c6ca3769dfbf146275399e0f0cd47313030363434202e636f6d706f6e656e7400c35bbe00f9cb9ee99c8af3d4757411abdda3d8f3');
INSERT INTO thalweg.object VALUES (1, '140cefaa1a41c12bce9f4a7de332c990d08cf073', 'tree', '\x34303030302041004365472b1f8e98b715a6a321b48cc47b2560652a');
INSERT INTO thalweg.object VALUES (1, 'bac5980e45dc5ea9781eb390e385334af426a49e', 'blob/deflate/516', '\x785e5d51cb6ec23010fc973d2728ce0342ae14aa4aa58752f5eec41b6a29b6831f2d14e5dfbb8180507ddc7968667c86c622f7b832da73a9d1be07eda5c24fb44e1a0d15a433c6d82c81e83ff38368ce73d543c516cb6551a6d9a22c591e810b4a717b7a0baa464be8fdb23156717ff72660df6cc83458842a231aba11591f7b694fa3bf097eeba04a8b659a5c1e717e10fbb5e6758702aa96770e23f046d5ce1b8d0fa28cb1249f441e3b54e8ede9c93441a1f62fa485ac2d445b26795cf0b988f37a99c56521e6f15c14ac2ef21a59c1a937d5747c4f09cf14f010503778ab16b321023179ee9a2f547ca47d3f34b4d8eef00015a590ba3523aca49e36a04156a6eb787d193aa199c9cf5ebf6064e2b1ef642327eb717a6b3aa8bc0d54ba31aab7d7c55e7ff3db558ad57437766b04d9002589c0f4cfd6845eeafd7dbc51300cc31fa257aec6');
INSERT INTO thalweg.object VALUES (1, 'ff08cc9e4d6022729cd49bdfb0ddb4ccb3d4522f', 'blob', '\x5b5b22726f6f74444f4964222c2241225d5d');
INSERT INTO thalweg.object VALUES (1, '281a05982b6d4d03bc3df509ecdbc22a196cc69a', 'blob', '\x7b22656c656374696f6e53657175656e63654e756d626572223a307d');
INSERT INTO thalweg.object VALUES (1, 'de092a40e4ebbd54137db3265dcb0208614f9f5d', 'tree', '\x313030363434202e616c696173657300ff08cc9e4d6022729cd49bdfb0ddb4ccb3d4522f3430303030202e6368616e6e656c7300140cefaa1a41c12bce9f4a7de332c990d08cf073313030363434202e656c656374656453756d6d6172697a657200281a05982b6d4d03bc3df509ecdbc22a196cc69a313030363434202e6d6574616461746100bac5980e45dc5ea9781eb390e385334af426a49e');
INSERT INTO thalweg.object VALUES (1, '0050eb3b8e41f9ecdf14c2aa21706018474c3b78', 'blob', '\x7b226d696e696d756d53657175656e63654e756d626572223a302c2273657175656e63654e756d626572223a307d');
INSERT INTO thalweg.object VALUES (1, '0637a088a01e8ddab3bf3fa98dbe804cbde1a0dc', 'blob', '\x5b5d');
INSERT INTO thalweg.object VALUES (1, 'c730f7a6ff8c606cc2b7d083e5a9705bff0d7029', 'blob', '\x5b5b22636f6465222c7b226b6579223a22636f6465222c2276616c7565223a7b227061636b616765223a226e6f2d64796e616d69632d7061636b616765222c22636f6e666967223a7b7d7d2c22617070726f76616c53657175656e63654e756d626572223a302c22636f6d6d697453657175656e63654e756d626572223a302c2273657175656e63654e756d626572223a307d5d5d');
INSERT INTO thalweg.object VALUES (1, '90f3a64b8c17292ce0b72c359081749f121931ff', 'tree', '\x3130303634342061747472696275746573000050eb3b8e41f9ecdf14c2aa21706018474c3b783130303634342071756f72756d4d656d62657273000637a088a01e8ddab3bf3fa98dbe804cbde1a0dc3130303634342071756f72756d50726f706f73616c73000637a088a01e8ddab3bf3fa98dbe804cbde1a0dc3130303634342071756f72756d56616c75657300c730f7a6ff8c606cc2b7d083e5a9705bff0d7029');
INSERT INTO thalweg.object VALUES (1, '91d0a424a5a9cc633ea4916e9d9e87792cca1b6f', 'tree', '\x313030363434202e616c696173657300ff08cc9e4d6022729cd49bdfb0ddb4ccb3d4522f3430303030202e6368616e6e656c7300140cefaa1a41c12bce9f4a7de332c990d08cf073313030363434202e656c656374656453756d6d6172697a657200281a05982b6d4d03bc3df509ecdbc22a196cc69a313030363434202e6d6574616461746100bac5980e45dc5ea9781eb390e385334af426a49e3430303030202e70726f746f636f6c0090f3a64b8c17292ce0b72c359081749f121931ff');
INSERT INTO thalweg.object VALUES (1, '5ee7c80c9768060cbe94f917c46462105bb1596a', 'commit', '\x7472656520393164306134323461356139636336333365613439313665396439653837373932636361316236660a617574686f72205468616c776567203c7468616c776567406c6f63616c686f73743e2031373939353832333738202b303030300a636f6d6d6974746572205468616c776567203c7468616c776567406c6f63616c686f73743e2031373939353832333738202b303030300a0a4e657720646f63756d656e740a0a43726561746f723a207b226964223a22616461222c226e616d65223a22416461227d0a');
INSERT INTO thalweg.op VALUES (1, 1, true, 473, '{"clientId":null,"clientSequenceNumber":-1,"contents":null,"minimumSequenceNumber":0,"referenceSequenceNumber":-1,"sequenceNumber":1,"timestamp":1799582379101,"type":"join","data":"{\"clientId\":\"6ec3b434-7d4a-46d4-b9f3-1fd85879fdcc\",\"detail\":{\"details\":{\"capabilities\":{\"interactive\":true},\"environment\":\"thalweg; fallback summaries\"},\"permission\":[],\"scopes\":[\"doc:read\",\"doc:write\"],\"user\":{\"id\":\"ada\",\"name\":\"Ada\"},\"mode\":\"write\"}}"}');
INSERT INTO thalweg.op VALUES (1, 2, false, 3490, '{"clientId":"6ec3b434-7d4a-46d4-b9f3-1fd85879fdcc","clientSequenceNumber":1,"contents":"{\"type\":\"groupedBatch\",\"contents\":[{\"contents\":{\"type\":\"idAllocation\",\"contents\":{\"sessionId\":\"cff0d246-9cdd-43fa-b4d3-3beec4a056f2\",\"ids\":{\"firstGenCount\":1,\"count\":257,\"requestedClusterSize\":512,\"localIdRanges\":[[1,257]]}}},\"metadata\":{\"batch\":true,\"batchId\":\"ae6c64ef-15d3-422a-944b-9933d6dd9ef1_[-1]\"}},{\"contents\":{\"type\":\"component\",\"contents\":{\"address\":\"A\",\"contents\":{\"content\":{\"address\":\"_C\",\"contents\":{\"revision\":-2,\"originatorId\":\"cff0d246-9cdd-43fa-b4d3-3beec4a056f2\",\"changeset\":[{\"data\":{\"maxId\":8,\"changes\":[{\"fieldKey\":\"rootFieldKey\",\"fieldKind\":\"ModularEditBuilder.Generic\",\"change\":[[0,{\"fieldChanges\":[{\"fieldKey\":\"todo\",\"fieldKind\":\"ModularEditBuilder.Generic\",\"change\":[[0,{\"fieldChanges\":[{\"fieldKey\":\"\",\"fieldKind\":\"Sequence\",\"change\":[{\"count\":1,\"effect\":{\"moveOut\":{\"id\":5}},\"changes\":{\"fieldChanges\":[{\"fieldKey\":\"title\",\"fieldKind\":\"Value\",\"change\":{\"r\":{\"e\":false,\"d\":8,\"s\":7}}}]}},{\"count\":2},{\"count\":1,\"effect\":{\"insert\":{\"id\":0}},\"cellId\":0,\"changes\":{\"fieldChanges\":[{\"fieldKey\":\"title\",\"fieldKind\":\"Value\",\"change\":{\"r\":{\"e\":false,\"d\":2,\"s\":1}}}]}},{\"count\":1,\"effect\":{\"remove\":{\"id\":4}},\"cellId\":3}]}]}]]},{\"fieldKey\":\"done\",\"fieldKind\":\"ModularEditBuilder.Generic\",\"change\":[[0,{\"fieldChanges\":[{\"fieldKey\":\"\",\"fieldKind\":\"Sequence\",\"change\":[{\"count\":1,\"effect\":{\"moveIn\":{\"id\":5}},\"cellId\":6}]}]}]]}]}]]}],\"builds\":{\"builds\":[[[[0,0],[3,1],[7,2]]]],\"trees\":{\"version\":1,\"identifiers\":[],\"shapes\":[{\"d\":0},{\"a\":0},{\"c\":{\"type\":\"com.fluidframework.leaf.string\",\"value\":true}},{\"c\":{\"type\":\"released.Card\",\"value\":false,\"fields\":[[\"title\",2],[\"id\",2]]}}],\"data\":[[1,[3,\"Paint\",\"buoy\",2,\"Paint the buoy\"]],[1,[3,\"Added by mistake\",\"slip\"]],[1,[2,\"Oiled the gate\"]]]}}}}],\"version\":3}},\"type\":\"op\"}}}},{\"contents\":{\"type\":\"component\",\"contents\":{\"address\":\"A\",\"contents\":{\"content\":{\"address\":\"_I\",\"contents\":{\"type\":\"increment\",\"incrementAmount\":1}},\"type\":\"op\"}}}},{\"contents\":{\"type\":\"component\",\"contents\":{\"address\":\"A\",\"contents\":{\"content\":{\"address\":\"_C\",\"contents\":{\"revision\":-3,\"originatorId\":\"cff0d246-9cdd-43fa-b4d3-3beec4a056f2\",\"changeset\":[{\"data\":{\"maxId\":3,\"changes\":[{\"fieldKey\":\"rootFieldKey\",\"fieldKind\":\"ModularEditBuilder.Generic\",\"change\":[[0,{\"fieldChanges\":[{\"fieldKey\":\"todo\",\"fieldKind\":\"ModularEditBuilder.Generic\",\"change\":[[0,{\"fieldChanges\":[{\"fieldKey\":\"\",\"fieldKind\":\"ModularEditBuilder.Generic\",\"change\":[[0,{\"fieldChanges\":[{\"fieldKey\":\"title\",\"fieldKind\":\"Value\",\"change\":{\"r\":{\"e\":false,\"d\":3,\"s\":2}}}]}]]}]}]]}]}]]}],\"builds\":{\"builds\":[[[[0,0],[2,1]]]],\"trees\":{\"version\":1,\"identifiers\":[],\"shapes\":[{\"d\":0},{\"a\":0},{\"c\":{\"type\":\"com.fluidframework.leaf.string\",\"value\":true}}],\"data\":[[1,[2,\"Check\"]],[1,[2,\"Check both pumps\"]]]}}}}],\"version\":3}},\"type\":\"op\"}}},\"metadata\":{\"batch\":false}}]}","metadata":{"batchId":"ae6c64ef-15d3-422a-944b-9933d6dd9ef1_[-1]","groupedOpCount":4},"minimumSequenceNumber":1,"referenceSequenceNumber":1,"sequenceNumber":2,"timestamp":1799582379184,"type":"op"}');
INSERT INTO thalweg.op VALUES (1, 3, false, 173, '{"clientId":null,"clientSequenceNumber":-1,"contents":null,"minimumSequenceNumber":2,"referenceSequenceNumber":-1,"sequenceNumber":3,"timestamp":1799582381429,"type":"noop"}');
INSERT INTO thalweg.ref VALUES (1, 'plan', '5ee7c80c9768060cbe94f917c46462105bb1596a');
INSERT INTO thalweg.single_service VALUES ('bb089558-b45e-4f01-bb3b-803fa70975cf', 'process 27912 on vm', '2027-01-10 11:59:44.311144+00', false, false, false);
INSERT INTO thalweg.single_service VALUES ('d19c05e8-2a11-4498-8f97-18e3a5f64959', 'process 27983 on vm, which asks for the documents', '2027-01-10 11:59:45.829047+00', false, false, true);
INSERT INTO thalweg.thalweg_record VALUES (1, 1, 937327363, '\x66323838656663382d633966642d343662622d393165322d363162373439326332646439');
INSERT INTO thalweg.thalweg_stream OVERRIDING SYSTEM VALUE VALUES (1, 'service-id', 0, 1, NULL, NULL, NULL);
SELECT pg_catalog.setval('thalweg.changed_document_key_seq', 1, false);
SELECT pg_catalog.setval('thalweg.document_key_seq', 1, true);
SELECT pg_catalog.setval('thalweg.feed_key_seq', 1, false);
SELECT pg_catalog.setval('thalweg.thalweg_stream_id_seq', 1, true);
ALTER TABLE ONLY thalweg.account_addition_history
    ADD CONSTRAINT account_addition_history_pk PRIMARY KEY (installed_rank);
ALTER TABLE ONLY thalweg.account_address
    ADD CONSTRAINT account_address_pkey PRIMARY KEY (name);
ALTER TABLE ONLY thalweg.account_code
    ADD CONSTRAINT account_code_pkey PRIMARY KEY (hash);
ALTER TABLE ONLY thalweg.account_console
    ADD CONSTRAINT account_console_pkey PRIMARY KEY (id, node);
ALTER TABLE ONLY thalweg.account_document_invitation
    ADD CONSTRAINT account_document_invitation_id_key UNIQUE (id);
ALTER TABLE ONLY thalweg.account_document_invitation
    ADD CONSTRAINT account_document_invitation_pkey PRIMARY KEY (hash);
ALTER TABLE ONLY thalweg.account_document_member
    ADD CONSTRAINT account_document_member_pkey PRIMARY KEY (tenant_id, document_id, user_id);
ALTER TABLE ONLY thalweg.account_document
    ADD CONSTRAINT account_document_pkey PRIMARY KEY (tenant_id, document_id);
ALTER TABLE ONLY thalweg.account_history
    ADD CONSTRAINT account_history_pk PRIMARY KEY (installed_rank);
ALTER TABLE ONLY thalweg.account_identity
    ADD CONSTRAINT account_identity_pkey PRIMARY KEY (provider, subject);
ALTER TABLE ONLY thalweg.account_invitation
    ADD CONSTRAINT account_invitation_id_key UNIQUE (id);
ALTER TABLE ONLY thalweg.account_invitation_issuer
    ADD CONSTRAINT account_invitation_issuer_pkey PRIMARY KEY (hash);
ALTER TABLE ONLY thalweg.account_invitation
    ADD CONSTRAINT account_invitation_pkey PRIMARY KEY (hash);
ALTER TABLE ONLY thalweg.account_lock
    ADD CONSTRAINT account_lock_pkey PRIMARY KEY (user_id);
ALTER TABLE ONLY thalweg.account_member
    ADD CONSTRAINT account_member_pkey PRIMARY KEY (tenant_id, user_id);
ALTER TABLE ONLY thalweg.account_node
    ADD CONSTRAINT account_node_pkey PRIMARY KEY (id);
ALTER TABLE ONLY thalweg.account_provider
    ADD CONSTRAINT account_provider_pkey PRIMARY KEY (name);
ALTER TABLE ONLY thalweg.account_revision
    ADD CONSTRAINT account_revision_pkey PRIMARY KEY (name);
ALTER TABLE ONLY thalweg.account_revocation
    ADD CONSTRAINT account_revocation_pkey PRIMARY KEY (user_id, tenant_id, document_id, session_id, cause);
ALTER TABLE ONLY thalweg.account_secret
    ADD CONSTRAINT account_secret_pkey PRIMARY KEY (hash);
ALTER TABLE ONLY thalweg.account_session
    ADD CONSTRAINT account_session_id_key UNIQUE (id);
ALTER TABLE ONLY thalweg.account_session
    ADD CONSTRAINT account_session_pkey PRIMARY KEY (hash);
ALTER TABLE ONLY thalweg.account_tenant
    ADD CONSTRAINT account_tenant_pkey PRIMARY KEY (id);
ALTER TABLE ONLY thalweg.account_user
    ADD CONSTRAINT account_user_email_key UNIQUE (email);
ALTER TABLE ONLY thalweg.account_user
    ADD CONSTRAINT account_user_pkey PRIMARY KEY (id);
ALTER TABLE ONLY thalweg.account_webhook_attempt
    ADD CONSTRAINT account_webhook_attempt_pkey PRIMARY KEY (webhook_id, event_id, started, number);
ALTER TABLE ONLY thalweg.account_webhook_delivery
    ADD CONSTRAINT account_webhook_delivery_pkey PRIMARY KEY (webhook_id, event_id);
ALTER TABLE ONLY thalweg.account_webhook_details
    ADD CONSTRAINT account_webhook_details_pkey PRIMARY KEY (webhook_id);
ALTER TABLE ONLY thalweg.account_webhook_document
    ADD CONSTRAINT account_webhook_document_pkey PRIMARY KEY (tenant_id, document_id);
ALTER TABLE ONLY thalweg.account_webhook_local_first
    ADD CONSTRAINT account_webhook_local_first_pkey PRIMARY KEY (tenant_id, document_id);
ALTER TABLE ONLY thalweg.account_webhook
    ADD CONSTRAINT account_webhook_pkey PRIMARY KEY (id);
ALTER TABLE ONLY thalweg.account_webhook_repetition
    ADD CONSTRAINT account_webhook_repetition_pkey PRIMARY KEY (webhook_id, event_id);
ALTER TABLE ONLY thalweg.account_webhook_service
    ADD CONSTRAINT account_webhook_service_pkey PRIMARY KEY (id);
ALTER TABLE ONLY thalweg.addition_migration
    ADD CONSTRAINT addition_migration_pk PRIMARY KEY (installed_rank);
ALTER TABLE ONLY thalweg.attachment_bucket
    ADD CONSTRAINT attachment_bucket_pkey PRIMARY KEY (marker);
ALTER TABLE ONLY thalweg.attachment_key
    ADD CONSTRAINT attachment_key_pkey PRIMARY KEY (key);
ALTER TABLE ONLY thalweg.changed_document
    ADD CONSTRAINT changed_document_pkey PRIMARY KEY (key);
ALTER TABLE ONLY thalweg.cluster_node
    ADD CONSTRAINT cluster_node_pkey PRIMARY KEY (address);
ALTER TABLE ONLY thalweg.cluster_removal
    ADD CONSTRAINT cluster_removal_pkey PRIMARY KEY (node);
ALTER TABLE ONLY thalweg.document_migration
    ADD CONSTRAINT document_migration_pk PRIMARY KEY (installed_rank);
ALTER TABLE ONLY thalweg.document
    ADD CONSTRAINT document_pkey PRIMARY KEY (key);
ALTER TABLE ONLY thalweg.document
    ADD CONSTRAINT document_tenant_id_key UNIQUE (tenant, id);
ALTER TABLE ONLY thalweg.feed_entry
    ADD CONSTRAINT feed_entry_pkey PRIMARY KEY (feed, id);
ALTER TABLE ONLY thalweg.feed
    ADD CONSTRAINT feed_pkey PRIMARY KEY (key);
ALTER TABLE ONLY thalweg.feed
    ADD CONSTRAINT feed_tenant_name_key UNIQUE (tenant, name);
ALTER TABLE ONLY thalweg.node_release
    ADD CONSTRAINT node_release_pkey PRIMARY KEY (id);
ALTER TABLE ONLY thalweg.object
    ADD CONSTRAINT object_pkey PRIMARY KEY (document, id);
ALTER TABLE ONLY thalweg.op
    ADD CONSTRAINT op_pkey PRIMARY KEY (document, seq);
ALTER TABLE ONLY thalweg.op_segment
    ADD CONSTRAINT op_segment_pkey PRIMARY KEY (document, last_seq);
ALTER TABLE ONLY thalweg.ref
    ADD CONSTRAINT ref_pkey PRIMARY KEY (document, name);
ALTER TABLE ONLY thalweg.single_service
    ADD CONSTRAINT single_service_pkey PRIMARY KEY (id);
ALTER TABLE ONLY thalweg.thalweg_record
    ADD CONSTRAINT thalweg_record_pkey PRIMARY KEY (stream, version);
ALTER TABLE ONLY thalweg.thalweg_stream
    ADD CONSTRAINT thalweg_stream_name_key UNIQUE (name);
ALTER TABLE ONLY thalweg.thalweg_stream
    ADD CONSTRAINT thalweg_stream_pkey PRIMARY KEY (id);
ALTER TABLE ONLY thalweg.upload
    ADD CONSTRAINT upload_pkey PRIMARY KEY (document, id);
CREATE INDEX account_addition_history_s_idx ON thalweg.account_addition_history USING btree (success);
CREATE INDEX account_document_creator ON thalweg.account_document USING btree (creator);
CREATE INDEX account_document_invitation_document ON thalweg.account_document_invitation USING btree (tenant_id, document_id);
CREATE INDEX account_document_member_user ON thalweg.account_document_member USING btree (user_id, tenant_id, document_id);
CREATE INDEX account_history_s_idx ON thalweg.account_history USING btree (success);
CREATE INDEX account_member_user ON thalweg.account_member USING btree (user_id);
CREATE INDEX account_revocation_revision ON thalweg.account_revocation USING btree (revision);
CREATE INDEX account_secret_expires ON thalweg.account_secret USING btree (expires);
CREATE INDEX account_secret_user ON thalweg.account_secret USING btree (user_id);
CREATE INDEX account_session_user ON thalweg.account_session USING btree (user_id);
CREATE INDEX account_webhook_delivery_created ON thalweg.account_webhook_delivery USING btree (webhook_id, created);
CREATE INDEX account_webhook_delivery_finished ON thalweg.account_webhook_delivery USING btree (finished) WHERE (finished IS NOT NULL);
CREATE INDEX account_webhook_delivery_next ON thalweg.account_webhook_delivery USING btree (next_attempt) WHERE (next_attempt IS NOT NULL);
CREATE INDEX account_webhook_document_service ON thalweg.account_webhook_document USING btree (service);
CREATE INDEX account_webhook_local_first_service ON thalweg.account_webhook_local_first USING btree (service);
CREATE INDEX account_webhook_tenant ON thalweg.account_webhook USING btree (tenant_id);
CREATE INDEX addition_migration_s_idx ON thalweg.addition_migration USING btree (success);
CREATE INDEX attachment_key_due ON thalweg.attachment_key USING btree (state, since) WHERE (state <> 'used'::text);
CREATE INDEX attachment_key_owner ON thalweg.attachment_key USING btree (tenant, document) WHERE (state <> 'used'::text);
CREATE INDEX document_changed ON thalweg.document USING btree (tenant) WHERE changed;
CREATE INDEX document_migration_s_idx ON thalweg.document_migration USING btree (success);
CREATE INDEX feed_entry_pending ON thalweg.feed_entry USING btree (feed, id) WHERE (mark <> handled);
CREATE INDEX op_quorum ON thalweg.op USING btree (document, seq) WHERE quorum;
CREATE INDEX thalweg_stream_order ON thalweg.thalweg_stream USING btree (name COLLATE "C");
CREATE TRIGGER attachment_deleted AFTER DELETE ON thalweg.object FOR EACH ROW WHEN ((old.kind ~~ 'blob/external/%'::text)) EXECUTE FUNCTION thalweg.release_attachment_key();
CREATE TRIGGER attachment_replaced AFTER UPDATE ON thalweg.object FOR EACH ROW WHEN (((old.kind ~~ 'blob/external/%'::text) AND (old.bytes <> new.bytes))) EXECUTE FUNCTION thalweg.release_attachment_key();
CREATE TRIGGER feed_deleted AFTER DELETE ON thalweg.document FOR EACH ROW EXECUTE FUNCTION thalweg.note_deleted_document();
ALTER TABLE ONLY thalweg.account_document
    ADD CONSTRAINT account_document_creator_fkey FOREIGN KEY (creator) REFERENCES thalweg.account_user(id) ON DELETE SET NULL;
ALTER TABLE ONLY thalweg.account_document_invitation
    ADD CONSTRAINT account_document_invitation_inviter_fkey FOREIGN KEY (inviter) REFERENCES thalweg.account_user(id) ON DELETE CASCADE;
ALTER TABLE ONLY thalweg.account_document_invitation
    ADD CONSTRAINT account_document_invitation_tenant_id_document_id_fkey FOREIGN KEY (tenant_id, document_id) REFERENCES thalweg.account_document(tenant_id, document_id) ON DELETE CASCADE;
ALTER TABLE ONLY thalweg.account_document_member
    ADD CONSTRAINT account_document_member_tenant_id_document_id_fkey FOREIGN KEY (tenant_id, document_id) REFERENCES thalweg.account_document(tenant_id, document_id) ON DELETE CASCADE;
ALTER TABLE ONLY thalweg.account_document_member
    ADD CONSTRAINT account_document_member_user_id_fkey FOREIGN KEY (user_id) REFERENCES thalweg.account_user(id) ON DELETE CASCADE;
ALTER TABLE ONLY thalweg.account_document
    ADD CONSTRAINT account_document_tenant_id_fkey FOREIGN KEY (tenant_id) REFERENCES thalweg.account_tenant(id) ON DELETE CASCADE;
ALTER TABLE ONLY thalweg.account_identity
    ADD CONSTRAINT account_identity_user_id_fkey FOREIGN KEY (user_id) REFERENCES thalweg.account_user(id) ON DELETE CASCADE;
ALTER TABLE ONLY thalweg.account_invitation_issuer
    ADD CONSTRAINT account_invitation_issuer_hash_fkey FOREIGN KEY (hash) REFERENCES thalweg.account_invitation(hash) ON DELETE CASCADE;
ALTER TABLE ONLY thalweg.account_invitation
    ADD CONSTRAINT account_invitation_tenant_id_fkey FOREIGN KEY (tenant_id) REFERENCES thalweg.account_tenant(id);
ALTER TABLE ONLY thalweg.account_lock
    ADD CONSTRAINT account_lock_user_id_fkey FOREIGN KEY (user_id) REFERENCES thalweg.account_user(id) ON DELETE CASCADE;
ALTER TABLE ONLY thalweg.account_member
    ADD CONSTRAINT account_member_tenant_id_fkey FOREIGN KEY (tenant_id) REFERENCES thalweg.account_tenant(id);
ALTER TABLE ONLY thalweg.account_member
    ADD CONSTRAINT account_member_user_id_fkey FOREIGN KEY (user_id) REFERENCES thalweg.account_user(id) ON DELETE CASCADE;
ALTER TABLE ONLY thalweg.account_secret
    ADD CONSTRAINT account_secret_user_id_fkey FOREIGN KEY (user_id) REFERENCES thalweg.account_user(id) ON DELETE CASCADE;
ALTER TABLE ONLY thalweg.account_session
    ADD CONSTRAINT account_session_user_id_fkey FOREIGN KEY (user_id) REFERENCES thalweg.account_user(id) ON DELETE CASCADE;
ALTER TABLE ONLY thalweg.account_webhook_attempt
    ADD CONSTRAINT account_webhook_attempt_webhook_id_event_id_fkey FOREIGN KEY (webhook_id, event_id) REFERENCES thalweg.account_webhook_delivery(webhook_id, event_id) ON DELETE CASCADE;
ALTER TABLE ONLY thalweg.account_webhook_delivery
    ADD CONSTRAINT account_webhook_delivery_webhook_id_fkey FOREIGN KEY (webhook_id) REFERENCES thalweg.account_webhook(id) ON DELETE CASCADE;
ALTER TABLE ONLY thalweg.account_webhook_details
    ADD CONSTRAINT account_webhook_details_webhook_id_fkey FOREIGN KEY (webhook_id) REFERENCES thalweg.account_webhook(id) ON DELETE CASCADE;
ALTER TABLE ONLY thalweg.account_webhook_document
    ADD CONSTRAINT account_webhook_document_tenant_id_fkey FOREIGN KEY (tenant_id) REFERENCES thalweg.account_tenant(id);
ALTER TABLE ONLY thalweg.account_webhook_repetition
    ADD CONSTRAINT account_webhook_repetition_webhook_id_event_id_fkey FOREIGN KEY (webhook_id, event_id) REFERENCES thalweg.account_webhook_delivery(webhook_id, event_id) ON DELETE CASCADE;
ALTER TABLE ONLY thalweg.account_webhook
    ADD CONSTRAINT account_webhook_tenant_id_fkey FOREIGN KEY (tenant_id) REFERENCES thalweg.account_tenant(id);
ALTER TABLE ONLY thalweg.object
    ADD CONSTRAINT object_document_fkey FOREIGN KEY (document) REFERENCES thalweg.document(key) ON DELETE CASCADE;
ALTER TABLE ONLY thalweg.op_segment
    ADD CONSTRAINT op_segment_document_fkey FOREIGN KEY (document) REFERENCES thalweg.document(key) ON DELETE CASCADE;
ALTER TABLE ONLY thalweg.ref
    ADD CONSTRAINT ref_document_fkey FOREIGN KEY (document) REFERENCES thalweg.document(key) ON DELETE CASCADE;
ALTER TABLE ONLY thalweg.upload
    ADD CONSTRAINT upload_document_fkey FOREIGN KEY (document) REFERENCES thalweg.document(key) ON DELETE CASCADE;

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
INSERT INTO thalweg.account_addition_history VALUES (1, '0', '<< Flyway Baseline >>', 'BASELINE', '<< Flyway Baseline >>', NULL, 'postgres', '2027-01-08 13:07:03.751857', 0, true);
INSERT INTO thalweg.account_addition_history VALUES (2, '1', 'access', 'SQL', 'V1__access.sql', 1224332817, 'postgres', '2027-01-08 13:07:03.770831', 23, true);
INSERT INTO thalweg.account_addition_history VALUES (3, '2', 'local first webhooks', 'SQL', 'V2__local_first_webhooks.sql', -241328852, 'postgres', '2027-01-08 13:07:03.805204', 7, true);
INSERT INTO thalweg.account_addition_history VALUES (4, '3', 'issuers and locks', 'SQL', 'V3__issuers_and_locks.sql', 152477864, 'postgres', '2027-01-08 13:07:03.818832', 9, true);
INSERT INTO thalweg.account_code VALUES ('b373349afd3e42c01f0758449c64720bde8e1493bba931e2222134d4fa2a73ac', 1799414224855);
INSERT INTO thalweg.account_code VALUES ('bf81771057859aea1e78d714fd49cab3293594f9bee94ce99e0c435337bde243', 1799414240704);
INSERT INTO thalweg.account_history VALUES (1, '0', '<< Flyway Baseline >>', 'BASELINE', '<< Flyway Baseline >>', NULL, 'postgres', '2027-01-08 13:07:03.521374', 0, true);
INSERT INTO thalweg.account_history VALUES (2, '1', 'accounts', 'SQL', 'V1__accounts.sql', -657925458, 'postgres', '2027-01-08 13:07:03.551632', 28, true);
INSERT INTO thalweg.account_history VALUES (3, '2', 'webhooks', 'SQL', 'V2__webhooks.sql', 1105589847, 'postgres', '2027-01-08 13:07:03.598307', 26, true);
INSERT INTO thalweg.account_history VALUES (4, '3', 'administrators', 'SQL', 'V3__administrators.sql', 1164946730, 'postgres', '2027-01-08 13:07:03.6477', 9, true);
INSERT INTO thalweg.account_invitation VALUES ('c29d63b20cdda6b8be4fd7f986f21b0beec7b745dec0ee85b93004d491c134c7', 'bAqN5K2YGLQNnFrc', 'harbour', 'member', 1800018427299);
INSERT INTO thalweg.account_invitation VALUES ('5f3f6001b6e0c8440de29e05007f784a76ea7c72d1668643b4daa3a2f96921e1', 'KxdCi4wjHhpK22Mp', 'harbour', 'viewer', 1800018427375);
INSERT INTO thalweg.account_invitation_issuer VALUES ('c29d63b20cdda6b8be4fd7f986f21b0beec7b745dec0ee85b93004d491c134c7', 'usr_D68qHNbN_f4GfC8A');
INSERT INTO thalweg.account_invitation_issuer VALUES ('5f3f6001b6e0c8440de29e05007f784a76ea7c72d1668643b4daa3a2f96921e1', NULL);
INSERT INTO thalweg.account_lock VALUES ('usr_W3eWnWO6HqpKEK8c');
INSERT INTO thalweg.account_member VALUES ('harbour', 'usr_RWHkMi-cM0IZInlO', 'owner');
INSERT INTO thalweg.account_member VALUES ('harbour', 'usr_D68qHNbN_f4GfC8A', 'admin');
INSERT INTO thalweg.account_node VALUES ('gskLzJ-eaUaSZjzV', 1799413627399, 1799413639663);
INSERT INTO thalweg.account_node VALUES ('4lqVOlt5ctkgWwqr', 1799413627399, 1799413644150);
INSERT INTO thalweg.account_provider VALUES ('github', 'https://github.com');
INSERT INTO thalweg.account_revision VALUES ('keys', 1799413626482);
INSERT INTO thalweg.account_revision VALUES ('access', 1799413627399);
INSERT INTO thalweg.account_revocation VALUES ('usr_W3eWnWO6HqpKEK8c', '', '', '', 'REVOKED', 1799413627400, 1799413627399);
INSERT INTO thalweg.account_session VALUES ('00c267c347b2e4bab1e19fb17193ad8370a366eba015424c45d4a13a3544af10', 'JNuUjq0LI0HR6b35', 'usr_D68qHNbN_f4GfC8A', 'Java-http-client/25.0.3', 1799413626953, 1802005626953);
INSERT INTO thalweg.account_session VALUES ('bde08fbf789b6acaae8e8b398e5ff8a3e42bf8f26ec1904eea9a45467cfde65c', 'YOmx2kv7gqNSObmj', 'usr_-zpdDzw9YFOeZ3BZ', 'Java-http-client/25.0.3', 1799413627273, 1802005627273);
INSERT INTO thalweg.account_tenant VALUES ('harbour', 'harbour', 'XqL34njym6GUPU2yqZ8kvq_uFVFJeffJBFRCgiWPIrI', 'tLtqKnUoI5YPqxEMEw6_ydZUpywPCCUHUr1P-yKAVXk', 1799413626480, NULL);
INSERT INTO thalweg.account_user VALUES ('usr_RWHkMi-cM0IZInlO', 'ada', 'ada@example.org', '$argon2id$v=19$m=19456,t=2,p=1$MrVnekZ6HwRwXemmm4JaziHe7m/SJi5eWeZayioDdfsP+D0hG3N59qVkJeCvNgfEGwZokPktifALxvRxxHbleg$JVc5hftoQb1knSmnt717ZAZQ9RWaQ1vrcCvd3hApF7w', 1799413625345, 0);
INSERT INTO thalweg.account_user VALUES ('usr_D68qHNbN_f4GfC8A', 'bob', 'bob@example.org', '$argon2id$v=19$m=19456,t=2,p=1$5EnY+gGKuDhIfp0gOcdymH2xa/PKWrhuZpJo33+lthrm43BppxsmHV1OLl3O3Oyhz0gzRgHfm+L2HPwcSabNww$GmlJO8rTTBVZfpIMVNmBDzmqx2SEwurre1UHRfYSoYg', 1799413625735, 0);
INSERT INTO thalweg.account_user VALUES ('usr_-zpdDzw9YFOeZ3BZ', 'dora', 'dora@example.org', '$argon2id$v=19$m=19456,t=2,p=1$53lHjT4lsFBkTe67rv2L8+3MA4OAzgsnR175SL3RhKIVVDFi1tse78q2PM8yuaPl/1ePFuwp0Dm40NmpPX1Trw$eY53qwEMHcdX4d9ruaP6vhE3tfOtEwvLLANr9X9rq/0', 1799413626243, 0);
INSERT INTO thalweg.account_user VALUES ('usr_W3eWnWO6HqpKEK8c', 'cy', 'cy@example.org', '$argon2id$v=19$m=19456,t=2,p=1$mOUY4gWMZmhqyH6xS5nzO7s5WG9MDcV8uzNszW245xu18EXz/7Pi1Lez0Izsr+by0CBO85frVcPg6zUNXDDATQ$R30D3KbWV+n5yqgFEOXYjxzQFrlZ5ERG5frcUiUsadE', 1799413626002, 0);
INSERT INTO thalweg.addition_migration VALUES (1, '0', '<< Flyway Baseline >>', 'BASELINE', '<< Flyway Baseline >>', NULL, 'postgres', '2027-01-08 13:07:02.959612', 0, true);
INSERT INTO thalweg.addition_migration VALUES (2, '1', 'services', 'SQL', 'V1__services.sql', -731022151, 'postgres', '2027-01-08 13:07:02.98091', 3, true);
INSERT INTO thalweg.addition_migration VALUES (3, '2', 'removals', 'SQL', 'V2__removals.sql', 287579479, 'postgres', '2027-01-08 13:07:02.99993', 7, true);
INSERT INTO thalweg.addition_migration VALUES (4, '3', 'segments', 'SQL', 'V3__segments.sql', 23188509, 'postgres', '2027-01-08 13:07:03.015627', 11, true);
INSERT INTO thalweg.addition_migration VALUES (5, '4', 'feeds', 'SQL', 'V4__feeds.sql', 890098159, 'postgres', '2027-01-08 13:07:03.042104', 18, true);
INSERT INTO thalweg.addition_migration VALUES (6, '5', 'keys', 'SQL', 'V5__keys.sql', -1788152133, 'postgres', '2027-01-08 13:07:03.082625', 6, true);
INSERT INTO thalweg.addition_migration VALUES (7, '6', 'feeds of all tenants', 'SQL', 'V6__feeds_of_all_tenants.sql', -380980376, 'postgres', '2027-01-08 13:07:03.096227', 5, true);
INSERT INTO thalweg.addition_migration VALUES (8, '7', 'attachments', 'SQL', 'V7__attachments.sql', 1000797633, 'postgres', '2027-01-08 13:07:03.126253', 11, true);
INSERT INTO thalweg.addition_migration VALUES (9, '8', 'copies', 'SQL', 'V8__copies.sql', 831833897, 'postgres', '2027-01-08 13:07:03.158824', 3, true);
INSERT INTO thalweg.addition_migration VALUES (10, '9', 'feed starts', 'SQL', 'V9__feed_starts.sql', -248097684, 'postgres', '2027-01-08 13:07:03.178475', 3, true);
INSERT INTO thalweg.addition_migration VALUES (11, '10', 'lease', 'SQL', 'V10__lease.sql', 1299193892, 'postgres', '2027-01-08 13:07:03.196464', 4, true);
INSERT INTO thalweg.attachment_bucket VALUES ('database-787c662e3887ac00', true, '', '', 'new', '2027-01-08 13:07:03.158824+00');
INSERT INTO thalweg.cluster_node VALUES ('127.0.0.1:7072', '2027-01-08 13:07:27.917287+00', 'MIIBHjCBxAIBATAKBggqhkjOPQQDAjAaMRgwFgYDVQQDEw9UaGFsd2VnIGNsdXN0ZXIwIBcNNzAwMTAxMDAwMDAwWhgPOTk5OTEyMzEyMzU5NTlaMBoxGDAWBgNVBAMTD1RoYWx3ZWcgY2x1c3RlcjBZMBMGByqGSM49AgEGCCqGSM49AwEHA0IABL2n1cZK/nIjGW1cucglDqn71WBuFBYUrSBmRNMS9TnqZJbxrMVta0UnRmuLG/F7eZrRfy13dgi+JURsyT/g2YYwCgYIKoZIzj0EAwIDSQAwRgIhAN3mRU1OSKR72T1OlvGpt53HejymDTpt85wNCkAkmqMVAiEA39iODaOi9zZpxyMi8JPo9lhrAlv2eBpmyj7yVYaYkQAwQQIBADATBgcqhkjOPQIBBggqhkjOPQMBBwQnMCUCAQEEIGQ29d6eJ8Az22XtXkeGdZ+7cXIDCjRcvoVhBr9EKIk9', true, true, '1799413619.862319 13695 16450');
INSERT INTO thalweg.document OVERRIDING SYSTEM VALUE VALUES (1, 'tinylicious', 'talk-1', 1799413628056, 4426912222132957117, 11, '{"sequenceNumber":11,"minimumSequenceNumber":11,"announced":11,"writers":[]}', 5, DEFAULT);
INSERT INTO thalweg.document OVERRIDING SYSTEM VALUE VALUES (2, 'tinylicious', 'talk-2', 1799413635554, 3315784737697226782, 7, '{"sequenceNumber":7,"minimumSequenceNumber":7,"announced":7,"writers":[]}', -1, DEFAULT);
INSERT INTO thalweg.document_migration VALUES (0, NULL, '<< Flyway Schema Creation >>', 'SCHEMA', '"thalweg"', NULL, 'postgres', '2027-01-08 13:07:02.670859', 0, true);
INSERT INTO thalweg.document_migration VALUES (1, '1', 'documents', 'SQL', 'V1__documents.sql', -143333996, 'postgres', '2027-01-08 13:07:02.70618', 18, true);
INSERT INTO thalweg.document_migration VALUES (2, '2', 'uploads', 'SQL', 'V2__uploads.sql', -1664390092, 'postgres', '2027-01-08 13:07:02.765534', 8, true);
INSERT INTO thalweg.document_migration VALUES (3, '3', 'cluster', 'SQL', 'V3__cluster.sql', 1154826452, 'postgres', '2027-01-08 13:07:02.78522', 5, true);
INSERT INTO thalweg.document_migration VALUES (4, '4', 'compression', 'SQL', 'V4__compression.sql', -1014008611, 'postgres', '2027-01-08 13:07:02.804728', 4, true);
INSERT INTO thalweg.document_migration VALUES (5, '5', 'attachments', 'SQL', 'V5__attachments.sql', 1011852919, 'postgres', '2027-01-08 13:07:02.820401', 3, true);
INSERT INTO thalweg.feed OVERRIDING SYSTEM VALUE VALUES (1, 'tinylicious', 'mails', 1799413633087, '919e93ac-8f0f-4f82-b01f-0120f1f0e9ed', 0, 1799413628675);
INSERT INTO thalweg.feed_entry VALUES (1, 'talk-1', 1799413633087, 1799413634417, 1799413633087, 1799413628056, 5);
INSERT INTO thalweg.node_release VALUES ('d098b492-0303-48c7-be3d-b80818cff7a3', '5d41402abc4b2a76b9719d911017c592', '2027-01-08 13:07:28.746143+00');
INSERT INTO thalweg.object VALUES (1, '29b3cbb93418b8acaf20eb3dfd19105f2e3a9b86', 'blob/deflate/293', '\x785ea58fbd0ec2300c84dfc5735199bb21c4c0c68e50941f430d6e821a0751557d77dc4c2c4c78b0e4bbd367dd0c8e93cbd09d2f0df81405a3403783a7ba73846eab863f869a591ac8c5051ad14b1a09f39aa248429637c9dd55ce9b074ebf111050acef31408529c5de700d0abeeb67999e7ac3892d4568e065b9e0976ecc950b05d3db18188dd14819598d76d79a3d2ccb5a6318b446fe9776505a9d0f14f261ce');
INSERT INTO thalweg.object VALUES (1, '58bbb2ffc436c547c6840aa630b39e4bc77a6ce2', 'blob', '\x7b2274797065223a2268747470733a2f2f67726170682e6d6963726f736f66742e636f6d2f74797065732f6469726563746f7279222c22736e617073686f74466f726d617456657273696f6e223a22302e31222c227061636b61676556657273696f6e223a22302e312e30227d');
INSERT INTO thalweg.object VALUES (1, '5ca3269b5c1b60f4442d0014a4c789d195c6ba1a', 'tree', '\x313030363434202e617474726962757465730058bbb2ffc436c547c6840aa630b39e4bc77a6ce2313030363434206865616465720029b3cbb93418b8acaf20eb3dfd19105f2e3a9b86');
INSERT INTO thalweg.object VALUES (1, 'e44d4291100ddecc3978fac724e45fcfdd08dcd3', 'blob/deflate/273', '\x785e75ce3f0bc2301005f0ef727307e7ae990475895be970368f46b409a61728847cf7fe850ad6f577ef3d2e5163a37b69e1201a6d072767673050792ab6d3aaca4727bb5ee05ab1ca72e817142ffc3ec4e3bec627c235b8c5ee81b078bf06ef1864aa577541166c10ae10362c4c65221f268051f3c4ee55a2a7a172cb53aee7b19ffdaf17ff7e97f30835d76102');
INSERT INTO thalweg.object VALUES (1, 'c9c954093a9dd0026eaf0b9c8277194cccfc809c', 'tree', '\x3130303634342068656164657200e44d4291100ddecc3978fac724e45fcfdd08dcd3');
INSERT INTO thalweg.object VALUES (1, '76aa40239377aa35731374c0a46ebeb15c8f3492', 'blob', '\x7b2274797065223a2268747470733a2f2f67726170682e6d6963726f736f66742e636f6d2f74797065732f6d6572676554726565222c22736e617073686f74466f726d617456657273696f6e223a22302e31222c227061636b61676556657273696f6e223a22302e312e30227d');
INSERT INTO thalweg.object VALUES (1, 'e87c8a4e9830733c3cafed9badcb2f7006bf77b4', 'tree', '\x313030363434202e617474726962757465730076aa40239377aa35731374c0a46ebeb15c8f3492343030303020636f6e74656e7400c9c954093a9dd0026eaf0b9c8277194cccfc809c');
INSERT INTO thalweg.object VALUES (1, 'f39311cc21cd0c2ebf40677800a8033b1fd02404', 'blob', '\x7b22626c6f6273223a5b5d2c22636f6e74656e74223a7b7d7d');
INSERT INTO thalweg.object VALUES (1, 'd79f283667178028fb80ed3888627dacaf083924', 'blob', '\x7b2274797065223a2268747470733a2f2f67726170682e6d6963726f736f66742e636f6d2f74797065732f6d6170222c22736e617073686f74466f726d617456657273696f6e223a22302e32222c227061636b61676556657273696f6e223a22302e312e30227d');
INSERT INTO thalweg.object VALUES (1, 'feff8f361cc3696af17b83b4b163d82d0e70f6ae', 'tree', '\x313030363434202e6174747269627574657300d79f283667178028fb80ed3888627dacaf0839243130303634342068656164657200f39311cc21cd0c2ebf40677800a8033b1fd02404');
INSERT INTO thalweg.object VALUES (1, '38697ba6b0e847a5bbb4029fcaf0bf78d2ebc859', 'tree', '\x3430303030205f4300e87c8a4e9830733c3cafed9badcb2f7006bf77b43430303030205f4500feff8f361cc3696af17b83b4b163d82d0e70f6ae343030303020726f6f74005ca3269b5c1b60f4442d0014a4c789d195c6ba1a');
INSERT INTO thalweg.object VALUES (1, 'c35bbe00f9cb9ee99c8af3d4757411abdda3d8f3', 'blob', '\x7b22706b67223a225b5c22726f6f74444f5c225d222c2273756d6d617279466f726d617456657273696f6e223a322c226973526f6f744461746153746f7265223a747275657d');
INSERT INTO thalweg.object VALUES (1, '0d2ab130b5cb7498c1c321b0e446037df9599662', 'tree', '\x3430303030202e6368616e6e656c730038697ba6b0e847a5bbb4029fcaf0bf78d2ebc859313030363434202e636f6d706f6e656e7400c35bbe00f9cb9ee99c8af3d4757411abdda3d8f3');
INSERT INTO thalweg.object VALUES (1, '69abe0c24eca3f1cb7d81188975af0881f8651e8', 'tree', '\x34303030302041000d2ab130b5cb7498c1c321b0e446037df9599662');
INSERT INTO thalweg.object VALUES (1, '3b89174d972c0454f00685f9c73c83f90d3ebe1d', 'blob/deflate/516', '\x785e5d51cb6ec23010fc973d27c8ce0348ae14aa4aa58752f5ee381b6a29b68363b750947fef060242f571e7a199f119a443e171658d17caa07b0fc62b8d9fe87a650d9490cc38e73306d17fe607d17a2f7407255f1445c6d379b2642c89a00f5a0b777a0bba4247e8fdb2b14e0b7ff726602f37641a1c4299120dfb11591f3be54ea3bf0d7edb4399e445c22e8f383f88ddda88aac51aca46b43d46e0adae7a6f0d3e8852ce5936893cb6a8d1bbd3939541a3f12fa405c6d28a254d15e7cb2c89b325cee3e5bc90b1c4bc40564bb1c872ea4d357bb1a784670a78086824deaac57c88a09e3c77f20bb51869df0f0d1d363b3c4049299469ec086b65a60d6890956d5b515d86663433f9b9eb178c4c3c76ad926ab21ea777b685d2bb40a5a5d59dbb2ef6fa9bddaeaa5e4d77ebb6b6261ba02411d8eed9d9d029b3bf8f370a8661f8034bdbae82');
INSERT INTO thalweg.object VALUES (1, 'ff08cc9e4d6022729cd49bdfb0ddb4ccb3d4522f', 'blob', '\x5b5b22726f6f74444f4964222c2241225d5d');
INSERT INTO thalweg.object VALUES (1, '281a05982b6d4d03bc3df509ecdbc22a196cc69a', 'blob', '\x7b22656c656374696f6e53657175656e63654e756d626572223a307d');
INSERT INTO thalweg.object VALUES (1, 'c01bdd5df6de4a13fa38463d0ecdc0263ddeedc3', 'tree', '\x313030363434202e616c696173657300ff08cc9e4d6022729cd49bdfb0ddb4ccb3d4522f3430303030202e6368616e6e656c730069abe0c24eca3f1cb7d81188975af0881f8651e8313030363434202e656c656374656453756d6d6172697a657200281a05982b6d4d03bc3df509ecdbc22a196cc69a313030363434202e6d65746164617461003b89174d972c0454f00685f9c73c83f90d3ebe1d');
INSERT INTO thalweg.object VALUES (1, '0050eb3b8e41f9ecdf14c2aa21706018474c3b78', 'blob', '\x7b226d696e696d756d53657175656e63654e756d626572223a302c2273657175656e63654e756d626572223a307d');
INSERT INTO thalweg.object VALUES (1, '0637a088a01e8ddab3bf3fa98dbe804cbde1a0dc', 'blob', '\x5b5d');
INSERT INTO thalweg.object VALUES (1, 'c730f7a6ff8c606cc2b7d083e5a9705bff0d7029', 'blob', '\x5b5b22636f6465222c7b226b6579223a22636f6465222c2276616c7565223a7b227061636b616765223a226e6f2d64796e616d69632d7061636b616765222c22636f6e666967223a7b7d7d2c22617070726f76616c53657175656e63654e756d626572223a302c22636f6d6d697453657175656e63654e756d626572223a302c2273657175656e63654e756d626572223a307d5d5d');
INSERT INTO thalweg.object VALUES (1, '90f3a64b8c17292ce0b72c359081749f121931ff', 'tree', '\x3130303634342061747472696275746573000050eb3b8e41f9ecdf14c2aa21706018474c3b783130303634342071756f72756d4d656d62657273000637a088a01e8ddab3bf3fa98dbe804cbde1a0dc3130303634342071756f72756d50726f706f73616c73000637a088a01e8ddab3bf3fa98dbe804cbde1a0dc3130303634342071756f72756d56616c75657300c730f7a6ff8c606cc2b7d083e5a9705bff0d7029');
INSERT INTO thalweg.object VALUES (1, '838369715a7ca21ae435fd4015001f7b518a0218', 'tree', '\x313030363434202e616c696173657300ff08cc9e4d6022729cd49bdfb0ddb4ccb3d4522f3430303030202e6368616e6e656c730069abe0c24eca3f1cb7d81188975af0881f8651e8313030363434202e656c656374656453756d6d6172697a657200281a05982b6d4d03bc3df509ecdbc22a196cc69a313030363434202e6d65746164617461003b89174d972c0454f00685f9c73c83f90d3ebe1d3430303030202e70726f746f636f6c0090f3a64b8c17292ce0b72c359081749f121931ff');
INSERT INTO thalweg.object VALUES (1, '1c2edefac47e4a7e7e19f7fa591e0d7cc671ce81', 'commit', '\x7472656520383338333639373135613763613231616534333566643430313530303166376235313861303231380a617574686f72205468616c776567203c7468616c776567406c6f63616c686f73743e2031373939343133363238202b303030300a636f6d6d6974746572205468616c776567203c7468616c776567406c6f63616c686f73743e2031373939343133363238202b303030300a0a4e657720646f63756d656e740a0a43726561746f723a207b226964223a22616461222c226e616d65223a22227d0a');
INSERT INTO thalweg.object VALUES (2, '29b3cbb93418b8acaf20eb3dfd19105f2e3a9b86', 'blob/deflate/293', '\x785ea58fbd0ec2300c84dfc5735199bb21c4c0c68e50941f430d6e821a0751557d77dc4c2c4c78b0e4bbd367dd0c8e93cbd09d2f0df81405a3403783a7ba73846eab863f869a591ac8c5051ad14b1a09f39aa248429637c9dd55ce9b074ebf111050acef31408529c5de700d0abeeb67999e7ac3892d4568e065b9e0976ecc950b05d3db18188dd14819598d76d79a3d2ccb5a6318b446fe9776505a9d0f14f261ce');
INSERT INTO thalweg.object VALUES (2, '58bbb2ffc436c547c6840aa630b39e4bc77a6ce2', 'blob', '\x7b2274797065223a2268747470733a2f2f67726170682e6d6963726f736f66742e636f6d2f74797065732f6469726563746f7279222c22736e617073686f74466f726d617456657273696f6e223a22302e31222c227061636b61676556657273696f6e223a22302e312e30227d');
INSERT INTO thalweg.object VALUES (2, '5ca3269b5c1b60f4442d0014a4c789d195c6ba1a', 'tree', '\x313030363434202e617474726962757465730058bbb2ffc436c547c6840aa630b39e4bc77a6ce2313030363434206865616465720029b3cbb93418b8acaf20eb3dfd19105f2e3a9b86');
INSERT INTO thalweg.object VALUES (2, 'e44d4291100ddecc3978fac724e45fcfdd08dcd3', 'blob/deflate/273', '\x785e75ce3f0bc2301005f0ef727307e7ae990475895be970368f46b409a61728847cf7fe850ad6f577ef3d2e5163a37b69e1201a6d072767673050792ab6d3aaca4727bb5ee05ab1ca72e817142ffc3ec4e3bec627c235b8c5ee81b078bf06ef1864aa577541166c10ae10362c4c65221f268051f3c4ee55a2a7a172cb53aee7b19ffdaf17ff7e97f30835d76102');
INSERT INTO thalweg.object VALUES (2, 'c9c954093a9dd0026eaf0b9c8277194cccfc809c', 'tree', '\x3130303634342068656164657200e44d4291100ddecc3978fac724e45fcfdd08dcd3');
INSERT INTO thalweg.object VALUES (2, '76aa40239377aa35731374c0a46ebeb15c8f3492', 'blob', '\x7b2274797065223a2268747470733a2f2f67726170682e6d6963726f736f66742e636f6d2f74797065732f6d6572676554726565222c22736e617073686f74466f726d617456657273696f6e223a22302e31222c227061636b61676556657273696f6e223a22302e312e30227d');
INSERT INTO thalweg.object VALUES (2, 'e87c8a4e9830733c3cafed9badcb2f7006bf77b4', 'tree', '\x313030363434202e617474726962757465730076aa40239377aa35731374c0a46ebeb15c8f3492343030303020636f6e74656e7400c9c954093a9dd0026eaf0b9c8277194cccfc809c');
INSERT INTO thalweg.object VALUES (2, 'f39311cc21cd0c2ebf40677800a8033b1fd02404', 'blob', '\x7b22626c6f6273223a5b5d2c22636f6e74656e74223a7b7d7d');
INSERT INTO thalweg.object VALUES (2, 'd79f283667178028fb80ed3888627dacaf083924', 'blob', '\x7b2274797065223a2268747470733a2f2f67726170682e6d6963726f736f66742e636f6d2f74797065732f6d6170222c22736e617073686f74466f726d617456657273696f6e223a22302e32222c227061636b61676556657273696f6e223a22302e312e30227d');
INSERT INTO thalweg.object VALUES (2, 'feff8f361cc3696af17b83b4b163d82d0e70f6ae', 'tree', '\x313030363434202e6174747269627574657300d79f283667178028fb80ed3888627dacaf0839243130303634342068656164657200f39311cc21cd0c2ebf40677800a8033b1fd02404');
INSERT INTO thalweg.object VALUES (2, '38697ba6b0e847a5bbb4029fcaf0bf78d2ebc859', 'tree', '\x3430303030205f4300e87c8a4e9830733c3cafed9badcb2f7006bf77b43430303030205f4500feff8f361cc3696af17b83b4b163d82d0e70f6ae343030303020726f6f74005ca3269b5c1b60f4442d0014a4c789d195c6ba1a');
INSERT INTO thalweg.object VALUES (2, 'c35bbe00f9cb9ee99c8af3d4757411abdda3d8f3', 'blob', '\x7b22706b67223a225b5c22726f6f74444f5c225d222c2273756d6d617279466f726d617456657273696f6e223a322c226973526f6f744461746153746f7265223a747275657d');
INSERT INTO thalweg.object VALUES (2, '0d2ab130b5cb7498c1c321b0e446037df9599662', 'tree', '\x3430303030202e6368616e6e656c730038697ba6b0e847a5bbb4029fcaf0bf78d2ebc859313030363434202e636f6d706f6e656e7400c35bbe00f9cb9ee99c8af3d4757411abdda3d8f3');
INSERT INTO thalweg.object VALUES (2, '69abe0c24eca3f1cb7d81188975af0881f8651e8', 'tree', '\x34303030302041000d2ab130b5cb7498c1c321b0e446037df9599662');
INSERT INTO thalweg.object VALUES (2, 'b0c68e12cd7ad64e01d561e6a2f65d2e91341476', 'blob/deflate/516', '\x785e5d51cb6ec23010fc973d27284e4220b952a82a951e4ad5bbe36ca8a5d80e7eb450947fef060242f571e7a199f1198445ee7165b4e752a37d0fda4b859f689d341a2a48678cb15902d17fe607d19ce7aa878a2dca32675991cde7d932021794e2f6f416548d96d0fb6563ace2feee4dc05e6cc83458842a231aba11591f7b694fa3bf097eeba04ae7659a5c1e717e10fbb5e675870d542def1c46e08daa9d371a1f441963493e893c76a8d0dbd3931141a1f62fa4859a735cf2ba8d795eb0386fc5322eb3b489d3b22e8a4522c4b216d49b6a3abea784670a7808a805deaac56c88a0993c77e20b151f69df0f0d2db63b3c404529a46ecd082ba9a70d689095e93a5e5f864e6866f2b3d72f189978ec3b29e4643d4e6f4d0795b7814a0ba37a7b5decf537bf5d65b39aeec66e4d433640492230fdb335a1977a7f1f6f140cc3f0074ddcaf78');
INSERT INTO thalweg.object VALUES (2, 'ff08cc9e4d6022729cd49bdfb0ddb4ccb3d4522f', 'blob', '\x5b5b22726f6f74444f4964222c2241225d5d');
INSERT INTO thalweg.object VALUES (2, '281a05982b6d4d03bc3df509ecdbc22a196cc69a', 'blob', '\x7b22656c656374696f6e53657175656e63654e756d626572223a307d');
INSERT INTO thalweg.object VALUES (2, 'd002f2a0f29397103c0919c71f2345b9010ed21a', 'tree', '\x313030363434202e616c696173657300ff08cc9e4d6022729cd49bdfb0ddb4ccb3d4522f3430303030202e6368616e6e656c730069abe0c24eca3f1cb7d81188975af0881f8651e8313030363434202e656c656374656453756d6d6172697a657200281a05982b6d4d03bc3df509ecdbc22a196cc69a313030363434202e6d6574616461746100b0c68e12cd7ad64e01d561e6a2f65d2e91341476');
INSERT INTO thalweg.object VALUES (2, '0050eb3b8e41f9ecdf14c2aa21706018474c3b78', 'blob', '\x7b226d696e696d756d53657175656e63654e756d626572223a302c2273657175656e63654e756d626572223a307d');
INSERT INTO thalweg.object VALUES (2, '0637a088a01e8ddab3bf3fa98dbe804cbde1a0dc', 'blob', '\x5b5d');
INSERT INTO thalweg.object VALUES (2, 'c730f7a6ff8c606cc2b7d083e5a9705bff0d7029', 'blob', '\x5b5b22636f6465222c7b226b6579223a22636f6465222c2276616c7565223a7b227061636b616765223a226e6f2d64796e616d69632d7061636b616765222c22636f6e666967223a7b7d7d2c22617070726f76616c53657175656e63654e756d626572223a302c22636f6d6d697453657175656e63654e756d626572223a302c2273657175656e63654e756d626572223a307d5d5d');
INSERT INTO thalweg.object VALUES (2, '90f3a64b8c17292ce0b72c359081749f121931ff', 'tree', '\x3130303634342061747472696275746573000050eb3b8e41f9ecdf14c2aa21706018474c3b783130303634342071756f72756d4d656d62657273000637a088a01e8ddab3bf3fa98dbe804cbde1a0dc3130303634342071756f72756d50726f706f73616c73000637a088a01e8ddab3bf3fa98dbe804cbde1a0dc3130303634342071756f72756d56616c75657300c730f7a6ff8c606cc2b7d083e5a9705bff0d7029');
INSERT INTO thalweg.object VALUES (2, '2ecbf57222b7e1e2381961d11c2081bb1d8a84fd', 'tree', '\x313030363434202e616c696173657300ff08cc9e4d6022729cd49bdfb0ddb4ccb3d4522f3430303030202e6368616e6e656c730069abe0c24eca3f1cb7d81188975af0881f8651e8313030363434202e656c656374656453756d6d6172697a657200281a05982b6d4d03bc3df509ecdbc22a196cc69a313030363434202e6d6574616461746100b0c68e12cd7ad64e01d561e6a2f65d2e913414763430303030202e70726f746f636f6c0090f3a64b8c17292ce0b72c359081749f121931ff');
INSERT INTO thalweg.object VALUES (2, '95c48a8031a671b509135c250d038018c58edec9', 'commit', '\x7472656520326563626635373232326237653165323338313936316431316332303831626231643861383466640a617574686f72205468616c776567203c7468616c776567406c6f63616c686f73743e2031373939343133363335202b303030300a636f6d6d6974746572205468616c776567203c7468616c776567406c6f63616c686f73743e2031373939343133363335202b303030300a0a4e657720646f63756d656e740a0a43726561746f723a207b226964223a22616461222c226e616d65223a22227d0a');
INSERT INTO thalweg.object VALUES (1, '575c53263e05dfcef7085b07a3baa4d91f38e4c3', 'blob/deflate/317', '\x785e7d8f3d6bc4301044ff8b6a2de86b65cb6daaab531e57aca47562f0d987ac1c1cc6ff3dba10022992628a19780f6617372a7548ebf5ca4bddc4b08bfab8b118c4f64e85f36b2dd3f2765a2a973bcd2feb3c73aad3ba08295affe0273053e4b911bf4d524cdf54b39ecf4a1a892dfbcf7cca8db1a637815c0f63e812b8e433105a03ca7a46eb5d67a917875417f9972122f6d1eb0e52d223b8ac1128190dd4999174e0dc67fbbf617401136280108305a7384220634191b25d24878cfecb7069a7b96ccffb83398ee313539a6088');
INSERT INTO thalweg.object VALUES (1, 'b2ab6930b7d72539be2056a3ce8b89a0a059ec63', 'blob/deflate/282', '\x785e758ecd0a82401485dfe5ac67518b0866eb2ac836b6131757e7e24879a5f10e08e2bba7281464dbeffc8ea87c9447a61434e3ba65d18b381e600f6693569a745114f6b8d12b4bad3ef1147ad8b381764acf5db89fcff815592abec5b6e4007b32e857e39d079de339d246a2728fc2c033390e292b3952821dd18519b04b96ae0fcf47340e76f3632a96d69fa1afaf7f6f4ed31bbd79644d');
INSERT INTO thalweg.object VALUES (1, 'c11d97cb815942cee1479d0906c0e3e766c8f71e', 'tree', '\x3130303634342068656164657200b2ab6930b7d72539be2056a3ce8b89a0a059ec63');
INSERT INTO thalweg.object VALUES (1, '61cdc283d05d608946202bb0ff929d05e9c39d12', 'tree', '\x313030363434202e617474726962757465730076aa40239377aa35731374c0a46ebeb15c8f3492343030303020636f6e74656e7400c11d97cb815942cee1479d0906c0e3e766c8f71e3130303634342068656164657200575c53263e05dfcef7085b07a3baa4d91f38e4c3');
INSERT INTO thalweg.object VALUES (1, 'ec5c4ef29394d42f2cff2c432bc65b29357d542b', 'blob/deflate/687', '\x785ea591cb6a1c3110457fa5d1ba8bd65baad939f136909d1726849254621adad3e31e8d1f98f9f7a8b34e20c1cb7ae8aa0ee743a4654d177178fc318abc9e1a9f9a387c88e45c4c5e05c85955b04539a0ac1550d095147289c54c94502aa73d04440bd6b00632be8061afb12a57acb47b587b3fb33888ef0bcd27318a175aaebcf7e9da8eebd62754a8f74ff4b4afddfd2ed25ade7bf185ebbaf1d08e3cd479bbb4e1d2686b7d9e37a6c6451cd4feb9325e4715f528d6ad708f94a368fcd651c47437fdfcda1f3c5fd7b6c77feb37dc6ea3a8165d760e01131ab0921320690392a40989ac63e727196b524c15648e116c7605d06a022c091113eb6ce32709ef79995f78eb287f8032d207fc0f28a3a346b2112a86dcefed32c8190dd27876c6db60284ea57beb1a0d44cc1eacc704d1450d5952d71eac0aba7c12eae1382f3ccc6d78a54b57b69ecf7fe1734efebbb4dbed17234ac5a0');
INSERT INTO thalweg.object VALUES (1, '1a0b40fa19f8c1d234401da19784b2c0a0866114', 'tree', '\x313030363434202e6174747269627574657300d79f283667178028fb80ed3888627dacaf0839243130303634342068656164657200ec5c4ef29394d42f2cff2c432bc65b29357d542b');
INSERT INTO thalweg.object VALUES (1, 'bb4e8179054f1d8c70ea1de2891f470e330310f5', 'tree', '\x3430303030205f430061cdc283d05d608946202bb0ff929d05e9c39d123430303030205f45001a0b40fa19f8c1d234401da19784b2c0a0866114343030303020726f6f74005ca3269b5c1b60f4442d0014a4c789d195c6ba1a');
INSERT INTO thalweg.object VALUES (1, '5963971722b169817610c971f98faa616c527202', 'tree', '\x3430303030202e6368616e6e656c7300bb4e8179054f1d8c70ea1de2891f470e330310f5313030363434202e636f6d706f6e656e7400c35bbe00f9cb9ee99c8af3d4757411abdda3d8f3');
INSERT INTO thalweg.object VALUES (1, '2409cc91c1256293feb3bc635b7f684e1a80b6da', 'tree', '\x34303030302041005963971722b169817610c971f98faa616c527202');
INSERT INTO thalweg.object VALUES (1, 'ebf81cd53214e170eb5c0e9387c649d788e7f71c', 'blob/deflate/689', '\x785e6d92496fdb301085ffcb9c2583d4625bbaba4951a0ce212e7aa7a8b14b808bcc258d13f8bf67e8280b9ce8c699378ff33dea19a4471171e36c14caa2bf4f362a837fd107e52cf4502d38e70b06c5b5f20fc9421466829eafbaaee1f5b25a335615109231c29fee9219d043ff51b975de88f8eecd0b38c85b324d1ea1af498621776e1e27e54fd9dfa5b80de4d07615bb7ca4f98f38dd5831681ca1df0b1db080e8cc10a2b3f869a8e69c35f350448d06a33ffd703219b4f117cd0263f5c0aafd50b6eba62a9b352ecbf5b293a5c4b643364ab16a5ae226cc200eb4e1332d784c6825bea195fc5cc0387beee43f3422cb1e3e117adceff0083d6da1ecdee5b65176ce8002d938adc570099a51cce4e75f9f202bf171d24aaad93a47ef9d863efa44d0d299c9bf26f6fba979abaa7133d79ddfba916c803629c04d3fbd4b93b287f7f0f2c0992ed422c4ed07a4d46a4ec826ad8bf9bcfb825e64106592b96ead2ed4e873edbbb1eb14491fbffe4c75bb622d754e5366d0281e10cee717ec3fe98e');
INSERT INTO thalweg.object VALUES (1, 'ac112cf5b61740a095056a85012d9d1b11aa4146', 'blob', '\x5b5b362c2265343637353135612d313566632d346238652d383031622d3365303865633031663839375f5b355d225d5d');
INSERT INTO thalweg.object VALUES (1, '6a8e8fc448ee3388864c084a6722b8f7b1500116', 'tree', '\x313030363434202e616c696173657300ff08cc9e4d6022729cd49bdfb0ddb4ccb3d4522f3430303030202e6368616e6e656c73002409cc91c1256293feb3bc635b7f684e1a80b6da313030363434202e6d6574616461746100ebf81cd53214e170eb5c0e9387c649d788e7f71c313030363434202e726563656e744261746368496e666f00ac112cf5b61740a095056a85012d9d1b11aa4146');
INSERT INTO thalweg.object VALUES (1, '72dbf8583da21e73ebc49692b5262d56b6bac7a8', 'blob', '\x7b226d696e696d756d53657175656e63654e756d626572223a372c2273657175656e63654e756d626572223a377d');
INSERT INTO thalweg.object VALUES (1, 'ca695424658ded71fa1557da290fd1b31c367499', 'tree', '\x31303036343420617474726962757465730072dbf8583da21e73ebc49692b5262d56b6bac7a83130303634342071756f72756d4d656d62657273000637a088a01e8ddab3bf3fa98dbe804cbde1a0dc3130303634342071756f72756d50726f706f73616c73000637a088a01e8ddab3bf3fa98dbe804cbde1a0dc3130303634342071756f72756d56616c75657300c730f7a6ff8c606cc2b7d083e5a9705bff0d7029');
INSERT INTO thalweg.object VALUES (1, '0098f8c14cc75ccd5c20b9136d6eefd0271f08c8', 'tree', '\x313030363434202e616c696173657300ff08cc9e4d6022729cd49bdfb0ddb4ccb3d4522f3430303030202e6368616e6e656c73002409cc91c1256293feb3bc635b7f684e1a80b6da313030363434202e6d6574616461746100ebf81cd53214e170eb5c0e9387c649d788e7f71c3430303030202e70726f746f636f6c00ca695424658ded71fa1557da290fd1b31c367499313030363434202e726563656e744261746368496e666f00ac112cf5b61740a095056a85012d9d1b11aa4146');
INSERT INTO thalweg.object VALUES (1, '622c1a5b5432f157130c2191545a362029d05cba', 'commit', '\x7472656520303039386638633134636337356363643563323062393133366436656566643032373166303863380a706172656e7420316332656465666163343765346137653765313966376661353931653064376363363731636538310a617574686f72205468616c776567203c7468616c776567406c6f63616c686f73743e2031373939343133363430202b303030300a636f6d6d6974746572205468616c776567203c7468616c776567406c6f63616c686f73743e2031373939343133363430202b303030300a0a53756d6d6172792040370a');
INSERT INTO thalweg.object VALUES (2, 'c140205ebc5b1a51cd0ff76397342616e888af61', 'blob', '\x7b22706172743a636f6d6d656e7473223a7b2274797065223a22736861726564537472696e67496e74657276616c436f6c6c656374696f6e222c2276616c7565223a7b226c6162656c223a22706172743a636f6d6d656e7473222c22696e74657276616c73223a5b5b302c322c332c322c7b22696e74657276616c4964223a2233626436323833382d333464372d346232652d396131632d623837633166636533303539227d2c305d5d2c2276657273696f6e223a327d7d7d');
INSERT INTO thalweg.object VALUES (2, 'bc9dd8a1eee796080eec6c072f3ed71be79ef65b', 'blob/deflate/282', '\x785e758ecd0a82401485dfe5ac6751b40866eb2ac836b6131757e7e24879a5f10e08e2bba7281464dbeffc8ea87c9447a61434e3ba65d18b381e600f6693569a745114f6b8d12b4bad3ef1147ad8b381764acf5db89fcff815592abec5b6e4007b32e857e39d079de339d246a2728fc2c033390e292b3952821dd18519b04b96ae0fcf47340e76f3632a96d69fa1afaf7f6f4ed31bbc036449');
INSERT INTO thalweg.object VALUES (2, 'e4a69af17d8f80e89b8f084369154c1c9af27f47', 'tree', '\x3130303634342068656164657200bc9dd8a1eee796080eec6c072f3ed71be79ef65b');
INSERT INTO thalweg.object VALUES (2, 'b782e3c341f4919f0ef54c5e500cf00d7ae6e342', 'tree', '\x313030363434202e617474726962757465730076aa40239377aa35731374c0a46ebeb15c8f3492343030303020636f6e74656e7400e4a69af17d8f80e89b8f084369154c1c9af27f473130303634342068656164657200c140205ebc5b1a51cd0ff76397342616e888af61');
INSERT INTO thalweg.object VALUES (2, '2f98dcd97a9fe77acc093713ee66a1cbe5d5927a', 'blob', '\x7b22626c6f6273223a5b5d2c22636f6e74656e74223a7b2233626436323833382d333464372d346232652d396131632d6238376331666365333035392f30623266386263372d333235332d343063372d393865332d353562623364306664663164223a7b2274797065223a22506c61696e222c2276616c7565223a7b22617574686f72223a22616461222c226e616d65223a22416461222c22626f6479223a22496e2061206e657720646f63756d656e74222c2263726561746564223a313739393431333633353538322c226f72646572223a302c2274657874223a222f412f5f43222c2271756f7465223a224d696e227d7d7d7d');
INSERT INTO thalweg.object VALUES (2, '22d89ecfab682ba522ddc3b7b6769a9adabcbcc5', 'tree', '\x313030363434202e6174747269627574657300d79f283667178028fb80ed3888627dacaf08392431303036343420686561646572002f98dcd97a9fe77acc093713ee66a1cbe5d5927a');
INSERT INTO thalweg.object VALUES (2, '37b67483d0b8f24e1d3f656bb6958618b3ef0d00', 'tree', '\x3430303030205f4300b782e3c341f4919f0ef54c5e500cf00d7ae6e3423430303030205f450022d89ecfab682ba522ddc3b7b6769a9adabcbcc5343030303020726f6f74005ca3269b5c1b60f4442d0014a4c789d195c6ba1a');
INSERT INTO thalweg.object VALUES (2, '20555bbe2001fb50aa3982b802ceb8a2a62cd811', 'tree', '\x3430303030202e6368616e6e656c730037b67483d0b8f24e1d3f656bb6958618b3ef0d00313030363434202e636f6d706f6e656e7400c35bbe00f9cb9ee99c8af3d4757411abdda3d8f3');
INSERT INTO thalweg.object VALUES (2, '674c3da5aa88cab33456550cb8d9dd63cc542d77', 'tree', '\x343030303020410020555bbe2001fb50aa3982b802ceb8a2a62cd811');
INSERT INTO thalweg.object VALUES (2, '9d687c59f899f4515db41935571e763d8ef9ce55', 'blob/deflate/689', '\x785e6d92cb6edb301045ff65d652204af243daba4951a0eea22ebaa7a8914b800f6548a67103ff7b878ee2066eb8d3cc9dab39977c01452823eebc8b523ba4efc9456df12752d0de410ff59d10e2ae82e256f98365214a3b432f365dd78a66ddac56cdb68090ac9574fa96ec80047d7dad3c78b2325ebd450147f5c0a68910fa86651872e7fe79d674cafe3ec57d608755575797c39adf88f3bd9383c111fa499a8005446f8710bdc377438d1055bb0c45346831d2e99357c9a28b5f78160629712b87a994ed5a94eda4b665d7d4635977c37abda994da0e8ab91933c8236ff8c20b3e26740adfd04a712e605c3c0fea175a99654fef0809a7033e42cf5b6837f9dcb6da2d1970203b6f8c1c2e41571c33fbd1eb1564253ecf462bbd58e7e8c91be823258656decef49ad8d73fed5b558fbba5ee69ef47b601dea4003f7f269f66ed8ed7f0f2c0997f686488fb7f90cae82521978c2996efc37fe84506d136d9db5673a146cab58fc66e53647dfce8316d043f9d789a338341f984703eff05924aea7a');
INSERT INTO thalweg.object VALUES (2, '4a2599fb704df70dcc81579552245162db04a6d5', 'blob', '\x5b5b322c2262313865383930372d373765362d343030632d626336652d6636663961386665303239665f5b2d315d225d5d');
INSERT INTO thalweg.object VALUES (2, 'b45e6227fdfc421e872864b11c00dc10619346eb', 'tree', '\x313030363434202e616c696173657300ff08cc9e4d6022729cd49bdfb0ddb4ccb3d4522f3430303030202e6368616e6e656c7300674c3da5aa88cab33456550cb8d9dd63cc542d77313030363434202e6d65746164617461009d687c59f899f4515db41935571e763d8ef9ce55313030363434202e726563656e744261746368496e666f004a2599fb704df70dcc81579552245162db04a6d5');
INSERT INTO thalweg.object VALUES (2, '56a5d120c2eb70500c5602d24ac2427f86c5b3be', 'blob', '\x7b226d696e696d756d53657175656e63654e756d626572223a332c2273657175656e63654e756d626572223a337d');
INSERT INTO thalweg.object VALUES (2, 'a6efd30c3ac1e94e1d8360f56c46ee9f12b2f938', 'tree', '\x31303036343420617474726962757465730056a5d120c2eb70500c5602d24ac2427f86c5b3be3130303634342071756f72756d4d656d62657273000637a088a01e8ddab3bf3fa98dbe804cbde1a0dc3130303634342071756f72756d50726f706f73616c73000637a088a01e8ddab3bf3fa98dbe804cbde1a0dc3130303634342071756f72756d56616c75657300c730f7a6ff8c606cc2b7d083e5a9705bff0d7029');
INSERT INTO thalweg.object VALUES (2, '2d0112ab2b4f9a4da6bb9dbb21d010c0883c929a', 'tree', '\x313030363434202e616c696173657300ff08cc9e4d6022729cd49bdfb0ddb4ccb3d4522f3430303030202e6368616e6e656c7300674c3da5aa88cab33456550cb8d9dd63cc542d77313030363434202e6d65746164617461009d687c59f899f4515db41935571e763d8ef9ce553430303030202e70726f746f636f6c00a6efd30c3ac1e94e1d8360f56c46ee9f12b2f938313030363434202e726563656e744261746368496e666f004a2599fb704df70dcc81579552245162db04a6d5');
INSERT INTO thalweg.object VALUES (2, '515bfafe3c832d65c97f1ab85a2bd142da1a8100', 'commit', '\x7472656520326430313132616232623466396134646136626239646262323164303130633038383363393239610a706172656e7420393563343861383033316136373162353039313335633235306430333830313863353865646563390a617574686f72205468616c776567203c7468616c776567406c6f63616c686f73743e2031373939343133363430202b303030300a636f6d6d6974746572205468616c776567203c7468616c776567406c6f63616c686f73743e2031373939343133363430202b303030300a0a53756d6d6172792040330a');
INSERT INTO thalweg.op VALUES (1, 1, true, 456, '{"clientId":null,"clientSequenceNumber":-1,"contents":null,"minimumSequenceNumber":0,"referenceSequenceNumber":-1,"sequenceNumber":1,"timestamp":1799413628304,"type":"join","data":"{\"clientId\":\"e467515a-15fc-4b8e-801b-3e08ec01f897\",\"detail\":{\"details\":{\"capabilities\":{\"interactive\":true},\"environment\":\"thalweg; fallback summaries\"},\"permission\":[],\"scopes\":[\"doc:read\",\"doc:write\"],\"user\":{\"id\":\"ada\"},\"mode\":\"write\"}}"}');
INSERT INTO thalweg.op VALUES (1, 2, false, 1552, '{"clientId":"e467515a-15fc-4b8e-801b-3e08ec01f897","clientSequenceNumber":1,"contents":"{\"type\":\"groupedBatch\",\"contents\":[{\"contents\":{\"type\":\"component\",\"contents\":{\"address\":\"A\",\"contents\":{\"content\":{\"address\":\"_C\",\"contents\":{\"pos1\":0,\"seg\":\"Minutes\",\"type\":0}},\"type\":\"op\"}}},\"metadata\":{\"batch\":true,\"batchId\":\"b5554dd1-d33e-4a1b-bbdf-581c34d17833_[-1]\"}},{\"contents\":{\"type\":\"component\",\"contents\":{\"address\":\"A\",\"contents\":{\"content\":{\"address\":\"_E\",\"contents\":{\"key\":\"b558b617-cc1f-4d15-ac21-a72fa19ed8d3/ab901526-7994-43e2-a36d-3e629f15d404\",\"type\":\"set\",\"value\":{\"type\":\"Plain\",\"value\":{\"author\":\"ada\",\"name\":\"Ada\",\"body\":\"Before the first start\",\"created\":1799413628182,\"order\":0,\"text\":\"/A/_C\",\"quote\":\"Min\"}}}},\"type\":\"op\"}}}},{\"contents\":{\"type\":\"component\",\"contents\":{\"address\":\"A\",\"contents\":{\"content\":{\"address\":\"_C\",\"contents\":{\"key\":\"part:comments\",\"type\":\"act\",\"value\":{\"opName\":\"add\",\"value\":{\"end\":2,\"intervalType\":2,\"sequenceNumber\":1,\"start\":0,\"stickiness\":0,\"startSide\":0,\"endSide\":1,\"properties\":{\"intervalId\":\"b558b617-cc1f-4d15-ac21-a72fa19ed8d3\",\"referenceRangeLabels\":[\"part:comments\"]}}}}},\"type\":\"op\"}}},\"metadata\":{\"batch\":false}}]}","metadata":{"batchId":"b5554dd1-d33e-4a1b-bbdf-581c34d17833_[-1]","groupedOpCount":3},"minimumSequenceNumber":1,"referenceSequenceNumber":1,"sequenceNumber":2,"timestamp":1799413628389,"type":"op"}');
INSERT INTO thalweg.op VALUES (1, 3, false, 173, '{"clientId":null,"clientSequenceNumber":-1,"contents":null,"minimumSequenceNumber":2,"referenceSequenceNumber":-1,"sequenceNumber":3,"timestamp":1799413630636,"type":"noop"}');
INSERT INTO thalweg.op VALUES (1, 4, false, 1233, '{"clientId":"e467515a-15fc-4b8e-801b-3e08ec01f897","clientSequenceNumber":3,"contents":"{\"type\":\"groupedBatch\",\"contents\":[{\"contents\":{\"type\":\"component\",\"contents\":{\"address\":\"A\",\"contents\":{\"content\":{\"address\":\"_E\",\"contents\":{\"key\":\"f495c559-9b93-40eb-9a23-0a037ba45e56/08fb1eaf-0c88-4c5d-942a-9db999be2c48\",\"type\":\"set\",\"value\":{\"type\":\"Plain\",\"value\":{\"author\":\"ada\",\"name\":\"Ada\",\"body\":\"Delivered\",\"created\":1799413630679,\"order\":0,\"text\":\"/A/_C\",\"quote\":\"Min\"}}}},\"type\":\"op\"}}},\"metadata\":{\"batch\":true}},{\"contents\":{\"type\":\"component\",\"contents\":{\"address\":\"A\",\"contents\":{\"content\":{\"address\":\"_C\",\"contents\":{\"key\":\"part:comments\",\"type\":\"act\",\"value\":{\"opName\":\"add\",\"value\":{\"end\":2,\"intervalType\":2,\"sequenceNumber\":3,\"start\":0,\"stickiness\":0,\"startSide\":0,\"endSide\":1,\"properties\":{\"intervalId\":\"f495c559-9b93-40eb-9a23-0a037ba45e56\",\"referenceRangeLabels\":[\"part:comments\"]}}}}},\"type\":\"op\"}}},\"metadata\":{\"batch\":false}}]}","metadata":{"groupedOpCount":2},"minimumSequenceNumber":3,"referenceSequenceNumber":3,"sequenceNumber":4,"timestamp":1799413630687,"type":"op"}');
INSERT INTO thalweg.op VALUES (1, 5, false, 173, '{"clientId":null,"clientSequenceNumber":-1,"contents":null,"minimumSequenceNumber":4,"referenceSequenceNumber":-1,"sequenceNumber":5,"timestamp":1799413632949,"type":"noop"}');
INSERT INTO thalweg.op VALUES (1, 6, false, 1244, '{"clientId":"e467515a-15fc-4b8e-801b-3e08ec01f897","clientSequenceNumber":5,"contents":"{\"type\":\"groupedBatch\",\"contents\":[{\"contents\":{\"type\":\"component\",\"contents\":{\"address\":\"A\",\"contents\":{\"content\":{\"address\":\"_E\",\"contents\":{\"key\":\"32829a48-f97c-4c6d-a532-036e536473a8/dab972f3-89c6-469b-8582-c0ab5574172d\",\"type\":\"set\",\"value\":{\"type\":\"Plain\",\"value\":{\"author\":\"ada\",\"name\":\"Ada\",\"body\":\"While it was stopped\",\"created\":1799413635502,\"order\":0,\"text\":\"/A/_C\",\"quote\":\"Min\"}}}},\"type\":\"op\"}}},\"metadata\":{\"batch\":true}},{\"contents\":{\"type\":\"component\",\"contents\":{\"address\":\"A\",\"contents\":{\"content\":{\"address\":\"_C\",\"contents\":{\"key\":\"part:comments\",\"type\":\"act\",\"value\":{\"opName\":\"add\",\"value\":{\"end\":2,\"intervalType\":2,\"sequenceNumber\":5,\"start\":0,\"stickiness\":0,\"startSide\":0,\"endSide\":1,\"properties\":{\"intervalId\":\"32829a48-f97c-4c6d-a532-036e536473a8\",\"referenceRangeLabels\":[\"part:comments\"]}}}}},\"type\":\"op\"}}},\"metadata\":{\"batch\":false}}]}","metadata":{"groupedOpCount":2},"minimumSequenceNumber":5,"referenceSequenceNumber":5,"sequenceNumber":6,"timestamp":1799413635504,"type":"op"}');
INSERT INTO thalweg.op VALUES (2, 1, true, 456, '{"clientId":null,"clientSequenceNumber":-1,"contents":null,"minimumSequenceNumber":0,"referenceSequenceNumber":-1,"sequenceNumber":1,"timestamp":1799413635617,"type":"join","data":"{\"clientId\":\"9d95342d-2b75-41d7-b88c-da8f25dbe052\",\"detail\":{\"details\":{\"capabilities\":{\"interactive\":true},\"environment\":\"thalweg; fallback summaries\"},\"permission\":[],\"scopes\":[\"doc:read\",\"doc:write\"],\"user\":{\"id\":\"ada\"},\"mode\":\"write\"}}"}');
INSERT INTO thalweg.op VALUES (2, 2, false, 1547, '{"clientId":"9d95342d-2b75-41d7-b88c-da8f25dbe052","clientSequenceNumber":1,"contents":"{\"type\":\"groupedBatch\",\"contents\":[{\"contents\":{\"type\":\"component\",\"contents\":{\"address\":\"A\",\"contents\":{\"content\":{\"address\":\"_C\",\"contents\":{\"pos1\":0,\"seg\":\"Minutes\",\"type\":0}},\"type\":\"op\"}}},\"metadata\":{\"batch\":true,\"batchId\":\"b18e8907-77e6-400c-bc6e-f6f9a8fe029f_[-1]\"}},{\"contents\":{\"type\":\"component\",\"contents\":{\"address\":\"A\",\"contents\":{\"content\":{\"address\":\"_E\",\"contents\":{\"key\":\"3bd62838-34d7-4b2e-9a1c-b87c1fce3059/0b2f8bc7-3253-40c7-98e3-55bb3d0fdf1d\",\"type\":\"set\",\"value\":{\"type\":\"Plain\",\"value\":{\"author\":\"ada\",\"name\":\"Ada\",\"body\":\"In a new document\",\"created\":1799413635582,\"order\":0,\"text\":\"/A/_C\",\"quote\":\"Min\"}}}},\"type\":\"op\"}}}},{\"contents\":{\"type\":\"component\",\"contents\":{\"address\":\"A\",\"contents\":{\"content\":{\"address\":\"_C\",\"contents\":{\"key\":\"part:comments\",\"type\":\"act\",\"value\":{\"opName\":\"add\",\"value\":{\"end\":2,\"intervalType\":2,\"sequenceNumber\":1,\"start\":0,\"stickiness\":0,\"startSide\":0,\"endSide\":1,\"properties\":{\"intervalId\":\"3bd62838-34d7-4b2e-9a1c-b87c1fce3059\",\"referenceRangeLabels\":[\"part:comments\"]}}}}},\"type\":\"op\"}}},\"metadata\":{\"batch\":false}}]}","metadata":{"batchId":"b18e8907-77e6-400c-bc6e-f6f9a8fe029f_[-1]","groupedOpCount":3},"minimumSequenceNumber":1,"referenceSequenceNumber":1,"sequenceNumber":2,"timestamp":1799413635630,"type":"op"}');
INSERT INTO thalweg.op VALUES (1, 7, true, 224, '{"clientId":null,"clientSequenceNumber":-1,"contents":null,"minimumSequenceNumber":7,"referenceSequenceNumber":-1,"sequenceNumber":7,"timestamp":1799413635705,"type":"leave","data":"\"e467515a-15fc-4b8e-801b-3e08ec01f897\""}');
INSERT INTO thalweg.op VALUES (2, 3, true, 224, '{"clientId":null,"clientSequenceNumber":-1,"contents":null,"minimumSequenceNumber":3,"referenceSequenceNumber":-1,"sequenceNumber":3,"timestamp":1799413635712,"type":"leave","data":"\"9d95342d-2b75-41d7-b88c-da8f25dbe052\""}');
INSERT INTO thalweg.op VALUES (1, 8, true, 491, '{"clientId":null,"clientSequenceNumber":-1,"contents":null,"minimumSequenceNumber":7,"referenceSequenceNumber":-1,"sequenceNumber":8,"timestamp":1799413640717,"type":"join","data":"{\"clientId\":\"64c0927a-0234-40f9-9355-6f165e09d3b2\",\"detail\":{\"details\":{\"capabilities\":{\"interactive\":false},\"type\":\"summarizer\",\"environment\":\"thalweg\"},\"permission\":[],\"scopes\":[\"doc:read\",\"doc:write\",\"summary:write\"],\"user\":{\"id\":\"thalweg-service\"},\"mode\":\"write\"}}"}');
INSERT INTO thalweg.op VALUES (1, 9, true, 450, '{"clientId":"64c0927a-0234-40f9-9355-6f165e09d3b2","clientSequenceNumber":1,"contents":"{\"handle\":\"6a8e8fc448ee3388864c084a6722b8f7b1500116\",\"head\":\"1c2edefac47e4a7e7e19f7fa591e0d7cc671ce81\",\"message\":\"Summary @7\",\"parents\":[\"1c2edefac47e4a7e7e19f7fa591e0d7cc671ce81\"],\"details\":{\"includesProtocolTree\":false}}","minimumSequenceNumber":7,"referenceSequenceNumber":7,"sequenceNumber":9,"timestamp":1799413640717,"type":"summarize"}');
INSERT INTO thalweg.op VALUES (1, 10, true, 392, '{"clientId":null,"clientSequenceNumber":-1,"contents":{"handle":"622c1a5b5432f157130c2191545a362029d05cba","summaryProposal":{"summarySequenceNumber":9}},"minimumSequenceNumber":7,"referenceSequenceNumber":-1,"sequenceNumber":10,"timestamp":1799413640717,"type":"summaryAck","data":"{\"handle\":\"622c1a5b5432f157130c2191545a362029d05cba\",\"summaryProposal\":{\"summarySequenceNumber\":9}}"}');
INSERT INTO thalweg.op VALUES (1, 11, true, 226, '{"clientId":null,"clientSequenceNumber":-1,"contents":null,"minimumSequenceNumber":11,"referenceSequenceNumber":-1,"sequenceNumber":11,"timestamp":1799413640717,"type":"leave","data":"\"64c0927a-0234-40f9-9355-6f165e09d3b2\""}');
INSERT INTO thalweg.op VALUES (2, 4, true, 491, '{"clientId":null,"clientSequenceNumber":-1,"contents":null,"minimumSequenceNumber":3,"referenceSequenceNumber":-1,"sequenceNumber":4,"timestamp":1799413640724,"type":"join","data":"{\"clientId\":\"eee13a88-1e7a-49ce-8e3b-2488a943cd41\",\"detail\":{\"details\":{\"capabilities\":{\"interactive\":false},\"type\":\"summarizer\",\"environment\":\"thalweg\"},\"permission\":[],\"scopes\":[\"doc:read\",\"doc:write\",\"summary:write\"],\"user\":{\"id\":\"thalweg-service\"},\"mode\":\"write\"}}"}');
INSERT INTO thalweg.op VALUES (2, 5, true, 450, '{"clientId":"eee13a88-1e7a-49ce-8e3b-2488a943cd41","clientSequenceNumber":1,"contents":"{\"handle\":\"b45e6227fdfc421e872864b11c00dc10619346eb\",\"head\":\"95c48a8031a671b509135c250d038018c58edec9\",\"message\":\"Summary @3\",\"parents\":[\"95c48a8031a671b509135c250d038018c58edec9\"],\"details\":{\"includesProtocolTree\":false}}","minimumSequenceNumber":3,"referenceSequenceNumber":3,"sequenceNumber":5,"timestamp":1799413640724,"type":"summarize"}');
INSERT INTO thalweg.op VALUES (2, 6, true, 391, '{"clientId":null,"clientSequenceNumber":-1,"contents":{"handle":"515bfafe3c832d65c97f1ab85a2bd142da1a8100","summaryProposal":{"summarySequenceNumber":5}},"minimumSequenceNumber":3,"referenceSequenceNumber":-1,"sequenceNumber":6,"timestamp":1799413640724,"type":"summaryAck","data":"{\"handle\":\"515bfafe3c832d65c97f1ab85a2bd142da1a8100\",\"summaryProposal\":{\"summarySequenceNumber\":5}}"}');
INSERT INTO thalweg.op VALUES (2, 7, true, 224, '{"clientId":null,"clientSequenceNumber":-1,"contents":null,"minimumSequenceNumber":7,"referenceSequenceNumber":-1,"sequenceNumber":7,"timestamp":1799413640724,"type":"leave","data":"\"eee13a88-1e7a-49ce-8e3b-2488a943cd41\""}');
INSERT INTO thalweg.ref VALUES (1, 'talk-1', '622c1a5b5432f157130c2191545a362029d05cba');
INSERT INTO thalweg.ref VALUES (2, 'talk-2', '515bfafe3c832d65c97f1ab85a2bd142da1a8100');
INSERT INTO thalweg.single_service VALUES ('0cec2e60-0d08-45d3-a3d4-50fd74a70ef9', 'process 21725 on localhost', '2027-01-08 13:07:29.232343+00', true, true, true);
INSERT INTO thalweg.single_service VALUES ('67c9789e-752a-421e-a942-4c63e17e587e', 'process 21534 on localhost', '2027-01-08 13:07:29.275175+00', true, true, true);
INSERT INTO thalweg.thalweg_record VALUES (1, 1, -1711565724, '\x65323338656434332d303839392d343766312d393531652d623436663732626331363832');
INSERT INTO thalweg.thalweg_stream OVERRIDING SYSTEM VALUE VALUES (1, 'service-id', 0, 1, NULL, NULL, NULL);
INSERT INTO thalweg.upload VALUES (1, '575c53263e05dfcef7085b07a3baa4d91f38e4c3', 1799413640808);
INSERT INTO thalweg.upload VALUES (1, 'b2ab6930b7d72539be2056a3ce8b89a0a059ec63', 1799413640808);
INSERT INTO thalweg.upload VALUES (1, 'c11d97cb815942cee1479d0906c0e3e766c8f71e', 1799413640808);
INSERT INTO thalweg.upload VALUES (1, '76aa40239377aa35731374c0a46ebeb15c8f3492', 1799413640808);
INSERT INTO thalweg.upload VALUES (1, '61cdc283d05d608946202bb0ff929d05e9c39d12', 1799413640808);
INSERT INTO thalweg.upload VALUES (1, 'ec5c4ef29394d42f2cff2c432bc65b29357d542b', 1799413640808);
INSERT INTO thalweg.upload VALUES (1, 'd79f283667178028fb80ed3888627dacaf083924', 1799413640808);
INSERT INTO thalweg.upload VALUES (1, '1a0b40fa19f8c1d234401da19784b2c0a0866114', 1799413640808);
INSERT INTO thalweg.upload VALUES (1, 'bb4e8179054f1d8c70ea1de2891f470e330310f5', 1799413640808);
INSERT INTO thalweg.upload VALUES (1, 'c35bbe00f9cb9ee99c8af3d4757411abdda3d8f3', 1799413640808);
INSERT INTO thalweg.upload VALUES (1, '5963971722b169817610c971f98faa616c527202', 1799413640808);
INSERT INTO thalweg.upload VALUES (1, '2409cc91c1256293feb3bc635b7f684e1a80b6da', 1799413640808);
INSERT INTO thalweg.upload VALUES (1, 'ebf81cd53214e170eb5c0e9387c649d788e7f71c', 1799413640808);
INSERT INTO thalweg.upload VALUES (1, 'ff08cc9e4d6022729cd49bdfb0ddb4ccb3d4522f', 1799413640808);
INSERT INTO thalweg.upload VALUES (1, 'ac112cf5b61740a095056a85012d9d1b11aa4146', 1799413640808);
INSERT INTO thalweg.upload VALUES (1, '6a8e8fc448ee3388864c084a6722b8f7b1500116', 1799413640808);
INSERT INTO thalweg.upload VALUES (1, '72dbf8583da21e73ebc49692b5262d56b6bac7a8', 1799413640808);
INSERT INTO thalweg.upload VALUES (1, '0637a088a01e8ddab3bf3fa98dbe804cbde1a0dc', 1799413640808);
INSERT INTO thalweg.upload VALUES (1, 'c730f7a6ff8c606cc2b7d083e5a9705bff0d7029', 1799413640808);
INSERT INTO thalweg.upload VALUES (1, 'ca695424658ded71fa1557da290fd1b31c367499', 1799413640808);
INSERT INTO thalweg.upload VALUES (1, '0098f8c14cc75ccd5c20b9136d6eefd0271f08c8', 1799413640808);
INSERT INTO thalweg.upload VALUES (1, '622c1a5b5432f157130c2191545a362029d05cba', 1799413640808);
INSERT INTO thalweg.upload VALUES (2, 'c140205ebc5b1a51cd0ff76397342616e888af61', 1799413640822);
INSERT INTO thalweg.upload VALUES (2, 'bc9dd8a1eee796080eec6c072f3ed71be79ef65b', 1799413640822);
INSERT INTO thalweg.upload VALUES (2, 'e4a69af17d8f80e89b8f084369154c1c9af27f47', 1799413640822);
INSERT INTO thalweg.upload VALUES (2, '76aa40239377aa35731374c0a46ebeb15c8f3492', 1799413640822);
INSERT INTO thalweg.upload VALUES (2, 'b782e3c341f4919f0ef54c5e500cf00d7ae6e342', 1799413640822);
INSERT INTO thalweg.upload VALUES (2, '2f98dcd97a9fe77acc093713ee66a1cbe5d5927a', 1799413640822);
INSERT INTO thalweg.upload VALUES (2, 'd79f283667178028fb80ed3888627dacaf083924', 1799413640822);
INSERT INTO thalweg.upload VALUES (2, '22d89ecfab682ba522ddc3b7b6769a9adabcbcc5', 1799413640822);
INSERT INTO thalweg.upload VALUES (2, '37b67483d0b8f24e1d3f656bb6958618b3ef0d00', 1799413640822);
INSERT INTO thalweg.upload VALUES (2, 'c35bbe00f9cb9ee99c8af3d4757411abdda3d8f3', 1799413640822);
INSERT INTO thalweg.upload VALUES (2, '20555bbe2001fb50aa3982b802ceb8a2a62cd811', 1799413640822);
INSERT INTO thalweg.upload VALUES (2, '674c3da5aa88cab33456550cb8d9dd63cc542d77', 1799413640822);
INSERT INTO thalweg.upload VALUES (2, '9d687c59f899f4515db41935571e763d8ef9ce55', 1799413640822);
INSERT INTO thalweg.upload VALUES (2, 'ff08cc9e4d6022729cd49bdfb0ddb4ccb3d4522f', 1799413640822);
INSERT INTO thalweg.upload VALUES (2, '4a2599fb704df70dcc81579552245162db04a6d5', 1799413640822);
INSERT INTO thalweg.upload VALUES (2, 'b45e6227fdfc421e872864b11c00dc10619346eb', 1799413640822);
INSERT INTO thalweg.upload VALUES (2, '56a5d120c2eb70500c5602d24ac2427f86c5b3be', 1799413640822);
INSERT INTO thalweg.upload VALUES (2, '0637a088a01e8ddab3bf3fa98dbe804cbde1a0dc', 1799413640822);
INSERT INTO thalweg.upload VALUES (2, 'c730f7a6ff8c606cc2b7d083e5a9705bff0d7029', 1799413640822);
INSERT INTO thalweg.upload VALUES (2, 'a6efd30c3ac1e94e1d8360f56c46ee9f12b2f938', 1799413640822);
INSERT INTO thalweg.upload VALUES (2, '2d0112ab2b4f9a4da6bb9dbb21d010c0883c929a', 1799413640822);
INSERT INTO thalweg.upload VALUES (2, '515bfafe3c832d65c97f1ab85a2bd142da1a8100', 1799413640822);
SELECT pg_catalog.setval('thalweg.changed_document_key_seq', 1, false);
SELECT pg_catalog.setval('thalweg.document_key_seq', 2, true);
SELECT pg_catalog.setval('thalweg.feed_key_seq', 1, true);
SELECT pg_catalog.setval('thalweg.thalweg_stream_id_seq', 1, true);
ALTER TABLE ONLY thalweg.account_addition_history
    ADD CONSTRAINT account_addition_history_pk PRIMARY KEY (installed_rank);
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
ALTER TABLE ONLY thalweg.account_webhook_delivery
    ADD CONSTRAINT account_webhook_delivery_webhook_id_fkey FOREIGN KEY (webhook_id) REFERENCES thalweg.account_webhook(id) ON DELETE CASCADE;
ALTER TABLE ONLY thalweg.account_webhook_details
    ADD CONSTRAINT account_webhook_details_webhook_id_fkey FOREIGN KEY (webhook_id) REFERENCES thalweg.account_webhook(id) ON DELETE CASCADE;
ALTER TABLE ONLY thalweg.account_webhook_document
    ADD CONSTRAINT account_webhook_document_tenant_id_fkey FOREIGN KEY (tenant_id) REFERENCES thalweg.account_tenant(id);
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

-- Every key that the service may have written to its bucket. The table stays empty until the migration V5 has been applied.
CREATE TABLE attachment_key (
    key TEXT COLLATE "C" PRIMARY KEY,
    -- The ids of the owner, which outlast its row. They are empty once the bytes have been erased.
    tenant TEXT COLLATE "C" NOT NULL,
    document TEXT COLLATE "C" NOT NULL,
    -- pending: being written. used: an object refers to it. released: to be deleted after the delay. erased: to be deleted now.
    state TEXT NOT NULL,
    since TIMESTAMP WITH TIME ZONE NOT NULL DEFAULT clock_timestamp()
);
CREATE INDEX attachment_key_due ON attachment_key (state, since) WHERE state <> 'used';
CREATE INDEX attachment_key_owner ON attachment_key (tenant, document) WHERE state <> 'used';

-- One row.
CREATE TABLE attachment_bucket (
    -- The key of an empty object by which the service recognizes the bucket and prefix of this database.
    marker TEXT PRIMARY KEY,
    -- Whether new attachments go to the bucket, if the service has one.
    uploads BOOLEAN NOT NULL
);
INSERT INTO attachment_bucket VALUES ('database-' || to_hex((random() * 9e18)::bigint), true);

CREATE FUNCTION release_attachment_key() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
    EXECUTE format('UPDATE %I.attachment_key SET state = ''released'', since = clock_timestamp() WHERE key = $1',
        TG_TABLE_SCHEMA) USING encode(OLD.bytes, 'escape');
    RETURN NULL;
END
$$;
CREATE TRIGGER attachment_deleted AFTER DELETE ON object FOR EACH ROW
    WHEN (OLD.kind LIKE 'blob/external/%') EXECUTE FUNCTION release_attachment_key();
CREATE TRIGGER attachment_replaced AFTER UPDATE ON object FOR EACH ROW
    WHEN (OLD.kind LIKE 'blob/external/%' AND OLD.bytes <> NEW.bytes) EXECUTE FUNCTION release_attachment_key();

-- Whether the service knows objects whose bytes are in a bucket.
ALTER TABLE cluster_node ADD COLUMN attachments BOOLEAN NOT NULL DEFAULT false;
ALTER TABLE single_service ADD COLUMN attachments BOOLEAN NOT NULL DEFAULT false;

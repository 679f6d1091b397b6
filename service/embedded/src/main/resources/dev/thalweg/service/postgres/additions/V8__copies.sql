-- Differs between a database and each copy of it. It also changes with a restart, a failover and a restore.
CREATE FUNCTION database_instance() RETURNS text LANGUAGE plpgsql STABLE AS $$
BEGIN
    RETURN concat_ws(' ', extract(epoch FROM pg_postmaster_start_time()),
        (SELECT oid FROM pg_database WHERE datname = current_database()), to_regclass('cluster_node')::oid);
END
$$;

-- The database_instance() in which the row was last renewed. Null for nodes of earlier releases.
ALTER TABLE cluster_node ADD COLUMN instance TEXT;

ALTER TABLE attachment_bucket
    -- The key of the empty object with which this database claims the right to delete below the prefix.
    ADD COLUMN claim TEXT NOT NULL DEFAULT '',
    -- The database_instance() that has made the claim.
    ADD COLUMN claim_instance TEXT NOT NULL DEFAULT '',
    -- new: being written. waiting: the owner can still refuse it. owner: may delete. blocked: it was refused.
    ADD COLUMN claim_state TEXT NOT NULL DEFAULT 'new',
    ADD COLUMN claim_since TIMESTAMP WITH TIME ZONE NOT NULL DEFAULT now();

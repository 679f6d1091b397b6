-- Base64 of the X.509 certificate of the cluster, followed by its private key in PKCS #8. Null in the rows of nodes
-- whose connections are not encrypted.
ALTER TABLE cluster_node ADD COLUMN credentials TEXT;

-- The running services that are not nodes of a cluster. There should be at most one, and then no cluster.
CREATE TABLE single_service (
    id TEXT COLLATE "C" PRIMARY KEY,
    -- Process and host, for the log.
    name TEXT NOT NULL,
    -- Renewed every few seconds.
    seen TIMESTAMP WITH TIME ZONE NOT NULL
);

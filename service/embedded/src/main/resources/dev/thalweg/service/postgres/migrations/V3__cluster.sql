CREATE TABLE cluster_node (
    -- Host and port for the other nodes.
    address TEXT COLLATE "C" PRIMARY KEY,
    -- Renewed every few seconds.
    seen TIMESTAMP WITH TIME ZONE NOT NULL
);

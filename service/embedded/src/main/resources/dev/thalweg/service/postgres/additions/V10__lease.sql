-- Whether the service leaves the documents to another one. Earlier releases never do.
ALTER TABLE single_service ADD COLUMN waiting BOOLEAN NOT NULL DEFAULT false;

-- The nodes of a cluster whose application has linked rows. Earlier releases have no row here.
CREATE TABLE node_release (
    id TEXT COLLATE "C" PRIMARY KEY,
    -- The hash of all links.
    links TEXT NOT NULL,
    -- Renewed every few seconds.
    seen TIMESTAMP WITH TIME ZONE NOT NULL
);

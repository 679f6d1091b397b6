-- When clients sent objects. Those that no summary contains are kept for a while.
CREATE TABLE upload (
    document BIGINT NOT NULL REFERENCES document (key) ON DELETE CASCADE,
    id TEXT COLLATE "C" NOT NULL,
    -- Milliseconds since 1970.
    time DOUBLE PRECISION NOT NULL,
    PRIMARY KEY (document, id)
);

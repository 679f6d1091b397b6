CREATE TABLE document (
    key BIGINT GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
    tenant TEXT COLLATE "C" NOT NULL,
    id TEXT COLLATE "C" NOT NULL,
    -- Milliseconds since 1970.
    created DOUBLE PRECISION NOT NULL,
    -- Incremented by each service that starts to write to the document.
    epoch BIGINT NOT NULL DEFAULT 0,
    -- The last sequence number.
    head INTEGER NOT NULL DEFAULT 0,
    -- The state of the sequencer after one of the messages.
    checkpoint TEXT,
    UNIQUE (tenant, id)
) WITH (fillfactor = 50); -- Each append updates a row, which is cheap while its page has space.

CREATE TABLE op (
    document BIGINT NOT NULL,
    seq INTEGER NOT NULL,
    quorum BOOLEAN NOT NULL,
    -- The length of the message in UTF-16 code units.
    length INTEGER NOT NULL,
    message TEXT NOT NULL,
    PRIMARY KEY (document, seq)
);
CREATE INDEX op_quorum ON op (document, seq) WHERE quorum;

CREATE TABLE object (
    document BIGINT NOT NULL REFERENCES document (key) ON DELETE CASCADE,
    id TEXT COLLATE "C" NOT NULL,
    kind TEXT NOT NULL,
    bytes BYTEA NOT NULL,
    PRIMARY KEY (document, id)
);

CREATE TABLE ref (
    document BIGINT NOT NULL REFERENCES document (key) ON DELETE CASCADE,
    name TEXT COLLATE "C" NOT NULL,
    target TEXT NOT NULL,
    PRIMARY KEY (document, name)
);

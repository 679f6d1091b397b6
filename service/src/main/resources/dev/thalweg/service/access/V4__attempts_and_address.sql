-- The attempts of a delivery that have a result. Those of earlier releases have no row.
CREATE TABLE account_webhook_attempt (
    webhook_id TEXT NOT NULL,
    event_id TEXT NOT NULL,
    -- From 1. It can occur twice, because 0.1.0 counts anew when it sends a delivery again.
    number INTEGER NOT NULL,
    started BIGINT NOT NULL,
    url TEXT NOT NULL,
    -- 0 without a response.
    status INTEGER NOT NULL,
    -- Null if the event was accepted.
    error TEXT,
    PRIMARY KEY (webhook_id, event_id, started, number),
    FOREIGN KEY (webhook_id, event_id) REFERENCES account_webhook_delivery (webhook_id, event_id) ON DELETE CASCADE
);

-- The latest request to send a delivery again. The delays and the time for attempts count from there.
CREATE TABLE account_webhook_repetition (
    webhook_id TEXT NOT NULL,
    event_id TEXT NOT NULL,
    requested BIGINT NOT NULL,
    -- The number of attempts before it.
    attempts INTEGER NOT NULL,
    PRIMARY KEY (webhook_id, event_id),
    FOREIGN KEY (webhook_id, event_id) REFERENCES account_webhook_delivery (webhook_id, event_id) ON DELETE CASCADE
);

-- The row 'console' has the address of the service that started last, for console-link. Backups and copies leave it out.
CREATE TABLE account_address (
    name TEXT NOT NULL PRIMARY KEY,
    url TEXT NOT NULL
);

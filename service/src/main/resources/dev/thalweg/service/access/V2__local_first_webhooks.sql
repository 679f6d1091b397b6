-- What a webhook receives only if it asks for it. Those that an earlier release has added have no row.
CREATE TABLE account_webhook_details (
    webhook_id TEXT NOT NULL PRIMARY KEY REFERENCES account_webhook (id) ON DELETE CASCADE,
    -- 1 for events about local-first documents.
    local_first INTEGER NOT NULL,
    -- 1 if events about edits name the users.
    users INTEGER NOT NULL
);

-- What has been reported about the local-first documents that are not yet idle.
CREATE TABLE account_webhook_local_first (
    tenant_id TEXT NOT NULL,
    document_id TEXT NOT NULL,
    -- The service that reports the next event.
    service TEXT NOT NULL,
    -- When the row was added, in milliseconds since 1970. It is a part of the ids of the events.
    since BIGINT NOT NULL,
    -- The numbers of events of the document when it was last reported as edited, and as idle.
    edited INTEGER NOT NULL,
    idle INTEGER NOT NULL,
    PRIMARY KEY (tenant_id, document_id)
);

CREATE INDEX account_webhook_local_first_service ON account_webhook_local_first (service);

-- Tables that earlier releases ignore. Times are milliseconds since 1970.

-- Secrets that can be used once, such as links that reset a password.
CREATE TABLE account_secret (
    hash TEXT NOT NULL PRIMARY KEY,
    purpose TEXT NOT NULL,
    user_id TEXT REFERENCES account_user (id) ON DELETE CASCADE,
    contents TEXT NOT NULL,
    expires BIGINT NOT NULL
);
CREATE INDEX account_secret_expires ON account_secret (expires);
CREATE INDEX account_secret_user ON account_secret (user_id);

-- Documents of both kinds that have a creator, members or invitations.
CREATE TABLE account_document (
    tenant_id TEXT NOT NULL REFERENCES account_tenant (id) ON DELETE CASCADE,
    document_id TEXT NOT NULL,
    -- Tells it from a later document with its id: when a service document was created, -1 for a local-first document,
    -- and 0 until it exists.
    incarnation BIGINT NOT NULL,
    creator TEXT REFERENCES account_user (id) ON DELETE SET NULL,
    PRIMARY KEY (tenant_id, document_id)
);
CREATE INDEX account_document_creator ON account_document (creator);

CREATE TABLE account_document_member (
    tenant_id TEXT NOT NULL,
    document_id TEXT NOT NULL,
    user_id TEXT NOT NULL REFERENCES account_user (id) ON DELETE CASCADE,
    role TEXT NOT NULL,
    PRIMARY KEY (tenant_id, document_id, user_id),
    FOREIGN KEY (tenant_id, document_id) REFERENCES account_document (tenant_id, document_id) ON DELETE CASCADE
);
CREATE INDEX account_document_member_user ON account_document_member (user_id, tenant_id, document_id);

-- Not in account_invitation, where an earlier release would accept them for the whole tenant.
CREATE TABLE account_document_invitation (
    hash TEXT NOT NULL PRIMARY KEY,
    id TEXT NOT NULL UNIQUE,
    tenant_id TEXT NOT NULL,
    document_id TEXT NOT NULL,
    role TEXT NOT NULL,
    -- Null for the administrator key.
    inviter TEXT REFERENCES account_user (id) ON DELETE CASCADE,
    expires BIGINT NOT NULL,
    FOREIGN KEY (tenant_id, document_id) REFERENCES account_document (tenant_id, document_id) ON DELETE CASCADE
);
CREATE INDEX account_document_invitation_document ON account_document_invitation (tenant_id, document_id);

-- The row 'access' has the revision of the last revocation or change of keys, the row 'keys' that of the latter.
CREATE TABLE account_revision (
    name TEXT NOT NULL PRIMARY KEY,
    revision BIGINT NOT NULL
);

-- Users and tenants need not be those of the accounts. An empty tenant, document or session stands for all.
CREATE TABLE account_revocation (
    user_id TEXT NOT NULL,
    tenant_id TEXT NOT NULL,
    document_id TEXT NOT NULL,
    session_id TEXT NOT NULL,
    cause TEXT NOT NULL,
    revoked BIGINT NOT NULL,
    revision BIGINT NOT NULL,
    PRIMARY KEY (user_id, tenant_id, document_id, session_id, cause)
);
CREATE INDEX account_revocation_revision ON account_revocation (revision);

-- Running services and the revision that they have read. Backups and copies leave it out.
CREATE TABLE account_node (
    id TEXT NOT NULL PRIMARY KEY,
    revision BIGINT NOT NULL,
    seen BIGINT NOT NULL
);

-- Requests of the console to the other nodes of a cluster, with an empty node, and their responses, as JSON. Backups and
-- copies leave it out.
CREATE TABLE account_console (
    id TEXT NOT NULL,
    node TEXT NOT NULL,
    body TEXT NOT NULL,
    created BIGINT NOT NULL,
    PRIMARY KEY (id, node)
);

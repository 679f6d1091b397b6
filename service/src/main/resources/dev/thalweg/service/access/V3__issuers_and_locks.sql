-- Who has created an invitation to a tenant. Those of earlier releases have no row.
CREATE TABLE account_invitation_issuer (
    hash TEXT NOT NULL PRIMARY KEY REFERENCES account_invitation (hash) ON DELETE CASCADE,
    -- Null for the administrator key. No foreign key: without its row, an invitation would outlive its issuer.
    user_id TEXT
);

-- Users who cannot log in.
CREATE TABLE account_lock (
    user_id TEXT NOT NULL PRIMARY KEY REFERENCES account_user (id) ON DELETE CASCADE
);

-- Whose users the subjects in account_identity are: the issuer of a login provider, or the web address of GitHub.
CREATE TABLE account_provider (
    name TEXT NOT NULL PRIMARY KEY,
    issuer TEXT NOT NULL
);

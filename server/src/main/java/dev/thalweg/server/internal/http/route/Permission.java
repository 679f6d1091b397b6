package dev.thalweg.server.internal.http.route;

/**
 * Who can use a route. Names in braces are parameters of its path. Administrators of the service, and scripts with the
 * administrator key, count as owners of all tenants.
 */
public enum Permission {
    /** Everyone, without a token or session. */
    ANYONE,

    /** A document token for {@code {document}} of {@code {tenant}}. */
    DOCUMENT_READER,
    /** The same with the scope {@code doc:write}. */
    DOCUMENT_WRITER,
    /** The same, or one that may edit a part of the document. */
    DOCUMENT_EDITOR,
    /** A document token of {@code {tenant}} with the scope {@code doc:write}. */
    DOCUMENT_CREATOR,
    /** A document token of {@code {tenant}}. The route reads objects of the token's document. */
    OBJECT_READER,
    /** The same with the scope {@code doc:write} or {@code summary:write}. */
    OBJECT_WRITER,
    /** The same, or one that names a document and may edit a part of it. */
    BLOB_WRITER,
    /**
     * A document token of {@code {tenant}} with the scope {@code doc:manage}, for no document or for {@code {document}}.
     */
    MANAGING_TOKEN,
    /** A document token that names a document. The route reads that document. */
    LOCAL_FIRST_READER,
    /** The same with the scope {@code doc:write}. */
    LOCAL_FIRST_WRITER,

    /** A user who has logged in; not the administrator key. */
    USER,
    /** A user who is a member of {@code {tenant}} or of the document in the body. Being an administrator is not enough. */
    TENANT_USER,
    /** Any role in {@code {tenant}} or in one of its documents. The route checks the document in the body. */
    TENANT_GUEST,
    /** Any role in {@code {tenant}}. */
    TENANT_VIEWER,
    /** An admin or owner of {@code {tenant}}. */
    TENANT_ADMIN,
    /** An owner of {@code {tenant}}. */
    TENANT_OWNER,
    /**
     * An owner of {@code {tenant}}, or an admin if the {@code role} in the body, and that of {@code {user}} if the path
     * has one, are below admin.
     */
    ROLE_MANAGER,
    /** An owner of {@code {tenant}}, an admin if the role of {@code {user}} is below admin, or that user. */
    ROLE_MANAGER_OR_SELF,
    /** A {@link #ROLE_MANAGER}, or a {@link #DOCUMENT_MANAGER} of the {@code document} in the body if it has one. */
    INVITER,
    /** An admin or owner of {@code {tenant}}, or a member of it who has created {@code {document}}. */
    DOCUMENT_MANAGER,
    /** The same, or {@code {user}}. */
    DOCUMENT_MANAGER_OR_SELF,
    /**
     * A {@link #TENANT_GUEST}, with a session or with a token of the accounts that names no document; or a token of
     * {@code {tenant}} with the scope {@code tenant:list}. The route shows only what the caller may open.
     */
    DOCUMENT_LISTER,
    /** An admin or owner of {@code {tenant}}, or a token of it with the scope {@code tenant:revoke}. */
    REVOKER,
    /** An admin or owner of at least one tenant. The route shows only these tenants. */
    ADMIN_OF_ANY_TENANT,
    /** An administrator of the service, or a script with the administrator key. */
    ADMINISTRATOR
}

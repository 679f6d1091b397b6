package dev.thalweg.jvm.internal;

/** A request of a backend that manages documents, with its route. Its arguments and its result are JSON objects. */
public enum ManagementRequest {
    /** Makes a document read-only. */
    LOCK("PUT", "/documents/{tenant}/{document}/lock"),
    /** Ends that. */
    UNLOCK("DELETE", "/documents/{tenant}/{document}/lock"),
    /** Deletes a document and revokes its tokens. */
    DELETE("DELETE", "/documents/{tenant}/{document}"),
    /** Does the same if it exists, and deletes its attachments from the bucket at once. */
    ERASE("POST", "/documents/{tenant}/{document}/erase"),
    /** Removes the attachments of a document that have been unused for a time. */
    REMOVE_ATTACHMENTS("POST", "/documents/{tenant}/{document}/remove-attachments"),
    /** Does the same for a page of documents. */
    REMOVE_TENANT_ATTACHMENTS("POST", "/deltas/{tenant}/attachments/remove"),
    /** Lists a page of documents. */
    LIST("GET", "/documents/{tenant}"),
    /** Tells whether and by whom a document was edited after a sequence number. */
    EDITS("GET", "/deltas/{tenant}/{document}/edits"),
    /** Replaces a user in the history of a page of documents. */
    REPLACE_USER("POST", "/deltas/{tenant}/users/replace"),
    /** Stores the progress in a feed of changed documents, and lists those that are due. */
    POLL_FEED("POST", "/deltas/{tenant}/feeds/{name}"),
    /** Deletes a feed. */
    DELETE_FEED("DELETE", "/deltas/{tenant}/feeds/{name}");

    private final String method;
    private final String path;

    ManagementRequest(String method, String path) {
        this.method = method;
        this.path = path;
    }

    /** Returns the HTTP method. */
    public String method() {
        return method;
    }

    /** Returns the template of the path. */
    public String path() {
        return path;
    }

    /** Returns whether the service mostly waits while it performs the request, for a second or more. */
    public boolean waits() {
        return this == LOCK || this == UNLOCK || this == REPLACE_USER || frees();
    }

    /** Returns whether it frees space, and is therefore accepted when the store is full. */
    public boolean frees() {
        return this == DELETE || this == ERASE || this == REMOVE_ATTACHMENTS || this == REMOVE_TENANT_ATTACHMENTS;
    }

    /** Returns whether the path names a document or a feed. */
    public boolean hasTarget() {
        return this != LIST && this != REPLACE_USER && this != REMOVE_TENANT_ATTACHMENTS;
    }
}

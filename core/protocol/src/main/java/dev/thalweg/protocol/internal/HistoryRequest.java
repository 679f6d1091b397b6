package dev.thalweg.protocol.internal;

/** A request about the history of a service document, with its route. Its arguments and its result are JSON objects. */
public enum HistoryRequest {
    /** Lists a page of editing periods. */
    PERIODS("GET", ""),
    /** Lists a page of the edits between two points. */
    CHANGES("GET", "/changes"),
    /** Shows the changes of a rich text between two points as HTML. */
    CHANGES_HTML("GET", "/changes/html"),
    /** Names the summary from which a point is loaded. */
    POINT("GET", "/point"),
    /** Lists the named versions. */
    VERSIONS("GET", "/versions"),
    /** Gives a point a name. */
    SAVE_VERSION("POST", "/versions"),
    /** Changes the name of a version. */
    RENAME_VERSION("PUT", "/versions/"),
    /** Deletes a named version. */
    DELETE_VERSION("DELETE", "/versions/"),
    /** Erases the history before a point. */
    ERASE("POST", "/erase"),
    /** Edits the document so that it has the content of a point again. */
    RESTORE("POST", "/restore"),
    /** Tells what that would do. */
    PREVIEW_RESTORE("POST", "/restore/preview"),
    /** Takes back some changes in the present state. */
    REVERT("POST", "/revert"),
    /** Tells what that would do. */
    PREVIEW_REVERT("POST", "/revert/preview");

    /** The argument that is the last segment of a path which ends with a slash. */
    public static final String VERSION = "version";

    /** The argument that limits changes to one node of a tree. The response repeats it. */
    public static final String NODE = "node";

    /** The prefix of a scope that limits a token to the history since a time. Seconds since 1970 follow. */
    public static final String SINCE = "history:since:";

    private final String method;
    private final String path;

    HistoryRequest(String method, String path) {
        this.method = method;
        this.path = path;
    }

    /** Returns the HTTP method. */
    public String method() {
        return method;
    }

    /** Returns the path below {@code /deltas/TENANT/DOCUMENT/history}. */
    public String path() {
        return path;
    }

    /** Returns whether it is a restore, a revert or the preview of one. */
    public boolean restores() {
        return this == RESTORE || this == PREVIEW_RESTORE || this == REVERT || this == PREVIEW_REVERT;
    }

    /** Returns whether a reader may send it. Its arguments are then in the query. */
    public boolean reads() {
        return method.equals("GET");
    }
}

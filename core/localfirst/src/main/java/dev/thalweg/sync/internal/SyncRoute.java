package dev.thalweg.sync.internal;

import org.jspecify.annotations.Nullable;

/** The HTTP routes of the sync API. The token of a request names the document. */
public enum SyncRoute {
    STATE("GET", "state"), PULL("POST", "pull"), PUSH("POST", "push");

    private final String method;
    private final String request;

    SyncRoute(String method, String request) {
        this.method = method;
        this.request = request;
    }

    /** Returns the route of a request, or null if there is none. */
    public static @Nullable SyncRoute find(String method, String path) {
        for (SyncRoute route : values()) {
            if (route.method.equals(method) && route.path().equals(path)) {
                return route;
            }
        }
        return null;
    }

    /** Returns the HTTP method. */
    public String method() {
        return method;
    }

    /** Returns the path. */
    public String path() {
        return "/api/" + request;
    }

    /** Returns the name for {@link SyncRequests#answer}. */
    public String request() {
        return request;
    }

    /** Returns whether requests have a JSON object as their body. */
    public boolean hasBody() {
        return this != STATE;
    }

    /** Returns whether the token must permit edits. */
    public boolean writes() {
        return this == PUSH;
    }
}

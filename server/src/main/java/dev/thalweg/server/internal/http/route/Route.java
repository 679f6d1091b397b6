package dev.thalweg.server.internal.http.route;

/**
 * The declaration of a route.
 *
 * @param method in upper case, or {@link #ANY}
 * @param path a template. {@code {name}} stands for one segment, and {@code {name...}} at the end for any number
 * @param permission checked before the handler is called
 * @param audited whether a successful request leaves an entry in the audit log
 */
public record Route(String method, String path, Permission permission, boolean audited) {
    /** Stands for all methods. */
    public static final String ANY = "*";

    /** Returns the same route with a prefix before its path. */
    public Route below(String prefix) {
        return new Route(method, prefix + path, permission, audited);
    }

    /** Returns the method and path, for example {@code GET /health}. */
    public String label() {
        return method + " " + path;
    }
}

package dev.thalweg.server.internal.http.route;

import org.jspecify.annotations.Nullable;

/** The WebSockets that every service has. {@code ServerSettings.socketEndpoints} has the others. */
public enum SocketPath {
    /** Fluid's clients, which can also poll at this path. */
    SOCKET_IO("/socket.io/"),
    /** Clients of local-first documents. */
    SYNC("/ws");

    private final String path;

    SocketPath(String path) {
        this.path = path;
    }

    /** Returns the path. */
    public String path() {
        return path;
    }

    /** Returns the socket at a path, or null. A slash at the end of its path can be left out. */
    public static @Nullable SocketPath of(@Nullable String path) {
        for (SocketPath socket : values()) {
            if (socket.path.equals(path) || socket.path.equals(path + "/")) {
                return socket;
            }
        }
        return null;
    }
}

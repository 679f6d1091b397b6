package dev.thalweg.container.internal;

import dev.thalweg.protocol.Client;

/** How the client that makes the edit of a restore describes itself, so that the other clients recognize the edit. */
public final class RestoreClient {
    /** Its type. */
    public static final String TYPE = "restore";
    /**
     * The code with which a link rejects a restore that would empty one of its texts. The field is the name of that part.
     * The restore is repeated without it.
     */
    public static final String EMPTIES_TEXT = "restore-empties-text";
    private static final String POINT = ";restores:";
    /* Longer numbers would overflow. */
    private static final int MAX_DIGITS = 9;

    private RestoreClient() {}

    /** Returns a client that restores the state at a sequence number. */
    public static Client of(Client client, int point) {
        String environment = client.environment();
        return new Client(client.mode(), client.interactive(), TYPE,
                (environment == null ? "" : environment) + POINT + point, client.user(), client.scopes());
    }

    /** Returns whether a client makes a restore. */
    public static boolean is(Client client) {
        return TYPE.equals(client.type());
    }

    /** Returns the sequence number of the state that a client restores, or 0 if it does not say. */
    public static int point(Client client) {
        String environment = String.valueOf(client.environment());
        int start = environment.lastIndexOf(POINT) + POINT.length();
        if (start < POINT.length() || environment.length() > start + MAX_DIGITS) {
            return 0;
        }
        int point = 0;
        for (int i = start; i < environment.length(); i++) {
            int digit = environment.charAt(i) - '0';
            if (digit < 0 || digit > 9) {
                return 0;
            }
            point = 10 * point + digit;
        }
        return point;
    }
}

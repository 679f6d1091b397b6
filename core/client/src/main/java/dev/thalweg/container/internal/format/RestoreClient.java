package dev.thalweg.container.internal.format;

import dev.thalweg.protocol.Client;

/** How the client that makes the edit of a restore describes itself, so that the other clients recognize the edit. */
public final class RestoreClient {
    /** Its type. */
    public static final String TYPE = "restore";
    private static final String POINT = ";restores:";
    private static final String SINGLE = ";restore:single:";
    /* Longer numbers would overflow. */
    private static final int MAX_DIGITS = 9;

    private RestoreClient() {}

    /** Returns a client that restores the state at a sequence number. */
    public static Client of(Client client, int point) {
        return of(client, "", point);
    }

    /**
     * Returns one that restores only one field, row or text.
     *
     * @param last the sequence number up to which it reverts the edits of its data structure; 0 for all
     */
    public static Client single(Client client, int point, int last) {
        return of(client, SINGLE + last, point);
    }

    private static Client of(Client client, String extent, int point) {
        String environment = client.environment();
        return new Client(client.mode(), client.interactive(), TYPE,
                (environment == null ? "" : environment) + extent + POINT + point, client.user(), client.scopes());
    }

    /** Returns whether a client restores only one field, row or text, which the history lists like any other edit. */
    public static boolean isSingle(Client client) {
        return is(client) && String.valueOf(client.environment()).contains(SINGLE);
    }

    /** Returns whether a client makes a restore. */
    public static boolean is(Client client) {
        return TYPE.equals(client.type());
    }

    /** Returns the sequence number of the state that a client restores, or 0 if it does not say. */
    public static int point(Client client) {
        return number(client, POINT);
    }

    /** Returns the argument {@code last} of {@link #single}, or 0. */
    public static int last(Client client) {
        return number(client, SINGLE);
    }

    private static int number(Client client, String name) {
        String environment = client.environment() + ";";
        int start = environment.lastIndexOf(name) + name.length();
        int end = environment.indexOf(';', start);
        if (start < name.length() || end > start + MAX_DIGITS) {
            return 0;
        }
        int number = 0;
        for (int i = start; i < end; i++) {
            int digit = environment.charAt(i) - '0';
            if (digit < 0 || digit > 9) {
                return 0;
            }
            number = 10 * number + digit;
        }
        return number;
    }
}

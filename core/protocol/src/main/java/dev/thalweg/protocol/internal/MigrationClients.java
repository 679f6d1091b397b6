package dev.thalweg.protocol.internal;

import dev.thalweg.protocol.Client;
import dev.thalweg.protocol.Scopes;
import java.util.List;

/** The types of the clients with which a migration edits documents. They are specified in {@code wire.md}. */
public final class MigrationClients {
    /** Its batches are stored only if it has seen all edits of other clients. */
    public static final String OF_UNLOCKED = "migration";
    /** Like {@link #OF_UNLOCKED}. With the scope {@code doc:manage}, no lock applies to it. */
    public static final String OF_LOCKED = "migration-of-locked";

    private MigrationClients() {}

    /** Returns whether a client has one of these types. */
    public static boolean isMigration(Client client) {
        return OF_UNLOCKED.equals(client.type()) || OF_LOCKED.equals(client.type());
    }

    /**
     * Returns whether no lock applies to a client.
     *
     * @param scopes those of its token
     */
    public static boolean ignoresLocks(Client client, List<String> scopes) {
        return OF_LOCKED.equals(client.type()) && Scopes.contain(scopes, Scopes.MANAGE);
    }
}

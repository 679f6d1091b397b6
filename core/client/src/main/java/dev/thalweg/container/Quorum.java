package dev.thalweg.container;

import dev.thalweg.dds.Roster;
import dev.thalweg.json.JsonValue;
import dev.thalweg.protocol.Client;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The clients with write access, according to sequenced joins and leaves, and the values they have accepted. It is the
 * same on all replicas at the same sequence number.
 */
public interface Quorum extends Roster {
    /**
     * A client in the quorum.
     *
     * @param client         the description of the client
     * @param sequenceNumber the sequence number of its join
     */
    record Member(Client client, int sequenceNumber) {}

    /** Returns a read-only view of the members by client id, in the order of their joins. */
    Map<String, Member> members();

    /** Returns a member by its client id, or null if there is none. */
    @Nullable
    Member member(String clientId);

    /** Returns the accepted value of a key, or null if there is none. */
    @Nullable
    JsonValue value(String key);
}

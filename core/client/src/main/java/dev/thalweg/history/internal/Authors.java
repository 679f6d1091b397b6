package dev.thalweg.history.internal;

import dev.thalweg.container.internal.format.RestoreClient;
import dev.thalweg.history.internal.HistorySource.Base;
import dev.thalweg.json.JsonNull;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonString;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.protocol.Client;
import dev.thalweg.protocol.MessageBody;
import dev.thalweg.protocol.MessageType;
import dev.thalweg.protocol.SequencedMessage;
import dev.thalweg.protocol.internal.Creator;
import dev.thalweg.storage.ProtocolState;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** The users of operations. An operation names only its connection, whose user is in the message that it joined with. */
public final class Authors {
    private static final Author UNKNOWN = new Author(user(JsonObject.EMPTY), false, 0);

    /**
     * @param restores whether the connection was opened to restore a version
     * @param joinedAt the sequence number of its join, or 0
     */
    record Author(JsonObject user, boolean restores, int joinedAt) {}

    private final Map<String, Author> byClient = new HashMap<>();

    /** Creates one that knows no client. */
    public Authors() {}

    /** Returns the claim {@code user} of a token as the history shows it: only the id and the name, both as strings. */
    public static JsonObject user(JsonObject claim) {
        return JsonObject.builder().put("id", text(claim.get("id"))).put("name", text(claim.get("name"))).build();
    }

    /** Returns the creator of a document for the claim {@code user}, or null if that has neither an id nor a name. */
    public static @Nullable Creator creator(JsonObject claim) {
        JsonObject user = user(claim);
        return user.equals(UNKNOWN.user()) ? null : new Creator(user);
    }

    private static String text(@Nullable JsonValue value) {
        return value == null || value instanceof JsonNull ? ""
                : value instanceof JsonString string ? string.value() : value.toJson();
    }

    static boolean isEdit(SequencedMessage message) {
        return message.type() == MessageType.OP && message.clientId() != null && !AnchorMoves.only(message);
    }

    /** Learns the client of a message if it is a join. */
    public void note(SequencedMessage message) throws ProtocolException {
        if (message.type() == MessageType.JOIN && message.body() instanceof MessageBody.Join join) {
            add(join.clientId(), join.client(), message.sequenceNumber());
        }
    }

    /** Learns the clients of a summary. */
    public void note(ProtocolState state) {
        state.members().forEach(member -> add(member.clientId(), member.client(), member.sequenceNumber()));
    }

    /** Returns whether all of these clients have been noted. */
    public boolean knows(Set<String> clientIds) {
        return byClient.keySet().containsAll(clientIds);
    }

    /** Returns the sorted ids of the users of those clients that have been noted. */
    public Set<String> userIds(Set<String> clientIds) {
        Set<String> ids = new TreeSet<>();
        for (String clientId : clientIds) {
            Author author = byClient.get(clientId);
            if (author != null) {
                ids.add(text(author.user().get("id")));
            }
        }
        return ids;
    }

    private void add(String clientId, Client client, int joinedAt) {
        boolean restores = RestoreClient.is(client) && !RestoreClient.isSingle(client);
        byClient.putIfAbsent(clientId, new Author(user(client.user()), restores, joinedAt));
    }

    /** Returns the author of edits that an earlier request has read. */
    <X extends Exception> Author of(ScannedRange.Run run, HistorySource<X> source)
            throws X, ProtocolException, HistoryException {
        if (!byClient.containsKey(run.clientId()) && run.joinedAt() > source.oldest()) {
            for (SequencedMessage join : source.messages(run.joinedAt() - 1, run.joinedAt())) {
                note(join);
            }
        }
        return of(run.clientId(), source, run.first() - 1);
    }

    /**
     * Returns the author of an edit.
     *
     * @param point the messages between it and the edit must have been {@linkplain #note noted}
     */
    <X extends Exception> Author of(SequencedMessage edit, HistorySource<X> source, int point)
            throws X, ProtocolException, HistoryException {
        return of(String.valueOf(edit.clientId()), source, point);
    }

    private <X extends Exception> Author of(String clientId, HistorySource<X> source, int point)
            throws X, ProtocolException, HistoryException {
        if (!byClient.containsKey(clientId)) {
            // A join before the summary may have been deleted.
            Base base = source.base(point);
            note(source.state(base.commit()));
            if (!byClient.containsKey(clientId)) {
                for (SequencedMessage message : source.joins(base.point(), point)) {
                    note(message);
                }
            }
        }
        return byClient.computeIfAbsent(clientId, unknown -> UNKNOWN);
    }
}

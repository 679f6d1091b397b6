package dev.thalweg.service.internal.console;

import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.protocol.MessageBody;
import dev.thalweg.protocol.SequencedMessage;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.DocumentStore;
import dev.thalweg.server.storage.LoggedMessage;
import dev.thalweg.server.storage.StoreException;
import dev.thalweg.server.storage.Version;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Reads a page of a document's log, with the users of its messages. Blocks. */
final class Operations {
    static final int PAGE = 100;

    private static final int PAGE_CHARACTERS = 4 * 1024 * 1024;
    private static final int MAX_CONTENTS = 4_000;

    private Operations() {}

    /**
     * Returns the first messages of a range; both ends are exclusive.
     *
     * @param whole whether long messages have their contents, too
     */
    static JsonObject read(DocumentStore store, DocumentKey document, int after, int before, boolean whole)
            throws ProtocolException, StoreException {
        List<LoggedMessage> page = store.page(document, after, before, PAGE, PAGE_CHARACTERS);
        Map<String, String> users = page.isEmpty() ? Map.of()
                : users(store, document, page.getFirst().sequenceNumber(), page.getLast().sequenceNumber());
        List<JsonValue> operations = new ArrayList<>();
        for (LoggedMessage message : page) {
            operations.add(json(message, users, whole));
        }
        return JsonObject.of("operations", new JsonArray(operations));
    }

    /* Returns the names by client. Each was in the quorum of a summary before the range, or has joined since. */
    private static Map<String, String> users(DocumentStore store, DocumentKey document, int first, int last)
            throws ProtocolException, StoreException {
        Map<String, String> users = new HashMap<>();
        Version summary = Version.latest(store, document);
        while (summary != null && summary.sequenceNumber() >= first) {
            summary = summary.previous(store, document);
        }
        if (summary != null) {
            summary.state().members().forEach(
                    member -> users.put(member.clientId(), ConnectedClients.userName(member.client().user())));
        }
        for (LoggedMessage logged : store.quorumMessages(document, summary == null ? 0 : summary.sequenceNumber(),
                last + 1)) {
            if (logged.read().body() instanceof MessageBody.Join join) {
                users.put(join.clientId(), ConnectedClients.userName(join.client().user()));
            }
        }
        return users;
    }

    private static JsonObject json(LoggedMessage logged, Map<String, String> users, boolean whole)
            throws ProtocolException {
        SequencedMessage message = logged.read();
        JsonObject.Builder json = JsonObject.builder().put("sequenceNumber", message.sequenceNumber())
                .put("type", message.type().wireName()).put("time", message.timestamp())
                .put("length", logged.json().length());
        String clientId = message.clientId();
        switch (message.body()) {
            case MessageBody.Join join -> clientId = join.clientId();
            case MessageBody.Leave leave -> clientId = leave.clientId();
            case MessageBody.Op operation when whole || logged.json().length() <= MAX_CONTENTS ->
                    json.put("contents", operation.contents());
            default -> {
            }
        }
        return clientId == null ? json.build()
                : json.put("client", clientId).put("user", users.getOrDefault(clientId, "")).build();
    }
}

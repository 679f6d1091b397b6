package dev.thalweg.sync.internal;

import dev.thalweg.eventgraph.ListChange;
import dev.thalweg.eventgraph.ListDocument;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.sync.SyncDocument;
import java.util.List;

/** A replica of a list. */
public final class ListReplica extends GraphReplica<ListDocument, List<ListChange>> {
    /** Creates an empty list. */
    public ListReplica(String agent) {
        super(new ListDocument(agent, MAX_WAITING));
    }

    @Override
    public SyncDocument<List<ListChange>> events() {
        return SyncDocument.of(document);
    }

    @Override
    public List<ListChange> merge(byte[] events) throws ProtocolException {
        return document.merge(events).changes();
    }

    @Override
    public String contents() {
        return text(document.toList());
    }

    @Override
    public String waitingContents() {
        return text(document.waitingValues());
    }

    private static String text(List<JsonValue> values) {
        return values.isEmpty() ? "" : new JsonArray(values).toJson();
    }

    @Override
    public ListReplica empty() {
        return new ListReplica(agent());
    }
}

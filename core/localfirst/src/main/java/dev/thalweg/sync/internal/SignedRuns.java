package dev.thalweg.sync.internal;

import dev.thalweg.byzantine.EquivocationProof;
import dev.thalweg.byzantine.SignedEntry;
import dev.thalweg.byzantine.SignedItem;
import dev.thalweg.byzantine.internal.EntryJson;
import dev.thalweg.eventgraph.EventId;
import dev.thalweg.eventgraph.EventRun;
import dev.thalweg.eventgraph.Merged;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.json.internal.CanonicalJson;
import java.util.ArrayList;
import java.util.List;

/**
 * Converts signed entries and proofs to event runs, the format in which all documents are exchanged. Each item is one
 * operation.
 */
public final class SignedRuns {
    private SignedRuns() {}

    /**
     * The result of a merge.
     *
     * @param changes the new items
     * @param refused the reasons of rejected items
     */
    public record Merge(List<SignedItem> changes, List<ProtocolException> refused) implements Merged<List<SignedItem>> {
        public Merge {
            changes = List.copyOf(changes);
            refused = List.copyOf(refused);
        }

        @Override
        public int size() {
            return changes.size();
        }
    }

    /** Returns the name of an item. The digest of an entry is not checked here. */
    public static String name(SignedItem item) {
        return switch (item) {
            case SignedEntry entry -> entry.digest();
            case EquivocationProof proof -> CanonicalJson.digest(EntryJson.write(proof));
        };
    }

    public static List<String> names(List<SignedItem> items) {
        List<String> names = new ArrayList<>(items.size());
        items.forEach(item -> names.add(name(item)));
        return names;
    }

    /**
     * Writes items.
     *
     * @param source the position after them in a log, or the agent that sends them
     * @param before the number of preceding items there
     */
    public static EventRun write(String source, int before, List<SignedItem> items) {
        List<JsonValue> operations = new ArrayList<>(items.size());
        items.forEach(item -> operations.add(EntryJson.write(item)));
        return new EventRun(new EventId(source, before), List.of(), 1, items.size(), operations);
    }

    public static List<SignedItem> read(EventRun run) throws ProtocolException {
        List<SignedItem> items = new ArrayList<>(run.length());
        for (JsonValue operation : run.operations()) {
            items.add(EntryJson.read(operation));
        }
        return items;
    }
}

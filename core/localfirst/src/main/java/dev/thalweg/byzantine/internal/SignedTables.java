package dev.thalweg.byzantine.internal;

import dev.thalweg.byzantine.Certificate;
import dev.thalweg.byzantine.SignedDocument;
import dev.thalweg.byzantine.SignedReplica;
import dev.thalweg.eventgraph.EventId;
import dev.thalweg.eventgraph.RowChange;
import dev.thalweg.eventgraph.TableDocument;
import dev.thalweg.eventgraph.TableRun;
import dev.thalweg.eventgraph.internal.TableJson;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonCasts;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Tables whose events are signed. The content of an entry is the {@code ops} of {@link TableJson#runs}. */
public final class SignedTables implements SignedDocument {
    /* The target size of an entry in characters of JSON. */
    private static final int PORTION = 1 << 18;
    private static final String CERTIFICATE = "certificate";

    private final TableDocument tables;
    private @Nullable Certificate certificate;
    private Consumer<? super List<RowChange>> listener = change -> {};

    /**
     * Creates empty tables.
     *
     * @param agent the public key of this replica in hexadecimal digits
     */
    public SignedTables(String agent) {
        tables = new TableDocument(agent);
    }

    /**
     * Returns the tables, for reading and local edits. Edits of other peers must arrive through a
     * {@link SignedReplica}.
     */
    public TableDocument tables() {
        return tables;
    }

    /**
     * Sets the listener for the changes of merged entries. It is called while the replica is working, and must only record
     * them. A document that replaces this one after an equivocation has no listener.
     */
    public void onMerge(Consumer<? super List<RowChange>> listener) {
        this.listener = listener;
    }

    @Override
    public String agent() {
        return tables.agent();
    }

    @Override
    public SignedDocument empty() {
        return new SignedTables(tables.agent());
    }

    @Override
    public boolean certify(Certificate issued) {
        certificate = issued;
        return false;
    }

    @Override
    public @Nullable Certificate certificate(JsonValue content) {
        return content instanceof JsonArray all && all.size() > 0 && all.get(0) instanceof JsonObject operation
                ? Certificate.read(operation.get(CERTIFICATE))
                : null;
    }

    @Override
    public List<Stretch> since(int first) {
        if (tables.graph().find(new EventId(agent(), first)) < 0) {
            return new ArrayList<>();
        }
        Map<String, Integer> vector = new HashMap<>(tables.versionVector());
        vector.put(agent(), first);
        List<Stretch> stretches = new ArrayList<>();
        Certificate unsent = first == 0 ? certificate : null;
        for (TableRun run : tables.runsSince(vector)) {
            EntryParts parts = new EntryParts(run.first(), run.parents(), stretches);
            int size = 0;
            for (JsonValue operation : operations(run)) {
                int length = operation.toJson().length();
                if (size > PORTION - length) {
                    parts.cut();
                    size = 0;
                }
                size += length;
                parts.add(unsent == null ? operation : ((JsonObject) operation).with(CERTIFICATE, unsent.toJson()), 1);
                unsent = null;
            }
            parts.cut();
        }
        return stretches;
    }

    private static List<JsonValue> operations(TableRun run) {
        return TableJson.runs(List.of(run)).get(0) instanceof JsonObject json
                && json.get("ops") instanceof JsonArray operations ? operations.values() : List.of();
    }

    @Override
    public void merge(Stretch stretch) throws ProtocolException {
        JsonArray operations = JsonCasts.array(stretch.content(), "the content of an entry");
        if (operations.size() != stretch.events()) {
            throw new ProtocolException(
                    "an entry of " + stretch.events() + " events has operations for " + operations.size());
        }
        JsonObject run = JsonObject.builder().put("peer", stretch.first().agent())
                .put("counter_start", stretch.first().sequence()).put("deps", JsonArray.of()).put("ops", operations)
                .build();
        TableRun read = TableJson.readRuns(JsonArray.of(run)).get(0);
        listener.accept(tables.merge(List.of(new TableRun(stretch.first(), stretch.parents(), 1, read.operations())))
                .changes());
    }
}

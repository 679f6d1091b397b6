package dev.thalweg.localfirst.internal;

import dev.thalweg.ephemeral.EphemeralEntry;
import dev.thalweg.ephemeral.EphemeralMerge;
import dev.thalweg.ephemeral.EphemeralState;
import dev.thalweg.ephemeral.EphemeralStore;
import dev.thalweg.ephemeral.internal.EphemeralJson;
import dev.thalweg.eventgraph.TableDocument;
import dev.thalweg.eventgraph.TableMergeResult;
import dev.thalweg.eventgraph.internal.TableJson;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Tables and ephemeral stores as functions on handles, with JSON text for all other values, for callers that can pass
 * only numbers and strings. The functions are those of mizchi/converge, and {@link #freeDoc}. {@link TableJson} and
 * {@link EphemeralJson} describe the JSON.
 *
 * <p>All functions throw an {@link IllegalArgumentException} for an unknown handle and a {@link ProtocolException} for
 * invalid JSON; nothing has changed then.
 */
public final class DocumentFunctions {
    private final Map<Integer, Open> open = new HashMap<>();
    private int next = 1;

    private record Open(TableDocument tables, EphemeralStore store) {}

    /** Creates an instance without documents. */
    public DocumentFunctions() {}

    private Open find(int handle) {
        Open found = open.get(handle);
        if (found == null) {
            throw new IllegalArgumentException("unknown handle " + handle);
        }
        return found;
    }

    /**
     * {@code create_doc}: creates an empty document.
     *
     * @param peer the id of this replica, which no other replica may use
     * @return the handle
     */
    public int createDoc(String peer) {
        open.put(next, new Open(new TableDocument(peer), new EphemeralStore(peer)));
        return next++;
    }

    /** Returns the tables of a handle, for use with other APIs. */
    public TableDocument tables(int handle) {
        return find(handle).tables();
    }

    /** Returns the ephemeral store of a handle, for use with other APIs. */
    public EphemeralStore store(int handle) {
        return find(handle).store();
    }

    /** {@code free_doc}: releases a document and its handle. */
    public void freeDoc(int handle) {
        find(handle);
        open.remove(handle);
    }

    /**
     * {@code doc_insert}: inserts a row.
     *
     * @param values {@code [["column", value], …]}
     * @return the event
     */
    public String docInsert(int handle, String table, String row, String values) throws ProtocolException {
        return TableJson.event(
                find(handle).tables().insert(table, row, TableJson.readValues(JsonValue.parse(values)))).toJson();
    }

    /**
     * {@code doc_update}: sets a cell.
     *
     * @return the event
     * @throws IllegalArgumentException if the row does not exist
     */
    public String docUpdate(int handle, String table, String row, String column, String value)
            throws ProtocolException {
        return TableJson.event(find(handle).tables().update(table, row, column, JsonValue.parse(value))).toJson();
    }

    /**
     * {@code doc_delete}: deletes a row.
     *
     * @return the event
     * @throws IllegalArgumentException if the row does not exist
     */
    public String docDelete(int handle, String table, String row) {
        return TableJson.event(find(handle).tables().delete(table, row)).toJson();
    }

    /**
     * {@code doc_merge_remote}: merges events of other replicas.
     *
     * @return the changes to apply to a copy of the tables
     */
    public String docMergeRemote(int handle, String runs) throws ProtocolException {
        TableMergeResult result = find(handle).tables().merge(TableJson.readRuns(JsonValue.parse(runs)));
        return TableJson.changes(result.changes()).toJson();
    }

    /**
     * {@code doc_get_pending}: returns the events that another replica lacks.
     *
     * @param known its version vector, {@code {"agent": sequence number of the last event}}
     * @return the runs of events
     */
    public String docGetPending(int handle, String known) throws ProtocolException {
        return TableJson.runs(find(handle).tables().runsSince(TableJson.readKnown(JsonValue.parse(known)))).toJson();
    }

    /**
     * {@code doc_sync_state}: returns the version of the tables: the heads, and the sequence number of each agent's
     * last event.
     */
    public String docSyncState(int handle) {
        return TableJson.state(find(handle).tables()).toJson();
    }

    /**
     * {@code ephemeral_set}: sets a key.
     *
     * @return the entry
     */
    public String ephemeralSet(int handle, String namespace, String key, String value, double timestamp)
            throws ProtocolException {
        EphemeralEntry entry = find(handle).store().set(namespace, key, JsonValue.parse(value), timestamp);
        return EphemeralJson.entry(key, entry).toJson();
    }

    /** {@code ephemeral_get}: returns the entry of a key, or {@code null}. */
    public String ephemeralGet(int handle, String namespace, String key) {
        @Nullable
        EphemeralEntry entry = find(handle).store().get(namespace, key);
        return entry == null ? "null" : EphemeralJson.entry(key, entry).toJson();
    }

    /** {@code ephemeral_get_all}: returns the entries of a namespace by key. */
    public String ephemeralGetAll(int handle, String namespace) {
        return EphemeralJson.namespace(find(handle).store().getAll(namespace)).toJson();
    }

    /**
     * {@code ephemeral_merge}: merges entries of other stores.
     *
     * @param entries the entries by namespace and key
     * @return the entries that were new to this store
     */
    public String ephemeralMerge(int handle, String entries) throws ProtocolException {
        EphemeralMerge result = find(handle).store()
                .merge(new EphemeralState(EphemeralJson.readEntries(JsonValue.parse(entries)), Map.of()));
        return EphemeralJson.entries(result.fresh().entries()).toJson();
    }
}

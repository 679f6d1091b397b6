package dev.thalweg.web.module.internal.local;

import dev.thalweg.json.ProtocolException;
import dev.thalweg.localfirst.internal.DocumentFunctions;
import dev.thalweg.web.module.internal.js.Js;
import org.teavm.jso.JSObject;

/** Converts the arguments and results of {@link DocumentFunctions}, for JavaScript and WebAssembly. */
public final class HandleFunctions {
    /** The documents of this program. */
    public static final DocumentFunctions DOCUMENTS = new DocumentFunctions();

    private HandleFunctions() {}

    public static int handle(JSObject value) {
        return (int) Math.max(-1, Math.min(Js.safeInteger(value, "handle"), Integer.MAX_VALUE));
    }

    public static int create(JSObject peer) {
        return DOCUMENTS.createDoc(Js.text(peer, "peer_id"));
    }

    public static JSObject insert(int handle, JSObject table, JSObject row, JSObject values) throws ProtocolException {
        return Js.out(DOCUMENTS.docInsert(handle, Js.text(table, "tbl"), Js.text(row, "row_id"),
                Js.text(values, "values_json")));
    }

    public static JSObject update(int handle, JSObject table, JSObject row, JSObject column, JSObject value)
            throws ProtocolException {
        return Js.out(DOCUMENTS.docUpdate(handle, Js.text(table, "tbl"), Js.text(row, "row_id"), Js.text(column, "col"),
                Js.text(value, "value_json")));
    }

    public static JSObject delete(int handle, JSObject table, JSObject row) {
        return Js.out(DOCUMENTS.docDelete(handle, Js.text(table, "tbl"), Js.text(row, "row_id")));
    }

    public static JSObject mergeRemote(int handle, JSObject runs) throws ProtocolException {
        return Js.out(DOCUMENTS.docMergeRemote(handle, Js.text(runs, "runs_json")));
    }

    public static JSObject getPending(int handle, JSObject known) throws ProtocolException {
        return Js.out(DOCUMENTS.docGetPending(handle, Js.text(known, "known_json")));
    }

    public static JSObject ephemeralSet(int handle, JSObject namespace, JSObject key, JSObject value,
            JSObject timestamp)
            throws ProtocolException {
        return Js.out(DOCUMENTS.ephemeralSet(handle, Js.text(namespace, "ns"), Js.text(key, "key"),
                Js.text(value, "value_json"), Js.number(timestamp, "timestamp")));
    }

    public static JSObject ephemeralGet(int handle, JSObject namespace, JSObject key) {
        return Js.out(DOCUMENTS.ephemeralGet(handle, Js.text(namespace, "ns"), Js.text(key, "key")));
    }

    public static JSObject ephemeralGetAll(int handle, JSObject namespace) {
        return Js.out(DOCUMENTS.ephemeralGetAll(handle, Js.text(namespace, "ns")));
    }

    public static JSObject ephemeralMerge(int handle, JSObject entries) throws ProtocolException {
        return Js.out(DOCUMENTS.ephemeralMerge(handle, Js.text(entries, "entries_json")));
    }
}

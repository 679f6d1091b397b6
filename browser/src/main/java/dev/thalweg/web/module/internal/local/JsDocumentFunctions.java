package dev.thalweg.web.module.internal.local;

import dev.thalweg.eventgraph.internal.TableJson;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.localfirst.internal.DocumentFunctions;
import dev.thalweg.sync.internal.TableReplica;
import dev.thalweg.web.module.internal.js.Errors;
import dev.thalweg.web.module.internal.js.Js;
import dev.thalweg.web.module.internal.js.JsPromises;
import java.util.HashMap;
import java.util.Map;
import org.teavm.jso.JSClass;
import org.teavm.jso.JSExport;
import org.teavm.jso.JSObject;
import org.teavm.jso.core.JSPromise;

/**
 * The functions of {@code local.js}: tables and ephemeral stores by handle, and the most frequent operations of texts.
 * {@code thalweg-local.js} exports the former under the names of mizchi/converge, and makes the latter methods of
 * {@code TextDocument}.
 */
/*
 * These operations are not methods of JsText because TeaVM allocates three arrays for each call of an exported method,
 * to pass its receiver. That takes longer than inserting a character.
 */
@JSClass(name = "DocumentFunctions")
public final class JsDocumentFunctions {
    private static final DocumentFunctions DOCUMENTS = HandleFunctions.DOCUMENTS;
    private static final Map<Integer, JsSession> SESSIONS = new HashMap<>();

    private JsDocumentFunctions() {}

    private static int handle(JSObject value) {
        Errors.install();
        return HandleFunctions.handle(value);
    }

    /* Notifies the session of an edited document, and returns the result of the edit. */
    private static JSObject edited(int document, JSObject result) {
        JsSession session = SESSIONS.get(document);
        if (session != null) {
            session.edited();
        }
        return result;
    }

    /* Returns the handle of a document that is about to be edited, unless its session is read-only. */
    private static int editing(JSObject document) {
        int handle = handle(document);
        JsSession session = SESSIONS.get(handle);
        if (session != null) {
            session.requireEdits();
        }
        return handle;
    }

    /** Synchronizes tables through a server. Disposes of their previous session. */
    @JSExport
    public static JsSession connectTables(JSObject document, JSObject url, JSObject name, JSObject options) {
        int handle = handle(document);
        JsSession session = JsSession.open(new TableReplica(DOCUMENTS.tables(handle)), DOCUMENTS.store(handle),
                TableJson::changes, url, name, options);
        JsSession previous = SESSIONS.put(handle, session);
        if (previous != null) {
            previous.end();
        }
        return session;
    }

    /** Synchronizes a text through a server. Disposes of its previous session. */
    @JSExport
    public static JsSession connectText(JsText text, JSObject url, JSObject name, JSObject options) {
        return text.connect(url, name, options);
    }

    /** Opens a document of a service: see {@link LocalOpening#open}. Returns its contents with its session. */
    @JSExport
    public static JSPromise<Object> open(JSObject kind, JSObject name, JSObject options, JSObject openFile) {
        Errors.install();
        return JsPromises.<LocalOpening.Opened>start(options,
                outcome -> LocalOpening.atService(name, options, openFile, outcome).open(Js.text(kind, "kind")),
                LocalOpening.Opened::members, late -> late.session().end());
    }

    /** See {@link TextStore#persist}. */
    @JSExport
    public static Object requestPersistentStorage() {
        return TextStore.persist();
    }

    /** Deletes all documents of a store: see {@link TextStore#clear}. */
    @JSExport
    public static JSPromise<Object> clearStore(JSObject store, JSObject options, JSObject files) {
        Errors.install();
        return JsPromises.<Boolean>start(Js.undefined(),
                outcome -> TextStore.clear(Js.text(store, "store"), TextStore.isSet(options, "force"), files, outcome),
                done -> Js.undefined());
    }

    @JSExport
    public static int createDoc(JSObject peer) {
        Errors.install();
        return HandleFunctions.create(peer);
    }

    @JSExport
    public static void freeDoc(JSObject document) {
        int handle = handle(document);
        DOCUMENTS.freeDoc(handle);
        JsSession session = SESSIONS.remove(handle);
        if (session != null) {
            session.end();
        }
    }

    @JSExport
    public static JSObject docInsert(JSObject document, JSObject table, JSObject row, JSObject values)
            throws ProtocolException {
        int handle = editing(document);
        return edited(handle, HandleFunctions.insert(handle, table, row, values));
    }

    @JSExport
    public static JSObject docUpdate(JSObject document, JSObject table, JSObject row, JSObject column, JSObject value)
            throws ProtocolException {
        int handle = editing(document);
        return edited(handle, HandleFunctions.update(handle, table, row, column, value));
    }

    @JSExport
    public static JSObject docDelete(JSObject document, JSObject table, JSObject row) {
        int handle = editing(document);
        return edited(handle, HandleFunctions.delete(handle, table, row));
    }

    @JSExport
    public static JSObject docMergeRemote(JSObject document, JSObject runs) throws ProtocolException {
        int handle = handle(document);
        return edited(handle, HandleFunctions.mergeRemote(handle, runs));
    }

    @JSExport
    public static JSObject docGetPending(JSObject document, JSObject known) throws ProtocolException {
        return HandleFunctions.getPending(handle(document), known);
    }

    @JSExport
    public static JSObject docSyncState(JSObject document) {
        return Js.out(DOCUMENTS.docSyncState(handle(document)));
    }

    @JSExport
    public static JSObject ephemeralSet(JSObject document, JSObject namespace, JSObject key, JSObject value,
            JSObject timestamp) throws ProtocolException {
        return HandleFunctions.ephemeralSet(handle(document), namespace, key, value, timestamp);
    }

    @JSExport
    public static JSObject ephemeralGet(JSObject document, JSObject namespace, JSObject key) {
        return HandleFunctions.ephemeralGet(handle(document), namespace, key);
    }

    @JSExport
    public static JSObject ephemeralGetAll(JSObject document, JSObject namespace) {
        return HandleFunctions.ephemeralGetAll(handle(document), namespace);
    }

    @JSExport
    public static JSObject ephemeralMerge(JSObject document, JSObject entries) throws ProtocolException {
        return HandleFunctions.ephemeralMerge(handle(document), entries);
    }

    @JSExport
    public static JSObject textInsert(JsText text, JSObject position, JSObject inserted) {
        return text.insert(position, inserted);
    }

    @JSExport
    public static void textDelete(JsText text, JSObject position, JSObject length) {
        text.delete(position, length);
    }

    @JSExport
    public static JSObject textEncodeFrom(JsText text, JSObject events) {
        return text.encodeFrom(events);
    }

    @JSExport
    public static int textEvents(JsText text) {
        return text.events();
    }

    @JSExport
    public static int textLength(JsText text) {
        return text.length();
    }
}

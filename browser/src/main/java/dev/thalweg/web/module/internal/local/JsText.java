package dev.thalweg.web.module.internal.local;

import dev.thalweg.ephemeral.EphemeralStore;
import dev.thalweg.eventgraph.Affinity;
import dev.thalweg.eventgraph.Authorship;
import dev.thalweg.eventgraph.DocumentKind;
import dev.thalweg.eventgraph.EventRun;
import dev.thalweg.eventgraph.Expand;
import dev.thalweg.eventgraph.RichChange;
import dev.thalweg.eventgraph.RichText;
import dev.thalweg.eventgraph.TextCursor;
import dev.thalweg.eventgraph.TextDocument;
import dev.thalweg.eventgraph.TextPlayer;
import dev.thalweg.eventgraph.TextUndoManager;
import dev.thalweg.eventgraph.internal.TableJson;
import dev.thalweg.eventgraph.internal.TextHost;
import dev.thalweg.eventgraph.internal.TextJson;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.sync.internal.TextReplica;
import dev.thalweg.web.module.internal.JsCollaborativeText;
import dev.thalweg.web.module.internal.js.Bytes;
import dev.thalweg.web.module.internal.js.Errors;
import dev.thalweg.web.module.internal.js.Js;
import dev.thalweg.web.module.internal.js.JsEdits;
import dev.thalweg.web.module.internal.js.Plain;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.teavm.jso.JSClass;
import org.teavm.jso.JSExport;
import org.teavm.jso.JSObject;
import org.teavm.jso.JSProperty;

/**
 * The JavaScript class {@code TextDocument}: a local-first text with formatting, history and undo. Its most frequent
 * operations are exported by {@link JsDocumentFunctions}, which explains why.
 */
@JSClass(name = "TextDocument")
public final class JsText {
    private static final String BOUNDS = "position";

    private final TextDocument document;
    private final TextReplica replica;
    private @Nullable Tools tools;
    private @Nullable JsSession session;
    private @Nullable JsCollaborativeText collaborative;

    /**
     * The parts that need the history. They are created on first use, so that a text from a file can be displayed
     * before its history is decoded. The undo manager must exist before the first edit.
     */
    private record Tools(RichText text, TextUndoManager undo, TextPlayer player) {}

    /**
     * Creates an empty text, or loads one.
     *
     * @param file the encoded text of this replica, or {@code undefined}
     */
    @JSExport
    public JsText(JSObject agent, JSObject file) throws ProtocolException {
        Errors.install();
        String name = Js.text(agent, "agent");
        document = Js.missing(file) ? new TextDocument(name) : TextDocument.load(name, Bytes.in(file, "file"));
        replica = new TextReplica(document);
    }

    /** Creates the text of a session. */
    JsText(TextReplica replica, JsSession session) {
        this.replica = replica;
        this.session = session;
        document = replica.document();
        var _ = tools();
    }

    private Tools tools() {
        Tools existing = tools;
        if (existing == null) {
            RichText text = replica.text();
            existing = new Tools(text, new TextUndoManager(text), text.history().player());
            tools = existing;
        }
        return existing;
    }

    private RichText text() {
        return tools().text();
    }

    private static int index(JSObject value, String what) {
        double index = Js.safeInteger(value, what);
        return (int) Math.max(-1, Math.min(index, Integer.MAX_VALUE));
    }

    @JSExport
    @JSProperty
    public JSObject getAgent() {
        return Js.out(document.agent());
    }

    int length() {
        return document.length();
    }

    /** Returns the number of events in the history. */
    int events() {
        return document.graph().size();
    }

    @JSExport
    @JSProperty
    public JSObject getText() {
        return Js.out(document.text());
    }

    @JSExport
    public JSObject contents() {
        return JsCollaborativeText.out(text().contents());
    }

    @JSExport
    public Object collaborative() {
        if (collaborative == null) {
            TextHost.of(text()).readOnly = () -> session != null && session.refusesEdits();
            TextHost.of(text()).edited = this::edited;
            collaborative = new JsCollaborativeText(text().collaborative());
        }
        return collaborative;
    }

    /** Synchronizes this text through a server. Disposes of the previous session. */
    JsSession connect(JSObject url, JSObject name, JSObject options) {
        var _ = tools();
        JsSession created = JsSession.open(replica, new EphemeralStore(document.agent()), RichChange::toJson, url,
                name, options);
        if (session != null) {
            session.end();
        }
        session = created;
        return created;
    }

    /* Called before each edit: without this check, a read-only replica would diverge from all others. */
    private void editing() {
        if (session != null) {
            session.requireEdits();
        }
    }

    private void edited() {
        if (session != null) {
            session.edited();
        }
    }

    /**
     * Inserts text.
     *
     * @return the attributes that it inherits from its surroundings, or {@code undefined} if it has none
     */
    JSObject insert(JSObject position, JSObject inserted) {
        editing();
        int at = index(position, BOUNDS);
        String units = Js.text(inserted, "text");
        if (collaborative == null && text().isPlain()) {
            document.insert(at, units);
            edited();
            return Js.undefined();
        }
        RichChange change = text().insert(at, units);
        edited();
        for (RichChange.Edit edit : change.edits()) {
            if (edit instanceof RichChange.Edit.Insert insert && insert.attributes().size() > 0) {
                return Js.out(insert.attributes());
            }
        }
        return Js.undefined();
    }

    void delete(JSObject position, JSObject length) {
        editing();
        int at = index(position, BOUNDS);
        int count = index(length, "length");
        if (collaborative == null && text().isPlain()) {
            document.delete(at, count);
        } else {
            text().delete(at, count);
        }
        edited();
    }

    @JSExport
    public JSObject mark(JSObject from, JSObject to, JSObject name, JSObject value, JSObject expand) {
        editing();
        RichChange change = text().mark(index(from, "from"), index(to, "to"), Js.text(name, "name"),
                Js.value(value, "value"), expand(expand));
        edited();
        return JsCollaborativeText.out(change);
    }

    private static Expand expand(JSObject value) {
        String name = Js.missing(value) ? "after" : Js.text(value, "expand");
        return switch (name) {
            case "none" -> Expand.NONE;
            case "before" -> Expand.BEFORE;
            case "after" -> Expand.AFTER;
            case "both" -> Expand.BOTH;
            default -> throw new IllegalArgumentException("expand must be none, before, after or both, was " + name);
        };
    }

    @JSExport
    public JSObject merge(JSObject bytes) throws ProtocolException {
        RichChange change = text().merge(Bytes.in(bytes, "bytes")).change();
        edited();
        return JsCollaborativeText.out(change);
    }

    @JSExport
    public JSObject encode() {
        return Bytes.out(document.encode(true));
    }

    @JSExport
    public JSObject encodeSince(JSObject versionVector) throws ProtocolException {
        return Bytes.out(document.encodeSince(readVersionVector(versionVector)));
    }

    /** Encodes the events after the first {@code events} ones. */
    JSObject encodeFrom(JSObject events) {
        return Bytes.out(document.encodeFrom(index(events, "events")));
    }

    /** Returns the version vector of this replica, for {@link #encodeSince} at another one. */
    @JSExport
    public JSObject versionVector() {
        return Js.out(TableJson.known(document.versionVector()));
    }

    private static Map<String, Integer> readVersionVector(JSObject value) throws ProtocolException {
        return TableJson.readKnown(Js.value(value, "versionVector"));
    }

    @JSExport
    public JSObject runsSince(JSObject versionVector) throws ProtocolException {
        return Js.out(TextJson.runs(document, readVersionVector(versionVector)));
    }

    /** Merges events in the form of {@link #runsSince}. */
    @JSExport
    public JSObject mergeRuns(JSObject runs) throws ProtocolException {
        List<EventRun> events = EventRun.read(DocumentKind.TEXT, Js.value(runs, "runs"));
        RichChange change = text().merge(text().read(events)).change();
        edited();
        return JsCollaborativeText.out(change);
    }

    @JSExport
    public JSObject cursor(JSObject position, JSObject affinity) {
        String side = Js.missing(affinity) ? "before" : Js.text(affinity, "affinity");
        if (!side.equals("before") && !side.equals("after")) {
            throw new IllegalArgumentException("affinity must be before or after, was " + side);
        }
        return Js.out(text().history()
                .cursor(index(position, BOUNDS), side.equals("before") ? Affinity.BEFORE : Affinity.AFTER).toJson());
    }

    @JSExport
    public int position(JSObject cursor) throws ProtocolException {
        return text().history().position(TextCursor.read(Js.value(cursor, "cursor")));
    }

    @JSExport
    public JSObject blame(JSObject from, JSObject to) {
        List<JsonValue> ranges = new ArrayList<>();
        for (Authorship each : text().history().blame(index(from, "from"), index(to, "to"))) {
            ranges.add(Plain.object().put("agent", each.first().agent()).put("first", each.first().sequence())
                    .put("length", each.length()).build());
        }
        return Js.array(ranges);
    }

    /**
     * Moves {@link #getCheckedOutText} to the version after the first {@code events} events, and returns its change.
     */
    @JSExport
    public JSObject checkout(JSObject events) {
        return Js.out(TextJson.change(tools().player().moveTo(index(events, "events"))));
    }

    /** Returns the text at the version of the last {@link #checkout}. */
    @JSExport
    @JSProperty
    public JSObject getCheckedOutText() {
        return Js.out(tools().player().text());
    }

    @JSExport
    @JSProperty
    public boolean isCanUndo() {
        return tools().undo().canUndo();
    }

    @JSExport
    @JSProperty
    public boolean isCanRedo() {
        return tools().undo().canRedo();
    }

    /** Ends the current undo step. */
    @JSExport
    public void stopCapturing() {
        tools().undo().stopCapturing();
    }

    @JSExport
    public JSObject editWithoutUndo(JSObject edits) {
        return JsEdits.run(edits, tools().undo()::editWithoutUndo);
    }

    @JSExport
    public JSObject undo() {
        editing();
        RichChange change = text().undo(tools().undo());
        edited();
        return JsCollaborativeText.out(change);
    }

    @JSExport
    public JSObject redo() {
        editing();
        RichChange change = text().redo(tools().undo());
        edited();
        return JsCollaborativeText.out(change);
    }
}

package dev.thalweg.web.module.internal.dds;

import dev.thalweg.dds.string.Segment;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.dds.string.StringEdit;
import dev.thalweg.dds.string.StringEvent;
import dev.thalweg.dds.string.WriteOption;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.platform.Subscription;
import dev.thalweg.undo.UndoRedoStackManager;
import dev.thalweg.web.module.internal.JsCollaborativeText;
import dev.thalweg.web.module.internal.JsContainer;
import dev.thalweg.web.module.internal.js.Errors;
import dev.thalweg.web.module.internal.js.Js;
import dev.thalweg.web.module.internal.js.Plain;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.teavm.jso.JSClass;
import org.teavm.jso.JSExport;
import org.teavm.jso.JSObject;

/** The JavaScript class {@code SharedString}. */
@JSClass(name = "SharedString")
public final class JsSharedString extends JsChannel<StringEvent> {
    private static final List<WriteOption> DEFAULTS = new ArrayList<>();

    private final JsContainer container;
    private final SharedString string;
    private @Nullable JsCollaborativeText collaborative;

    private JsSharedString(JsContainer container, SharedString string) {
        super(container, string);
        this.container = container;
        this.string = string;
    }

    /** Adds strings to the data structures of this module. */
    public static void register() {
        Structures.register(SharedString.typeWith(DEFAULTS.toArray(new WriteOption[0])), JsSharedString::new,
                UndoRedoStackManager::track);
    }

    /** Returns the URL that identifies the type in schemas and documents. */
    @JSExport
    public static String type() {
        return SharedString.TYPE.attributes().type();
    }

    /** Enables a write option for the strings of all documents that are opened from now on. */
    @JSExport
    public static void enableByDefault(JSObject option) {
        Errors.install();
        WriteOption enabled = option(option);
        if (!DEFAULTS.contains(enabled)) {
            DEFAULTS.add(enabled);
            register();
        }
    }

    @JSExport
    public void enable(JSObject option) {
        WriteOption enabled = option(option);
        if (enabled == WriteOption.SNAPSHOT_V1) {
            throw new IllegalArgumentException("snapshotV1 must be enabled with SharedString.enableByDefault");
        }
        string.enable(enabled);
    }

    private static WriteOption option(JSObject value) {
        String name = Js.text(value, "option");
        return switch (name) {
            case "obliterate" -> WriteOption.OBLITERATE;
            case "sidedObliterate" -> WriteOption.SIDED_OBLITERATE;
            case "annotateAdjust" -> WriteOption.ANNOTATE_ADJUST;
            case "intervalStickiness" -> WriteOption.INTERVAL_STICKINESS;
            case "snapshotV1" -> WriteOption.SNAPSHOT_V1;
            default -> throw new IllegalArgumentException("option must be obliterate, sidedObliterate, annotateAdjust,"
                    + " intervalStickiness or snapshotV1, was " + name);
        };
    }

    @Override
    public Subscription trackInDocument(UndoRedoStackManager manager) {
        return manager.trackWithEditors(string);
    }

    @JSExport
    public Object collaborative() {
        if (collaborative == null) {
            collaborative = new JsCollaborativeText(string.collaborative());
        }
        return collaborative;
    }

    @JSExport
    public int getLength() {
        return string.getLength();
    }

    @JSExport
    public String getText(JSObject start, JSObject end) {
        return string.getText(position(start, "start", 0), position(end, "end", string.getLength()));
    }

    @JSExport
    public JSObject getSegments(JSObject start, JSObject end) {
        List<JsonValue> segments = new ArrayList<>();
        for (Segment each : string.getSegments(position(start, "start", 0), position(end, "end", string.getLength()))) {
            segments.add(describe(each));
        }
        return Js.array(segments);
    }

    private static int position(JSObject value, String what, int otherwise) {
        return Js.missing(value) ? otherwise : Js.integer(value, what);
    }

    @JSExport
    public JSObject getPropertiesAtPosition(JSObject position) {
        return Js.out(string.getPropertiesAtPosition(Js.integer(position, "position")));
    }

    @JSExport
    public JSObject getMarkerPosition(JSObject markerId) {
        int position = string.getMarkerPosition(Js.text(markerId, "markerId"));
        return position < 0 ? Js.undefined() : Js.out(JsonValue.of(position));
    }

    @JSExport
    public boolean isPending(JSObject position) {
        return string.pending(Js.integer(position, "position"));
    }

    @JSExport
    public void insertText(JSObject position, JSObject text, JSObject props) {
        string.insertText(Js.integer(position, "position"), Js.text(text, "text"), properties(props, "props"));
    }

    @JSExport
    public void insertMarker(JSObject position, JSObject refType, JSObject props) {
        string.insertMarker(Js.integer(position, "position"), Js.integer(refType, "refType"),
                properties(props, "props"));
    }

    @JSExport
    public void removeText(JSObject start, JSObject end) {
        string.removeText(Js.integer(start, "start"), Js.integer(end, "end"));
    }

    @JSExport
    public void replaceText(JSObject start, JSObject end, JSObject text, JSObject props) {
        string.replaceText(Js.integer(start, "start"), Js.integer(end, "end"), Js.text(text, "text"),
                properties(props, "props"));
    }

    @JSExport
    public void annotateRange(JSObject start, JSObject end, JSObject props) {
        string.annotateRange(Js.integer(start, "start"), Js.integer(end, "end"), properties(props, "props"));
    }

    @JSExport
    public void annotateAdjustRange(JSObject start, JSObject end, JSObject adjust) {
        string.annotateAdjustRange(Js.integer(start, "start"), Js.integer(end, "end"), properties(adjust, "adjust"));
    }

    @JSExport
    public void obliterateRange(JSObject start, JSObject end) {
        if (!JsIntervals.hasSide(start) && !JsIntervals.hasSide(end)) {
            string.obliterateRange(Js.integer(start, "start"), Js.integer(end, "end"));
        } else {
            string.obliterateRange(JsIntervals.position(start, "start"), JsIntervals.side(start),
                    JsIntervals.position(end, "end"), JsIntervals.side(end));
        }
    }

    @JSExport
    public Object getIntervalCollection(JSObject label) {
        return new JsIntervals(container, string.getIntervalCollection(Js.text(label, "label")));
    }

    @JSExport
    public JSObject getIntervalCollectionLabels() {
        return Js.out(string.getIntervalCollectionLabels());
    }

    /** Converts an optional object. */
    static JsonObject properties(JSObject value, String what) {
        JsonValue json = Js.missing(value) ? JsonObject.EMPTY : Js.value(value, what);
        if (json instanceof JsonObject object) {
            return object;
        }
        throw new IllegalArgumentException(what + " must be an object, was " + json.toJson());
    }

    @Override
    public JsonObject describe(StringEvent event) {
        return switch (event) {
            case StringEvent.SequenceDelta delta -> {
                List<JsonValue> edits = new ArrayList<>();
                delta.edits().forEach(edit -> edits.add(describe(edit)));
                yield Plain.event("sequenceDelta", event).put("edits", new JsonArray(edits)).build();
            }
            case StringEvent.IntervalChanged changed -> Plain.event("intervalChanged", event)
                    .put("label", changed.label()).put("previous", JsIntervals.describe(changed.previous()))
                    .put("interval", JsIntervals.describe(changed.interval())).build();
        };
    }

    private static JsonObject describe(StringEdit edit) {
        return switch (edit) {
            case StringEdit.Insert insert -> Plain.event("insert").put("position", insert.position())
                    .put("segment", describe(insert.segment())).build();
            case StringEdit.Remove remove -> Plain.event("remove").put("start", remove.start())
                    .put("end", remove.end()).build();
            case StringEdit.Annotate annotate -> Plain.event("annotate").put("start", annotate.start())
                    .put("end", annotate.end()).put("props", annotate.properties()).build();
        };
    }

    private static JsonObject describe(Segment segment) {
        Plain content = switch (segment) {
            case Segment.Text text -> Plain.object().put("text", text.text());
            case Segment.Marker marker -> Plain.object().put("refType", marker.refType());
        };
        return content.put("props", segment.properties()).build();
    }
}

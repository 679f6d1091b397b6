package dev.thalweg.byzantine;

import dev.thalweg.byzantine.internal.EntryParts;
import dev.thalweg.eventgraph.Affinity;
import dev.thalweg.eventgraph.EventGraph;
import dev.thalweg.eventgraph.EventId;
import dev.thalweg.eventgraph.TextChange;
import dev.thalweg.eventgraph.TextCursor;
import dev.thalweg.eventgraph.TextDocument;
import dev.thalweg.eventgraph.TextMark;
import dev.thalweg.eventgraph.TextOperation;
import dev.thalweg.eventgraph.TextRun;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonCasts;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonString;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A text whose events are signed. The content of an entry is a list of {@code [position, "inserted"]},
 * {@code [position, deleted]} and {@code [mark]}. A mark has the format of {@link TextMark#toJson}, but the unit of a
 * cursor is {@code [digest, index]}: the entry that inserted it, empty for the mark's own entry, and the index of the
 * event in that entry.
 */
public final class SignedText implements SignedDocument {
    /* The target size of an entry, in inserted UTF-16 units, deletions and characters of marks. */
    private static final int PORTION = 1 << 15;
    private static final String CERTIFICATE = "thalweg.certificate";

    private final TextDocument text;
    private Consumer<? super TextChange> listener = change -> {};

    /**
     * Creates an empty text.
     *
     * @param agent the public key of this replica in hexadecimal digits
     */
    public SignedText(String agent) {
        text = new TextDocument(agent);
    }

    /**
     * Returns the text, for reading and local edits. Edits of other peers must arrive through a {@link SignedReplica}.
     */
    public TextDocument text() {
        return text;
    }

    /**
     * Sets the listener for the changes of merged entries. It is called while the replica is working, and must only record
     * them. A document that replaces this one after an equivocation has no listener.
     */
    public void onMerge(Consumer<? super TextChange> listener) {
        this.listener = listener;
    }

    @Override
    public String agent() {
        return text.agent();
    }

    @Override
    public SignedDocument empty() {
        return new SignedText(text.agent());
    }

    /* Only a mark can have further data. This one covers no text. */
    @Override
    public boolean certify(Certificate certificate) {
        EventId first = new EventId(agent(), 0);
        if (text.graph().find(first) >= 0) {
            return false;
        }
        TextCursor start = new TextCursor(null, Affinity.BEFORE);
        TextOperation mark = new TextOperation.Mark(new TextMark(start, start, CERTIFICATE, certificate.toJson()));
        try {
            text.merge(List.of(new TextRun(first, text.graph().ids(text.graph().frontier()), List.of(mark))));
        } catch (ProtocolException e) {
            throw new IllegalStateException(e);
        }
        return true;
    }

    @Override
    public @Nullable Certificate certificate(JsonValue content) {
        return content instanceof JsonArray all && all.size() > 0 && all.get(0) instanceof JsonArray operation
                && operation.size() == 1 && operation.get(0) instanceof JsonObject mark
                && JsonValue.of(CERTIFICATE).equals(mark.get("name")) ? Certificate.read(mark.get("value")) : null;
    }

    @Override
    public List<Stretch> since(int first) {
        if (text.graph().find(new EventId(agent(), first)) < 0) {
            return new ArrayList<>();
        }
        Map<String, Integer> vector = new HashMap<>(text.versionVector());
        vector.put(agent(), first);
        List<Stretch> stretches = new ArrayList<>();
        for (TextRun run : text.runsSince(vector)) {
            EntryParts parts = new EntryParts(run.first(), run.parents(), stretches);
            int filled = 0;
            for (TextOperation operation : run.operations()) {
                switch (operation) {
                    case TextOperation.Insert insert -> filled = insert(insert, parts, filled);
                    case TextOperation.Delete delete -> {
                        parts.add(JsonArray.of(JsonValue.of(delete.position()), JsonValue.of(delete.length())),
                                delete.length());
                        filled++;
                    }
                    case TextOperation.Mark mark -> {
                        JsonValue json = mark.mark().toJson();
                        parts.add(JsonArray.of(json), 1);
                        filled += json.toJson().length();
                    }
                }
                if (filled >= PORTION) {
                    parts.cut();
                    filled = 0;
                }
            }
            parts.cut();
        }
        return stretches;
    }

    /* Divides a long insertion into several. A surrogate pair stays in one of them. */
    private static int insert(TextOperation.Insert insert, EntryParts parts, int filled) {
        String inserted = insert.text();
        int full = filled;
        int from = 0;
        while (from < inserted.length()) {
            if (full >= PORTION) {
                parts.cut();
                full = 0;
            }
            int to = Math.min(inserted.length(), from + PORTION - full);
            to += to < inserted.length() && Character.isLowSurrogate(inserted.charAt(to)) ? 1 : 0;
            parts.add(
                    JsonArray.of(JsonValue.of(insert.position() + from), JsonValue.of(inserted.substring(from, to))),
                    to - from);
            full += to - from;
            from = to;
        }
        return full;
    }

    @Override
    public JsonValue rename(JsonValue content, Names names) throws ProtocolException {
        List<JsonValue> renamed = new ArrayList<>();
        for (JsonValue each : JsonCasts.array(content, "the content of an entry").values()) {
            if (each instanceof JsonArray operation && operation.size() == 1) {
                TextMark mark = TextMark.read(operation.get(0));
                renamed.add(JsonArray.of(new TextMark(rename(mark.start(), names), rename(mark.end(), names),
                        mark.name(), mark.value()).toJson()));
            } else {
                renamed.add(each);
            }
        }
        return new JsonArray(renamed);
    }

    private static TextCursor rename(TextCursor cursor, Names names) throws ProtocolException {
        EventId unit = cursor.unit();
        return unit == null ? cursor : new TextCursor(names.of(unit), cursor.affinity());
    }

    @Override
    public void merge(Stretch stretch) throws ProtocolException {
        List<TextOperation> operations = new ArrayList<>();
        int events = 0;
        for (JsonValue each : JsonCasts.array(stretch.content(), "the content of an entry").values()) {
            TextOperation operation = read(JsonCasts.array(each, "an operation"));
            if (operation.length() > stretch.events() - events) {
                throw new ProtocolException("an entry of " + stretch.events() + " events has operations for more");
            }
            events += operation.length();
            operations.add(operation);
        }
        if (events < stretch.events()) {
            throw new ProtocolException("an entry of " + stretch.events() + " events has operations for " + events);
        }
        listener.accept(text.merge(List.of(new TextRun(stretch.first(), stretch.parents(), operations)))
                .change());
    }

    private static TextOperation read(JsonArray json) throws ProtocolException {
        if (json.size() == 1) {
            return new TextOperation.Mark(TextMark.read(json.get(0)));
        }
        if (json.size() != 2) {
            throw new ProtocolException("an operation must have one or two values, was " + json.size());
        }
        int position = JsonCasts.integer(json.get(0), "a position", 0, EventGraph.MAX_EVENTS);
        if (json.get(1) instanceof JsonString inserted) {
            if (inserted.value().isEmpty()) {
                throw new ProtocolException("an operation inserts an empty text");
            }
            return new TextOperation.Insert(position, inserted.value());
        }
        return new TextOperation.Delete(position,
                JsonCasts.integer(json.get(1), "the number of deleted units", 1, EventGraph.MAX_EVENTS));
    }
}

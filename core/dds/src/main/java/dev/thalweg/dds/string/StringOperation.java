package dev.thalweg.dds.string;

import dev.thalweg.dds.internal.ChannelOperation;
import dev.thalweg.dds.sequence.internal.SequenceEdit;
import dev.thalweg.dds.sequence.internal.Stamp;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.text.internal.SuggestionKeys;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** An operation on a {@link SharedString}: edits of its content, or one edit of an interval. */
public final class StringOperation implements ChannelOperation {
    /** The edits of the content. After a reconnect, those that replace them. */
    List<SequenceEdit> edits;
    @Nullable
    IntervalEdit interval;
    /** The encoded edits of a received operation, if positions in them are relative to markers. */
    @Nullable
    List<JsonObject> relative;

    /** The string of a local operation. */
    @Nullable
    SharedString string;
    /** The stamps of a local operation once it has been applied. */
    List<Stamp> stamps = List.of();
    int reference;
    /** The JSON of a restored operation until it is resubmitted. */
    @Nullable
    JsonValue stored;
    /** Whether an empty group is sent for now; see {@link SharedString#send}. */
    boolean deferred;
    /** Whether it has passed the checks of the container. */
    boolean taken;
    @Nullable
    Revertible revertible;
    /** What it undoes or redoes. */
    @Nullable
    Revertible reverts;
    /** See {@link SharedString#repeatableOperation}. */
    @Nullable
    Supplier<List<StringEdit>> repeat;

    StringOperation(List<SequenceEdit> edits, @Nullable IntervalEdit interval) {
        this.edits = edits;
        this.interval = interval;
    }

    @Override
    public JsonValue toJson() {
        if (stored != null) {
            return stored;
        }
        if (deferred) {
            // Readers ignore the extra member. It subjects the edits to the container's limits of size and depth.
            return ((JsonObject) StringCodec.write(List.of())).with("deferred", encode());
        }
        return encode();
    }

    private JsonValue encode() {
        return interval != null ? interval.toJson(reference) : StringCodec.write(edits);
    }

    /** Returns false, because positions mean something else in another state. */
    @Override
    public boolean repeatable(boolean sent) {
        return false;
    }

    /**
     * Returns whether this only moves an interval that belongs to another part of the document, such as the anchor of a
     * comment. That follows from an edit of the text or from its undo, so it is no step of its own. It is not API.
     */
    public boolean movesAnchor() {
        return interval != null && interval.kind() == IntervalEdit.Kind.CHANGE && interval.properties().size() == 0
                && interval.label().startsWith("part:");
    }

    /** Returns the values with which it names suggestions, for the service to check that these are unchanged. */
    List<JsonValue> namedSuggestions() {
        List<JsonValue> named = new ArrayList<>();
        for (SequenceEdit edit : edits) {
            if (edit instanceof SequenceEdit.Annotate annotate
                    && annotate.values().get(SuggestionKeys.DECIDED) instanceof JsonObject value) {
                named.add(value);
            }
        }
        return named;
    }

    /**
     * Returns the means to revert this operation. For undo managers, which must call it first during
     * {@link dev.thalweg.dds.internal.OperationObserver#making}.
     *
     * @throws IllegalStateException if the operation is that of another client, or has been applied without it
     */
    public Revertible revertible() {
        if (revertible == null) {
            if (string == null || !stamps.isEmpty()) {
                throw new IllegalStateException("only a local operation can be recorded, before it is applied");
            }
            revertible = new Revertible(string);
            revertible.repeat = repeat;
        }
        return revertible;
    }
}

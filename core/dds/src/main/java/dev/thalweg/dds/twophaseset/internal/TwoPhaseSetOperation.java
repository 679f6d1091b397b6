package dev.thalweg.dds.twophaseset.internal;

import dev.thalweg.crdt.GSet;
import dev.thalweg.crdt.TwoPhaseSet;
import dev.thalweg.dds.internal.ElementOperation;
import dev.thalweg.dds.twophaseset.SharedTwoPhaseSet;
import dev.thalweg.json.JsonCasts;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;

/** An operation on a {@link SharedTwoPhaseSet}. */
public sealed interface TwoPhaseSetOperation extends ElementOperation<TwoPhaseSet> {
    /**
     * Adds an element.
     *
     * @param delta a set in which only this element was added
     */
    record Add(String element, TwoPhaseSet delta) implements TwoPhaseSetOperation {
        @Override
        public JsonValue toJson() {
            return toJson("add");
        }
    }

    /**
     * Removes an element permanently.
     *
     * @param delta a set in which only this element was removed
     */
    record Remove(String element, TwoPhaseSet delta) implements TwoPhaseSetOperation {
        @Override
        public JsonValue toJson() {
            return toJson("remove");
        }
    }

    /**
     * Decodes an operation. Unknown members are ignored.
     *
     * @throws ProtocolException if the operation is invalid
     */
    static TwoPhaseSetOperation read(JsonValue contents) throws ProtocolException {
        JsonObject object = JsonCasts.object(contents, "two-phase set operation");
        String type = object.string("type");
        String element = object.string("element");
        TwoPhaseSet delta = TwoPhaseSet.read(object.require("delta"), "delta");
        TwoPhaseSetOperation operation = switch (type) {
            case "add" -> new Add(element, delta);
            case "remove" -> new Remove(element, delta);
            default -> throw new ProtocolException("unknown two-phase set operation " + type);
        };
        if (!operation.isConsistent()) {
            throw new ProtocolException("the delta does not match the operation " + type + " on " + element);
        }
        return operation;
    }

    private boolean isConsistent() {
        GSet changed = this instanceof Add ? delta().added() : delta().removed();
        GSet other = this instanceof Add ? delta().removed() : delta().added();
        return changed.size() == 1 && changed.contains(element()) && other.size() == 0;
    }
}

package dev.thalweg.dds.gset.internal;

import dev.thalweg.crdt.GSet;
import dev.thalweg.dds.gset.SharedGSet;
import dev.thalweg.dds.internal.ElementOperation;
import dev.thalweg.json.JsonCasts;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;

/** An operation on a {@link SharedGSet}. */
public sealed interface GSetOperation extends ElementOperation<GSet> {
    /**
     * Adds an element.
     *
     * @param delta a set with only this element
     */
    record Add(String element, GSet delta) implements GSetOperation {
        @Override
        public JsonValue toJson() {
            return toJson("add");
        }
    }

    /**
     * Decodes an operation. Unknown members are ignored.
     *
     * @throws ProtocolException if the operation is invalid
     */
    static GSetOperation read(JsonValue contents) throws ProtocolException {
        JsonObject object = JsonCasts.object(contents, "G-set operation");
        String type = object.string("type");
        String element = object.string("element");
        GSet delta = GSet.read(object.require("delta"), "delta");
        GSetOperation operation = switch (type) {
            case "add" -> new Add(element, delta);
            default -> throw new ProtocolException("unknown G-set operation " + type);
        };
        if (!operation.isConsistent()) {
            throw new ProtocolException("the delta of an operation on " + element + " must contain only this element");
        }
        return operation;
    }

    private boolean isConsistent() {
        return delta().size() == 1 && delta().contains(element());
    }
}

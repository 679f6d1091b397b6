package dev.thalweg.dds.orset.internal;

import dev.thalweg.crdt.ORSet;
import dev.thalweg.dds.internal.ElementOperation;
import dev.thalweg.dds.orset.SharedOrSet;
import dev.thalweg.json.JsonCasts;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;

/** An operation on a {@link SharedOrSet}. */
public sealed interface OrSetOperation extends ElementOperation<ORSet> {
    /**
     * Adds an element.
     *
     * @param delta a set with only this element and one dot
     */
    record Add(String element, ORSet delta) implements OrSetOperation {
        @Override
        public JsonValue toJson() {
            return toJson("add");
        }
    }

    /**
     * Removes the additions of an element that the author has seen.
     *
     * @param delta a set without elements, whose causal context contains the removed dots
     */
    record Remove(String element, ORSet delta) implements OrSetOperation {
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
    static OrSetOperation read(JsonValue contents) throws ProtocolException {
        JsonObject object = JsonCasts.object(contents, "OR-set operation");
        String type = object.string("type");
        String element = object.string("element");
        ORSet delta = ORSet.EMPTY.read(object.require("delta"), "delta");
        OrSetOperation operation = switch (type) {
            case "add" -> new Add(element, delta);
            case "remove" -> new Remove(element, delta);
            default -> throw new ProtocolException("unknown OR-set operation " + type);
        };
        if (!operation.isConsistent()) {
            throw new ProtocolException("the delta does not match the operation " + type + " on " + element);
        }
        return operation;
    }

    private boolean isConsistent() {
        return switch (this) {
            case Add add -> delta().size() == 1 && delta().contains(element()) && delta().dots(element()).size() == 1;
            case Remove remove -> delta().size() == 0;
        };
    }
}

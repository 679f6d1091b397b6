package dev.thalweg.dds.tree.internal;

import dev.thalweg.json.JsonCasts;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import org.jspecify.annotations.Nullable;

/** A decoded mark: what happens to a range of cells of an array. All names are those of its first cell. */
final class Mark {
    final int count;
    /** The name of the cells if they are empty. */
    final @Nullable Name cell;
    /** The changes inside its node. */
    final @Nullable JsonObject changes;
    /** The id with which the nodes that are detached under the names of the cells are put into them. */
    @Nullable
    Name insert;
    /** The id of the move whose nodes arrive. */
    @Nullable
    Name arrive;
    /** The id of the move by which its nodes leave, as the destination has it. */
    @Nullable
    Name depart;
    /** The name that the cells have afterwards if they are empty then and the mark has an effect. */
    @Nullable
    Name emptied;
    /** Whether the nodes are detached under that name. */
    boolean remove;
    /** The local id of the removal or departure. */
    int id;

    Mark(JsonValue json, Wire wire) throws ProtocolException {
        JsonObject mark = JsonCasts.object(json, "mark");
        JsonValue cellId = mark.get("cellId");
        JsonObject effect = mark.optionalObject("effect");
        count = mark.integer("count", 0, cellId == null ? Integer.MAX_VALUE : BatchReader.MAX_COUNT);
        cell = cellId == null ? null : wire.name(cellId);
        changes = mark.optionalObject("changes");
        if (effect == null) {
            return;
        }
        if (effect.get("attachAndDetach") instanceof JsonObject both) {
            boolean arrives = both.object("attach").has("moveIn");
            detach(both.object("detach"), wire);
            if (arrives && remove) {
                arrive = wire.name(both.object("attach").object("moveIn"), null);
            } else if (arrives) {
                // The nodes only pass by; the ends of the chain of moves name each other.
                depart = null;
            }
        } else if (effect.get("insert") instanceof JsonObject inserted) {
            insert = wire.name(inserted, null);
        } else if (effect.get("moveIn") instanceof JsonObject moved) {
            arrive = wire.name(moved, null);
        } else if (effect.get("rename") instanceof JsonObject renamed) {
            emptied = wire.name(renamed.require("idOverride"));
        } else {
            detach(effect, wire);
        }
    }

    private void detach(JsonObject effect, Wire wire) throws ProtocolException {
        remove = effect.has("remove");
        if (!remove && !effect.has("moveOut")) {
            throw new ProtocolException("unknown effect " + effect.toJson());
        }
        JsonObject detach = effect.object(remove ? "remove" : "moveOut");
        id = Wire.localId(detach.require("id"));
        emptied = wire.name(detach, "idOverride");
        depart = remove ? null : wire.name(detach, "finalEndpoint");
    }
}

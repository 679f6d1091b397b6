package dev.thalweg.agents;

import static dev.thalweg.agents.Errors.require;
import static dev.thalweg.agents.Layout.TYPES;

import dev.thalweg.container.internal.format.EncodedHandles;
import dev.thalweg.dds.Handle;
import dev.thalweg.dds.tree.FieldSchema;
import dev.thalweg.dds.tree.TreeContent;
import dev.thalweg.dds.tree.TreeNode;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonNull;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.comments.Comments;
import dev.thalweg.jvm.comments.Target;
import dev.thalweg.protocol.internal.Rejection;
import dev.thalweg.schema.TreeType;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Plans the edits of fields, entries and rows for one call. A value of null stands for none. */
final class Fields {
    private final Layout layout;
    /* Where the edits are. The constructors around them run at the end, because they may compare several fields. */
    private final List<Place> edited = new ArrayList<>();

    Fields(Layout layout) {
        this.layout = layout;
    }

    /** Returns the target of a thread. It ends before a row without an identifier, whose index can change. */
    static Target target(Place place) {
        List<Place> steps = belowIdentifier(place);
        Place node = steps.isEmpty() ? place : Objects.requireNonNull(steps.getFirst().parent());
        int length = place.part().root() != null ? steps.size() : node.isMapPart() ? 1 : 0;
        return Target.of(place.part().key(), Objects.requireNonNullElse(node.identifier(), ""), steps.stream()
                .limit(length).takeWhile(step -> !step.isRow()).map(Place::key).collect(Collectors.joining(".")));
    }

    private static List<Place> belowIdentifier(Place place) {
        return place.lineage().reversed().stream().takeWhile(each -> each.parent() != null && each.identifier() == null)
                .toList().reversed();
    }

    Comments.Proposal propose(Place place, @Nullable JsonValue value) {
        JsonValue from = place.json();
        JsonValue to = value;
        if (place.part().root() == null) {
            from = place.entries().get(entryKey(place));
            to = entry(place, value);
        } else {
            TreeType<?> type = settable(place, value);
            require((place.node() == null || from != null) && !(value instanceof JsonObject)
                    && !(value instanceof JsonArray) && TYPES.values(type) != Handle.class
                    && belowIdentifier(place).stream().noneMatch(step -> step.isRow() || step.key().contains(".")),
                    "A value for %s cannot be proposed. Comment instead.", place.path());
            TreeContent _ = value == null ? null : content(place, type, value);
        }
        require(!Objects.equals(from, to), "This changes nothing.");
        require(from == null || EncodedHandles.in(from).isEmpty(),
                "A value for %s cannot be proposed. Comment instead.",
                place.path());
        return new Comments.Proposal(Objects.requireNonNullElse(from, JsonNull.NULL),
                Objects.requireNonNullElse(to, JsonNull.NULL));
    }

    Runnable set(Place place, @Nullable JsonValue value) {
        if (place.part().root() == null) {
            return () -> place.entries().set(entryKey(place), entry(place, value));
        }
        TreeType<?> type = settable(place, value);
        Place parent = Objects.requireNonNull(place.parent());
        edited.add(parent);
        return () -> {
            if (value == null) {
                parent.present().remove(place.key());
            } else if (place.isRow()) {
                parent.present().insert(place.present().index(), List.of(content(place, type, value)));
                removeRow(place);
            } else {
                parent.present().set(place.key(), content(place, type, value));
            }
        };
    }

    /** Returns the type of a place in a tree, if the place can have another value. */
    private static TreeType<?> settable(Place place, @Nullable JsonValue value) {
        Place parent = place.parent();
        TreeType<?> type = place.type();
        if (parent == null || type == null) {
            throw Errors.invalid("%s is no field. Set the fields in it.", place.path());
        }
        Map<String, FieldSchema> fields = Values.fields(Objects.requireNonNull(parent.variant()));
        FieldSchema field = fields == null ? null : fields.get(place.key());
        require(field == null || field.kind() != FieldSchema.Kind.IDENTIFIER, "%s never changes.", place.path());
        if (value == null) {
            require(!place.isRow(), "%s is a row. Use remove.", place.path());
            require(field == null || field.kind() == FieldSchema.Kind.OPTIONAL, "%s must have a value.", place.path());
        } else {
            // A new object would lack the identifiers and texts of the old one.
            require(place.node() == null || place.json() != null || TYPES.composition(type).union(),
                    "%s has fields or rows. Change those.", place.path());
        }
        return type;
    }

    private static String entryKey(Place place) {
        require(!place.isMapPart(), "%s is a map. Set its entries.", place.path());
        return place.entries().isCell() ? "" : place.keys().getFirst();
    }

    /** Returns the whole entry of a map, or the value of a cell, with a new value at a place in it. */
    private @Nullable JsonValue entry(Place place, @Nullable JsonValue value) {
        List<String> keys = place.keys();
        JsonValue old = place.entries().get(entryKey(place));
        int outside = place.entries().isCell() ? 0 : 1;
        require(value == null || place.json() == null || EncodedHandles.in(place.json()).isEmpty(),
                "%s contains texts or files. Set its other fields.", place.path());
        JsonValue entry = Values.replaced(old, keys.subList(outside, keys.size()), value);
        if (entry != null) {
            requireAccepted(TYPES.check(layout.type()).value(place.part().key(), keys.subList(0, outside), entry));
        }
        return entry;
    }

    /** @param place a list, or the row before which the new one goes */
    Runnable add(Place place, JsonValue given) {
        Place list = list(place);
        TreeType<?> type = Objects.requireNonNull(TYPES.child(Objects.requireNonNull(list.variant()), null));
        JsonValue value = Values.accepted(type, given);
        return () -> list.present().insert(index(place, list), List.of(content(list, type, value)));
    }

    Runnable remove(Place row) {
        requireRow(row);
        return () -> removeRow(row);
    }

    /** @param to a list, or the row before which it goes */
    Runnable move(Place row, Place to) {
        requireRow(row);
        require(row.part().equals(to.part()), "A row cannot leave its part.");
        Place list = list(to);
        return () -> {
            TreeNode node = row.present();
            list.present().move(index(to, list), Objects.requireNonNull(node.parent()), node.index(), node.index() + 1);
        };
    }

    private static void removeRow(Place row) {
        TreeNode node = row.present();
        Objects.requireNonNull(node.parent()).remove(node.index(), node.index() + 1);
    }

    private void requireRow(Place place) {
        require(place.isRow(), "%s is no row. To empty a field, use clear.", place.path());
        list(Objects.requireNonNull(place.parent()));
    }

    private Place list(Place place) {
        Place list = place.isList() || !place.isRow() ? place : Objects.requireNonNull(place.parent());
        require(list.isList(), "%s is neither a list nor a row.", place.path());
        require(list.variant() != null, "%s is one value. Use set.", list.path());
        edited.add(list);
        return list;
    }

    private static int index(Place place, Place list) {
        if (place.isList()) {
            return list.present().size();
        }
        require(list.present().equals(place.present().parent()), "An earlier change has moved %s.", place.path());
        return place.present().index();
    }

    private TreeContent content(Place place, TreeType<?> type, JsonValue value) {
        try {
            return new Values(layout, place.document()).content(type, place.field(), value);
        } catch (IllegalArgumentException e) {
            throw Errors.invalid("%s: %s", place.path(), String.valueOf(e.getMessage()));
        }
    }

    /** Checks that the constructors of the application accept the edited objects. */
    void requireReadable() {
        for (Place place : edited) {
            TreeNode node = Objects.requireNonNull(place.node());
            if (node.status() == TreeNode.Status.IN_DOCUMENT) {
                List<String> path = new ArrayList<>();
                for (TreeNode each = node; each != null && each.parent() != null; each = each.parent()) {
                    path.addFirst(Objects.requireNonNullElse(each.key(), Integer.toString(each.index())));
                }
                // The check is about the objects around the end of a path.
                if (!place.isList() && node.size() > 0) {
                    path.add(node.keys().getFirst());
                }
                requireAccepted(
                        TYPES.check(layout.type()).node(place.part().key(), node.tree(), path, false, new HashSet<>()));
            }
        }
    }

    private static void requireAccepted(@Nullable Rejection rejection) {
        if (rejection != null) {
            throw Errors.invalid("%s", rejection.reason());
        }
    }
}

package dev.thalweg.agents;

import static dev.thalweg.agents.Errors.require;
import static dev.thalweg.agents.Layout.TYPES;

import dev.thalweg.container.Container;
import dev.thalweg.container.Resolved;
import dev.thalweg.dds.Handle;
import dev.thalweg.dds.SharedObject;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.dds.tree.FieldSchema;
import dev.thalweg.dds.tree.SharedTree;
import dev.thalweg.dds.tree.TreeNode;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonString;
import dev.thalweg.json.JsonValue;
import dev.thalweg.schema.TreeType;
import dev.thalweg.schema.internal.Declarations.Part;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * What a path such as {@code /order/items/1/amount} names in one state of a document. It may have no value yet.
 *
 * @param parent null for a part
 * @param key    the last step of the path
 * @param field  the part and the keys of fields, as {@link AgentTools#richText} takes them
 * @param type   the declared type in a tree, and otherwise null
 * @param node   the value in a tree
 * @param json   the value of a leaf, or that in a map or cell
 */
record Place(Container document, Part part, @Nullable Place parent, String key, String field,
        @Nullable TreeType<?> type, @Nullable TreeNode node, @Nullable JsonValue json) {
    private static final Pattern SPECIAL = Pattern.compile("[%/\\x00-\\x1F]");
    private static final Pattern ESCAPED = Pattern.compile("%([0-7][0-9A-Fa-f])");
    private static final int MAX_LISTED = 30;

    static Place of(Container document, Part part) {
        SharedObject<?, ?> object = document.initialObjects().get(part.key());
        TreeNode root = object instanceof SharedTree tree ? tree.root() : null;
        Entries entries = object != null && Entries.supports(part) ? new Entries(object) : null;
        return new Place(document, part, null, part.key(), part.key(), part.root(), root,
                entries != null && entries.isCell() ? entries.get("") : leaf(root));
    }

    static Place at(Container document, Layout layout, String path) {
        String[] steps = path.replaceAll("^/|/$", "").split("/", -1);
        Place place = of(document, layout.part(unescape(steps[0])));
        for (int i = 1; i < steps.length; i++) {
            place = place.child(unescape(steps[i]));
        }
        return place;
    }

    static String escape(String key) {
        return SPECIAL.matcher(key).replaceAll(found -> "%%%02X".formatted((int) found.group().charAt(0)));
    }

    private static String unescape(String step) {
        return ESCAPED.matcher(step).replaceAll(
                found -> Matcher.quoteReplacement(Character.toString(Integer.parseInt(found.group(1), 16))));
    }

    private static @Nullable JsonValue leaf(@Nullable TreeNode node) {
        return node != null && node.kind() == TreeNode.Kind.LEAF ? node.value() : null;
    }

    Place child(String name) {
        if (isList()) {
            int size = node != null ? node.size() : ((JsonArray) Objects.requireNonNull(json)).size();
            if (!name.matches("0|[1-9]\\d{0,8}") || Integer.parseInt(name) >= size) {
                throw Errors.invalid("%s/%s: the list has %d rows, counted from 0.", path(), escape(name), size);
            }
            return row(Integer.parseInt(name));
        }
        if (isMapPart()) {
            return new Place(document, part, this, name, field, null, null, entries().get(name));
        }
        if (node == null && json instanceof JsonObject object && Handle.read(json) == null) {
            return new Place(document, part, this, name, field + "." + name, null, null, object.get(name));
        }
        TreeType<?> owner = variant();
        TreeType<?> declared = owner == null ? null : TYPES.child(owner, name);
        if (node == null || declared == null) {
            Map<String, FieldSchema> fields = owner == null ? null : Values.fields(owner);
            throw Errors.invalid("%s has no field %s. It has %s.", path(), Errors.quote(name),
                    fields == null ? "none" : fields.keySet().stream().limit(MAX_LISTED).toList());
        }
        TreeNode child = node.get(name);
        return new Place(document, part, this, name, node.kind() == TreeNode.Kind.MAP ? field : field + "." + name,
                declared, child, leaf(child));
    }

    private Place row(int index) {
        String name = Integer.toString(index);
        if (node == null) {
            return new Place(document, part, this, name, field, null, null,
                    ((JsonArray) Objects.requireNonNull(json)).get(index));
        }
        TreeType<?> owner = variant();
        return new Place(document, part, this, name, field, owner == null ? null : TYPES.child(owner, null),
                node.get(index), leaf(node.get(index)));
    }

    /** Returns the rows, entries or declared fields that have a value, except for the identifier. */
    List<Place> children() {
        if (isList()) {
            return IntStream
                    .range(0, json instanceof JsonArray array ? array.size() : Objects.requireNonNull(node).size())
                    .mapToObj(this::row).toList();
        }
        List<String> keys = List.of();
        TreeType<?> owner = variant();
        if (isMapPart()) {
            keys = entries().keys().stream().sorted().toList();
        } else if (node == null && json instanceof JsonObject object && Handle.read(json) == null) {
            keys = IntStream.range(0, object.size()).mapToObj(object::name).toList();
        } else if (node != null && json == null && owner != null) {
            keys = node.keys().stream()
                    .filter(each -> TYPES.child(owner, each) != null && !each.equals(TYPES.identifier(owner))).toList();
        }
        return keys.stream().map(this::child).toList();
    }

    boolean exists() {
        return node != null || json != null || isMapPart() || text() != null;
    }

    boolean isList() {
        return node != null ? node.kind() == TreeNode.Kind.ARRAY : json instanceof JsonArray;
    }

    boolean isRow() {
        return parent != null && parent.isList();
    }

    boolean isMapPart() {
        return parent == null && Entries.supports(part) && !entries().isCell();
    }

    Entries entries() {
        return new Entries(Objects.requireNonNull(document.initialObjects().get(part.key())));
    }

    /** Returns the type of the node among the declared ones, or null if it has none of them. */
    @Nullable
    TreeType<?> variant() {
        return type == null || node == null ? null : TYPES.variant(type, node);
    }

    /** Returns the string that this part is, or that this handle refers to; otherwise null. */
    @Nullable
    SharedString text() {
        Handle handle = Handle.read(json);
        Object object = handle == null ? parent == null ? document.initialObjects().get(part.key()) : null
                : document.resolve(handle) instanceof Resolved.Structure structure ? structure.object() : null;
        return object instanceof SharedString text ? text : null;
    }

    /** Returns the identifier of this node, or null. */
    @Nullable
    String identifier() {
        TreeType<?> owner = variant();
        String name = owner == null ? null : TYPES.identifier(owner);
        return name != null && node != null && node.value(name) instanceof JsonString id ? id.value() : null;
    }

    /** Returns the places from the part down to this one. */
    List<Place> lineage() {
        List<Place> places = new ArrayList<>();
        for (Place each = this; each != null; each = each.parent) {
            places.add(each);
        }
        return places.reversed();
    }

    /** Returns the steps below the part. */
    List<String> keys() {
        return lineage().stream().skip(1).map(Place::key).toList();
    }

    String path() {
        return (parent == null ? "" : parent.path()) + "/" + escape(key);
    }

    /** Returns the node, which an earlier change of the same call may have removed. */
    TreeNode present() {
        require(node != null && node.status() == TreeNode.Status.IN_DOCUMENT, "%s is gone after an earlier change.",
                path());
        return Objects.requireNonNull(node);
    }
}

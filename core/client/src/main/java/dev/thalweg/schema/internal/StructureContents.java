package dev.thalweg.schema.internal;

import dev.thalweg.dds.SharedObject;
import dev.thalweg.dds.cell.SharedCell;
import dev.thalweg.dds.counter.SharedCounter;
import dev.thalweg.dds.directory.Directory;
import dev.thalweg.dds.directory.SharedDirectory;
import dev.thalweg.dds.gcounter.SharedGCounter;
import dev.thalweg.dds.gset.SharedGSet;
import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.dds.matrix.SharedMatrix;
import dev.thalweg.dds.ormap.OrMapMode;
import dev.thalweg.dds.ormap.SharedOrMap;
import dev.thalweg.dds.orset.SharedOrSet;
import dev.thalweg.dds.pncounter.SharedPnCounter;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.dds.tree.FieldSchema;
import dev.thalweg.dds.tree.NodeSchema;
import dev.thalweg.dds.tree.SharedTree;
import dev.thalweg.dds.tree.TreeContent;
import dev.thalweg.dds.tree.TreeNode;
import dev.thalweg.dds.twophaseset.SharedTwoPhaseSet;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonNumber;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Writes what a data structure shows to an empty one of its type, with ordinary edits. */
public final class StructureContents {
    /** Writes the content of one structure. */
    public interface Writer {
        /** Fills an empty structure. The function converts each value. */
        void write(SharedObject<?, ?> to, UnaryOperator<JsonValue> values);
    }

    private StructureContents() {}

    /** Returns the writer for a string, a tree or a map, which all browser programs with trees have; otherwise null. */
    public static @Nullable Writer ofCommon(SharedObject<?, ?> from) {
        return switch (from) {
            case SharedString string -> (to, values) -> TextCopy.copy(string, (SharedString) to, values);
            case SharedTree tree -> (to, values) -> {
                TreeNode root = tree.root();
                if (tree.initialized()) {
                    ((SharedTree) to).initialize(tree.schema(), root == null ? null : of(root, values));
                }
            };
            case SharedMap map -> (to, values) -> map
                    .forEach((key, value) -> ((SharedMap) to).set(key, values.apply(value)));
            default -> null;
        };
    }

    /** Returns the writer for any structure, or null if its content is an agreement between clients, or it is an application's. */
    public static @Nullable Writer ofAny(SharedObject<?, ?> from) {
        return switch (from) {
            case SharedDirectory directory -> (to, values) -> directory(directory, (Directory) to, values);
            case SharedCell cell -> (to, values) -> {
                JsonValue value = cell.get();
                if (value != null) {
                    ((SharedCell) to).set(values.apply(value));
                }
            };
            case SharedMatrix matrix -> (to, values) -> matrix(matrix, (SharedMatrix) to, values);
            case SharedOrMap map -> (to, values) -> orMap(map, (SharedOrMap) to, values);
            case SharedCounter counter -> (to, values) -> ((SharedCounter) to).increment(counter.value());
            case SharedPnCounter counter -> (to, values) -> {
                ((SharedPnCounter) to).update(counter.increments());
                ((SharedPnCounter) to).update(-counter.decrements());
            };
            case SharedGCounter counter -> (to, values) -> ((SharedGCounter) to).increment(counter.value());
            case SharedGSet set -> (to, values) -> set.elements().forEach(((SharedGSet) to)::add);
            case SharedOrSet set -> (to, values) -> set.elements().forEach(((SharedOrSet) to)::add);
            case SharedTwoPhaseSet set -> (to, values) -> set.elements().forEach(((SharedTwoPhaseSet) to)::add);
            default -> ofCommon(from);
        };
    }

    /** Returns the content of a node without its identifiers, for which an insertion makes new ones. */
    static TreeContent of(TreeNode node, UnaryOperator<JsonValue> values) {
        return convert(node.toContent(), node.tree().schema().nodes(), values);
    }

    private static TreeContent convert(TreeContent content, Map<String, NodeSchema> types,
            UnaryOperator<JsonValue> values) {
        if (content instanceof TreeContent.Json leaf) {
            return TreeContent.of(values.apply(leaf.value()));
        }
        if (content instanceof TreeContent.Elements array) {
            List<TreeContent> elements = new ArrayList<>(array.elements().size());
            array.elements().forEach(element -> elements.add(convert(element, types, values)));
            return new TreeContent.Elements(array.type(), elements);
        }
        TreeContent.Fields node = (TreeContent.Fields) content;
        Map<String, TreeContent> fields = new LinkedHashMap<>();
        node.fields().forEach((key, child) -> {
            FieldSchema field = types.get(node.type()) instanceof NodeSchema.ObjectNode object
                    ? object.fields().get(key) : null;
            if (field == null || field.kind() != FieldSchema.Kind.IDENTIFIER) {
                fields.put(key, convert(child, types, values));
            }
        });
        return new TreeContent.Fields(node.type(), fields);
    }

    private static void directory(Directory from, Directory to, UnaryOperator<JsonValue> values) {
        from.forEach((key, value) -> to.set(key, values.apply(value)));
        from.forEachSubDirectory((name, child) -> directory(child, to.createSubDirectory(name), values));
    }

    /* The snapshot lists only the cells that are filled. */
    private static void matrix(SharedMatrix from, SharedMatrix to, UnaryOperator<JsonValue> values) {
        if (from.firstWriterWins()) {
            to.switchSetCellPolicy();
        }
        to.insertRows(0, from.rowCount());
        to.insertCols(0, from.colCount());
        for (JsonValue each : ((JsonArray) Objects.requireNonNull(((JsonObject) from.snapshot()).get("cells")))
                .values()) {
            JsonArray cell = (JsonArray) each;
            to.setCell((int) ((JsonNumber) cell.get(0)).value(), (int) ((JsonNumber) cell.get(1)).value(),
                    values.apply(cell.get(2)));
        }
    }

    private static void orMap(SharedOrMap from, SharedOrMap to, UnaryOperator<JsonValue> values) {
        for (String key : from.keys()) {
            if (from.removing(key)) {
                continue;
            }
            boolean counts = from.mode() == OrMapMode.TALLY;
            JsonValue value = counts ? null : from.register(key);
            if (counts) {
                to.increment(key, from.count(key));
            } else if (value != null) {
                to.set(key, values.apply(value));
            } else {
                to.add(key);
            }
        }
    }
}

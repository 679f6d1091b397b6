package dev.thalweg.container;

import static dev.thalweg.container.MarkedEdit.get;
import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.dds.ChannelType;
import dev.thalweg.dds.cell.SharedCell;
import dev.thalweg.dds.counter.SharedCounter;
import dev.thalweg.dds.directory.SharedDirectory;
import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.dds.matrix.SharedMatrix;
import dev.thalweg.dds.ormap.SharedOrMap;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.dds.tree.FieldSchema;
import dev.thalweg.dds.tree.NodeSchema;
import dev.thalweg.dds.tree.SharedTree;
import dev.thalweg.dds.tree.TreeContent;
import dev.thalweg.dds.tree.TreeNode;
import dev.thalweg.dds.tree.TreeSchema;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.schema.internal.DataTypes;
import dev.thalweg.undo.UndoRedoStackManager;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** A client with an undo stack for all data structures, and a colleague. The service rejects edits with the word "forbidden". */
final class StepAuthor {
    /** The structures in which a write replaces a value. */
    enum Place {
        MAP, CELL, DIRECTORY, REGISTERS, MATRIX, FIELD, OBJECT;

        void write(Container document, String text) {
            JsonValue value = JsonValue.of(text);
            switch (this) {
                case MAP -> get(document, SharedMap.TYPE).set("key", value);
                case CELL -> get(document, SharedCell.TYPE).set(value);
                case DIRECTORY -> get(document, SharedDirectory.TYPE).set("key", value);
                case REGISTERS -> get(document, SharedOrMap.REGISTER).set("key", value);
                case MATRIX -> get(document, SharedMatrix.TYPE).setCell(0, 0, value);
                case FIELD -> root(document).set("key", TreeContent.of(text));
                case OBJECT -> root(document).set("object", TreeContent.of(JsonObject.of("key", value)));
            }
        }

        String read(Container document) {
            return String.valueOf(switch (this) {
                case MAP -> get(document, SharedMap.TYPE).get("key");
                case CELL -> get(document, SharedCell.TYPE).get();
                case DIRECTORY -> get(document, SharedDirectory.TYPE).get("key");
                case REGISTERS -> get(document, SharedOrMap.REGISTER).register("key");
                case MATRIX -> get(document, SharedMatrix.TYPE).getCell(0, 0);
                case FIELD -> root(document).value("key");
                case OBJECT -> root(document).get("object").value("key");
            }).replace("\"", "");
        }
    }

    final Rig rig = new Rig(MarkedEdit.SCHEMA, DataTypes.all().toArray(ChannelType<?>[]::new));
    final RejectingFront front = new RejectingFront(rig);
    final Container colleague = rig.create().container;
    final Container container = rig.join().container;
    final UndoRedoStackManager undo;

    StepAuthor(int limit) {
        get(colleague, SharedTree.TYPE).initialize(new TreeSchema(FieldSchema.required("fields"),
                Map.of("fields", new NodeSchema.MapNode(List.of(TreeSchema.STRING, "fields", "list")),
                        "list", new NodeSchema.ArrayNode(List.of(TreeSchema.STRING)))),
                new TreeContent.Fields("fields", Map.of("list", new TreeContent.Elements("list", List.of()))));
        get(colleague, SharedMatrix.TYPE).insertRows(0, 1);
        get(colleague, SharedMatrix.TYPE).insertCols(0, 2);
        List.of(Place.values()).forEach(place -> place.write(colleague, "first"));
        settle();
        undo = new UndoRedoStackManager(container, limit);
        undo.track(get(container, SharedMap.TYPE));
        undo.track(get(container, SharedCell.TYPE));
        undo.track(get(container, SharedCounter.TYPE));
        undo.track(get(container, SharedDirectory.TYPE));
        undo.track(get(container, SharedOrMap.REGISTER));
        undo.track(get(container, SharedOrMap.TALLY));
        undo.track(get(container, SharedString.TYPE));
        undo.track(get(container, SharedMatrix.TYPE));
        undo.track(get(container, SharedTree.TYPE));
    }

    static TreeNode root(Container document) {
        return Objects.requireNonNull(get(document, SharedTree.TYPE).root());
    }

    void settle() {
        container.connect();
        rig.service.advance(20_000);
        assertThat(container.dirty()).isFalse();
        assertThat(container.quarantined()).isEmpty();
    }

    /** Returns the value of a place, which both clients have in the end. */
    String saved(Place place) {
        settle();
        assertThat(place.read(container)).isEqualTo(place.read(colleague));
        return place.read(container);
    }
}

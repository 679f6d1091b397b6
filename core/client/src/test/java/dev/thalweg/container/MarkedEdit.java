package dev.thalweg.container;

import dev.thalweg.dds.ChannelType;
import dev.thalweg.dds.Handle;
import dev.thalweg.dds.SharedObject;
import dev.thalweg.dds.cell.SharedCell;
import dev.thalweg.dds.claims.SharedClaims;
import dev.thalweg.dds.directory.SharedDirectory;
import dev.thalweg.dds.gset.SharedGSet;
import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.dds.matrix.SharedMatrix;
import dev.thalweg.dds.ormap.SharedOrMap;
import dev.thalweg.dds.orset.SharedOrSet;
import dev.thalweg.dds.pact.PactMap;
import dev.thalweg.dds.queue.ConsensusQueue;
import dev.thalweg.dds.register.ConsensusRegisterCollection;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.dds.tree.FieldSchema;
import dev.thalweg.dds.tree.NodeSchema;
import dev.thalweg.dds.tree.SharedTree;
import dev.thalweg.dds.tree.TreeContent;
import dev.thalweg.dds.tree.TreeSchema;
import dev.thalweg.dds.twophaseset.SharedTwoPhaseSet;
import dev.thalweg.json.JsonValue;
import dev.thalweg.schema.internal.DataTypes;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.ToIntBiFunction;

/**
 * A kind of edit that leaves a unique mark in a document with all data structures.
 *
 * @param hasResult whether the edit needs the service, so that a restart leaves it unsent
 * @param make      makes the edit with a mark
 * @param count     returns how often a document has the mark
 */
public record MarkedEdit(String name, boolean hasResult, BiConsumer<Container, String> make,
        ToIntBiFunction<Container, String> count) {
    public static final ContainerSchema SCHEMA = schema();

    public static final List<MarkedEdit> ALL = List.of(
            of(SharedMap.TYPE, false, (map, mark) -> map.set(mark, JsonValue.of(1))),
            of(SharedDirectory.TYPE, false, (root, mark) -> root.createSubDirectory("d" + mark.charAt(0) % 3)
                    .set(mark, JsonValue.of(1))),
            of(SharedGSet.TYPE, false, SharedGSet::add), of(SharedTwoPhaseSet.TYPE, false, SharedTwoPhaseSet::add),
            of(SharedOrSet.TYPE, false, SharedOrSet::add),
            of(SharedOrMap.REGISTER, false, (map, mark) -> map.set(mark, JsonValue.of(1))),
            new MarkedEdit("tally", false, (document, mark) -> get(document, SharedOrMap.TALLY).increment(mark, 1),
                    (document, mark) -> (int) get(document, SharedOrMap.TALLY).count(mark)),
            of(SharedMatrix.TYPE, false, (matrix, mark) -> {
                int row = mark.charAt(0) % (matrix.rowCount() + 1);
                matrix.insertCols(0, 1);
                matrix.insertRows(row, 1);
                matrix.setCell(row, mark.charAt(0) % matrix.colCount(), JsonValue.of(mark));
            }), of(ConsensusQueue.TYPE, true, (queue, mark) -> queue.add(JsonValue.of(mark))),
            new MarkedEdit("claim", true,
                    (document, mark) -> get(document, SharedClaims.TYPE).claim(mark, JsonValue.of(1), outcome -> {}),
                    (document, mark) -> get(document, SharedClaims.TYPE).holder(mark) == null ? 0 : 1),
            new MarkedEdit("register", true,
                    (document, mark) -> get(document, ConsensusRegisterCollection.TYPE).write(mark, JsonValue.of(1)),
                    (document, mark) -> get(document, ConsensusRegisterCollection.TYPE).versions(mark).size()),
            new MarkedEdit("pact", true, (document, mark) -> get(document, PactMap.TYPE).set(mark, JsonValue.of(1)),
                    (document, mark) -> get(document, PactMap.TYPE).get(mark) != null
                            || get(document, PactMap.TYPE).isPending(mark) ? 1 : 0),
            new MarkedEdit("channel", false, (document, mark) -> {
                SharedString string = document.create(SharedString.TYPE);
                string.insertText(0, mark);
                get(document, SharedMap.TYPE).set(mark, document.handle(string).toJson());
            }, (document, mark) -> resolved(document, mark, "")),
            new MarkedEdit("data store", false, (document, mark) -> {
                Handle store = document.addStore(List.of("notes"),
                        ContainerSchema.builder().object("cell", SharedCell.TYPE).build());
                document.channel(store.path() + "/cell", SharedCell.TYPE).set(JsonValue.of(mark));
                get(document, SharedMap.TYPE).set(mark, store.toJson());
            }, (document, mark) -> resolved(document, mark, "/cell")));

    private static ContainerSchema schema() {
        ContainerSchema.Builder schema = ContainerSchema.builder();
        DataTypes.all().forEach(type -> schema.object(type.attributes().type(), type));
        return schema.build();
    }

    /** Gives the tree of a new document its root, a list of marks. */
    public static void initialize(Container document) {
        get(document, SharedTree.TYPE).initialize(new TreeSchema(FieldSchema.required("marks"),
                Map.of("marks", new NodeSchema.ArrayNode(List.of(TreeSchema.STRING)))),
                new TreeContent.Elements("marks", List.of()));
    }

    /** Returns the initial object of a type. */
    public static <C extends SharedObject<?, ?>> C get(Container document, ChannelType<C> type) {
        return document.object(type.attributes().type(), type);
    }

    public static <C extends SharedObject<?, ?>> MarkedEdit of(ChannelType<C> type, boolean hasResult,
            BiConsumer<C, String> make) {
        return new MarkedEdit(type.attributes().type(), hasResult,
                (document, mark) -> make.accept(get(document, type), mark),
                (document, mark) -> occurrences(get(document, type), mark));
    }

    private static int resolved(Container document, String mark, String channel) {
        Handle handle = Handle.read(get(document, SharedMap.TYPE).get(mark));
        return handle != null
                && document.resolve(new Handle(handle.path() + channel)) instanceof Resolved.Structure found
                        ? occurrences(found.object(), mark)
                        : 0;
    }

    static int occurrences(SharedObject<?, ?> object, String mark) {
        return (int) object.snapshot().toJson().chars().filter(character -> character == mark.charAt(0)).count();
    }
}

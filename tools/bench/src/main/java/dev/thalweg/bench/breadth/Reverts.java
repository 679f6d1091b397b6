package dev.thalweg.bench.breadth;

import static dev.thalweg.bench.breadth.Feature.expect;
import static dev.thalweg.testkit.async.Futures.join;

import dev.thalweg.dds.string.SharedString;
import dev.thalweg.jvm.RevertRequest;
import dev.thalweg.jvm.tree.TreeTypes;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.schema.TypedTree;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.ObjIntConsumer;

/** Takes back one edit, after which n others were made in the same text or tree. */
final class Reverts {
    private static final DocumentType<SharedString> TEXT = DocumentType
            .of(parts -> parts.object("text", SharedString.TYPE));
    private static final DocumentType<TypedTree<Order>> TREE = DocumentType
            .of(parts -> parts.tree("order", TreeTypes.of("breadth", Order.class)));

    record Order(String city, int tons) {}

    private Reverts() {}

    static List<Feature<?>> all() {
        return List.of(
                feature("history of a text", TEXT, text -> {}, text -> text.insertText(0, Structures.LINE),
                        (text, i) -> text.insertText(i, "x")),
                feature("history of a form", TREE, tree -> tree.initialize(new Order("Bath", 0)),
                        tree -> tree.root().set("city", "Wells"), (tree, i) -> tree.root().set("tons", i + 1)));
    }

    private static <T> Feature<?> feature(String name, DocumentType<T> type, Consumer<T> first, Consumer<T> mistake,
            ObjIntConsumer<T> later) {
        return new Feature<RevertRequest>("Java", name, 1000, run -> {
            Users<T> users = Users.embedded(run, type, first);
            int before = users.editor.sequenceNumber();
            users.edit(mistake);
            RevertRequest request = users.client.revertRequest(users.id,
                    join(users.client.changes(users.id, before, users.editor.sequenceNumber())));
            for (int i = 0; i < run.size; i++) {
                int index = i;
                // Edits that wait for each other would be sent as one.
                users.edit(contents -> later.accept(contents, index));
            }
            return request;
        }).timed("preview a revert behind n edits", (request, n) -> expect(join(request.preview()).changes().size(), 1))
                .timed("revert an edit behind n others",
                        (request, n) -> expect(join(request.send()).omitted(), List.of()));
    }
}

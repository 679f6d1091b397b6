package dev.thalweg.jvm;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.dds.Handle;
import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.dds.tree.FieldSchema;
import dev.thalweg.dds.tree.NodeSchema;
import dev.thalweg.dds.tree.SharedTree;
import dev.thalweg.dds.tree.TreeContent;
import dev.thalweg.dds.tree.TreeNode;
import dev.thalweg.dds.tree.TreeSchema;
import dev.thalweg.json.JsonString;
import dev.thalweg.rules.Change;
import dev.thalweg.schema.DocumentObjects;
import dev.thalweg.schema.DocumentType;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;

/** Users who edit the form of a customer in an in-memory service, and take back changes. */
final class Office implements AutoCloseable {
    private static final String ID = "customer";
    private static final TreeSchema SCHEMA = new TreeSchema(FieldSchema.required("form"), Map.of(
            "form", new NodeSchema.ObjectNode(Map.of("city", FieldSchema.required(TreeSchema.STRING),
                    "ticks", FieldSchema.optional("ticks"), "address", FieldSchema.optional("address"),
                    "open", FieldSchema.required("rows"), "done", FieldSchema.required("rows"))),
            "ticks", new NodeSchema.ArrayNode(List.of(TreeSchema.STRING)),
            "address", new NodeSchema.ObjectNode(Map.of("street", FieldSchema.required(TreeSchema.STRING),
                    "zip", FieldSchema.required(TreeSchema.STRING))),
            "rows", new NodeSchema.ArrayNode(List.of("row")),
            "row", new NodeSchema.ObjectNode(Map.of("id", FieldSchema.identifier(),
                    "name", FieldSchema.required(TreeSchema.STRING), "text",
                    FieldSchema.required(TreeSchema.HANDLE)))));

    record Page(SharedTree tree, SharedString notes, SharedMap map, DocumentObjects objects) {
        static final DocumentType<Page> TYPE = DocumentType.of(parts -> new Page(parts.object("form", SharedTree.TYPE),
                parts.object("notes", SharedString.TYPE), parts.object("map", SharedMap.TYPE), parts.objects()));

        TreeNode form() {
            return tree.root();
        }

        TreeNode open() {
            return form().get("open");
        }

        TreeNode done() {
            return form().get("done");
        }

        /** The name is also the identifier. */
        void addRow(int index, String name) {
            open().insert(index, List.of(new TreeContent.Fields("row", Map.of("id", TreeContent.of(name), "name",
                    TreeContent.of(name), "text", TreeContent.of(objects.handle(objects.create(SharedString.TYPE)))))));
        }

        SharedString textOf(TreeNode row) {
            return objects.find(Handle.read(row.value("text")), SharedString.TYPE).orElseThrow();
        }

        /** Like a form, it creates the array for the first one. */
        void tick(String choice) {
            if (form().get("ticks") == null) {
                form().set("ticks", new TreeContent.Elements("ticks", List.of()));
            }
            form().get("ticks").add(TreeContent.of(choice));
        }

        List<String> ticks() {
            return form().get("ticks") == null ? List.of()
                    : form().get("ticks").children().stream().map(Office::string).toList();
        }
    }

    final InMemoryService service = ThalwegClient.inMemory();
    private final Map<String, ThalwegClient> clients = new HashMap<>();
    private final Map<String, SharedDocument<Page>> documents = new HashMap<>();

    static String string(TreeNode leaf) {
        return ((JsonString) leaf.value()).value();
    }

    static List<String> names(TreeNode rows) {
        return rows.children().stream().map(row -> string(row.get("name"))).toList();
    }

    ThalwegClient client(String user) {
        return clients.computeIfAbsent(user, service::client);
    }

    SharedDocument<Page> document(String user) {
        return documents.computeIfAbsent(user, absent -> client(user).open(ID, Page.TYPE,
                page -> page.tree.initialize(SCHEMA,
                        new TreeContent.Fields("form", Map.of("city", TreeContent.of("Bath"),
                                "open", new TreeContent.Elements("rows", List.of()),
                                "done", new TreeContent.Elements("rows", List.of())))))
                .join());
    }

    /** Returns the edit as the history has it. */
    StoredEdit edit(String user, Consumer<Page> edit) {
        SharedDocument<Page> document = document(user);
        service.settled().join();
        int before = document.sequenceNumber();
        document.edit(edit);
        return since(before).getLast();
    }

    /** Returns the edits after a point. */
    List<StoredEdit> since(int point) {
        service.settled().join();
        return client("Ada").changes(ID, point, document("Ada").sequenceNumber()).join();
    }

    <T> T read(Function<Page, T> reader) {
        service.settled().join();
        return document("Ada").read(reader::apply);
    }

    String notes() {
        return read(page -> page.notes.getText());
    }

    void undo(String user) {
        service.settled().join();
        assertThat(document(user).undo()).isTrue();
        service.settled().join();
    }

    RevertRequest request(String user, List<StoredEdit> edits) {
        return client(user).revertRequest(ID, edits);
    }

    /** Confirms a preview as Ada, and checks that the history then lists its changes. */
    RevertPreview revert(StoredEdit... edits) {
        return revert("Ada", List.of(edits));
    }

    RevertPreview revert(String user, List<StoredEdit> edits) {
        service.settled().join();
        int before = document("Ada").sequenceNumber();
        RevertPreview preview = request(user, edits).preview().join();
        RestoreResult result = request(user, edits).confirm(preview).join();
        assertThat(since(before).stream().flatMap(edit -> edit.changes().stream())
                .filter(change -> change.kind() != Change.Kind.INTERVAL && !change.part().isEmpty()).toList())
                .isEqualTo(preview.changes());
        assertThat(result.omitted()).isEqualTo(preview.omitted());
        return preview;
    }

    @Override
    public void close() {
        service.close();
    }
}

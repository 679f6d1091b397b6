package dev.thalweg.service.internal.retention;

import static dev.thalweg.service.internal.retention.VersionedPlan.get;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.thalweg.dds.Handle;
import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.dds.matrix.SharedMatrix;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.dds.tree.FieldSchema;
import dev.thalweg.dds.tree.NodeSchema;
import dev.thalweg.dds.tree.SharedTree;
import dev.thalweg.dds.tree.TreeContent;
import dev.thalweg.dds.tree.TreeSchema;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.schema.DocumentObjects;
import dev.thalweg.schema.DocumentType;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** A document with a place of each kind in which a secret can be. */
record Dossier(SharedString text, SharedTree list, SharedMatrix table, SharedMap values, SharedMap threads,
        DocumentObjects objects) {
    static final DocumentType<Dossier> TYPE = DocumentType.of(parts -> new Dossier(
            parts.object("text", SharedString.TYPE), parts.object("list", SharedTree.TYPE),
            parts.object("table", SharedMatrix.TYPE), parts.object("values", SharedMap.TYPE),
            parts.object("comments", SharedMap.TYPE), parts.objects()));
    /** What {@link #addAndDeleteSecrets} deletes within structures. */
    static final List<String> EDITED = List.of("secret-text", "secret-node", "secret-cell", "secret-value");
    /** Those, and what it deletes together with a structure or an attachment. */
    static final List<String> DELETED = Stream.concat(EDITED.stream(), Stream.of("secret-card", "secret-attachment"))
            .toList();
    private static final TreeSchema SCHEMA = new TreeSchema(FieldSchema.required("dossier.List"),
            Map.of("dossier.List", new NodeSchema.ArrayNode(List.of(TreeSchema.STRING))));

    static SharedDocument<Dossier> open(ThalwegClient client) {
        return get(client.open("plan", TYPE, dossier -> {
            dossier.text.insertText(0, "Gate code: ");
            dossier.list.initialize(SCHEMA, TreeContent.of(JsonArray.ofStrings(List.of("first"))));
            dossier.table.insertCols(0, 1);
        }));
    }

    /** Makes an edit, and returns its point. */
    static int edit(SharedDocument<Dossier> document, Consumer<Dossier> edit) {
        document.edit(edit);
        get(document.synced());
        return document.sequenceNumber();
    }

    /** Runs a task while the document has the secrets, and returns the point at which they are deleted. */
    static int addAndDeleteSecrets(SharedDocument<Dossier> document, Runnable between) {
        Handle file = get(document.uploadBlob("secret-attachment ".repeat(50).getBytes(UTF_8)));
        edit(document, dossier -> {
            dossier.text.insertText(11, "secret-text");
            dossier.list.root().add(TreeContent.of("secret-node"));
            dossier.table.insertRows(0, 1);
            dossier.table.setCell(0, 0, JsonValue.of("secret-cell"));
            dossier.values.set("value", JsonValue.of("secret-value"));
            dossier.values.set("file", file.toJson());
            SharedString card = dossier.objects.create(SharedString.TYPE);
            card.insertText(0, "secret-card");
            dossier.values.set("card", dossier.objects.handle(card).toJson());
        });
        between.run();
        return edit(document, dossier -> {
            dossier.text.removeText(11, 22);
            dossier.list.root().remove(1, 2);
            dossier.table.removeRows(0, 1);
            List.of("value", "file", "card").forEach(dossier.values::delete);
        });
    }

    /** Adds a comment in the form of the first release that had them. */
    void addOldComment(String key, String author, String after) {
        threads.set(key, JsonObject.builder().put("author", author).put("name", author + " Name").put("body", "Look")
                .put("created", 1).put("order", 0).put("text", objects.handle(text).path()).put("quote", "code")
                .put("before", "Gate ").put("after", after).build());
    }

    String shown() {
        return text.getText() + " " + list.root().toJson().toJson() + " " + table.rowCount() + " "
                + values.snapshot().toJson() + " " + threads.size();
    }
}

package dev.thalweg.dds.directory;

import dev.thalweg.dds.directory.internal.Paths;
import dev.thalweg.dds.internal.JavaScriptOrder;
import dev.thalweg.dds.internal.PlainValue;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonCasts;
import dev.thalweg.json.JsonLimits;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.JsonWriter;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.json.RawJson;
import dev.thalweg.storage.SummaryNode;
import dev.thalweg.storage.internal.SummaryBuilder;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The summary format of a directory tree, the same as Fluid's. The blob {@code header} contains
 * {@code {"blobs":[names],"content":directory}}, where a directory is
 * {@code {"ci":{"csn":sequence number,"ccIds":[creators]},"storage":{key: wrapped value},"subdirectories":{name:
 * directory}}} without empty members. A value of at least {@value #MIN_SEPARATE_LENGTH} characters of JSON has a blob
 * of its own, which repeats the path to its directory.
 */
final class DirectorySummary {
    private static final String HEADER = "header";
    private static final String STORAGE = "storage";
    private static final String SUBDIRECTORIES = "subdirectories";
    private static final int MIN_SEPARATE_LENGTH = 8 * 1024;
    private static final JsonLimits LIMITS = new JsonLimits(2 * Paths.MAX_DEPTH + JsonLimits.DEFAULT.maxDepth(),
            JsonLimits.DEFAULT.maxLength());

    private final SummaryBuilder blobs = new SummaryBuilder();
    private final List<String> names = new ArrayList<>();

    private DirectorySummary() {}

    static SummaryNode.Tree write(DirectoryNode root) {
        DirectorySummary summary = new DirectorySummary();
        RawJson content = summary.directory(root);
        JsonWriter header = new JsonWriter().beginObject().name("blobs").value(JsonArray.ofStrings(summary.names))
                .name("content").raw(content).endObject();
        return summary.blobs.text(HEADER, header.toString()).build();
    }

    /** Returns a kernel with the state of a summary. */
    static DirectoryKernel read(SummaryNode.Tree summary) throws ProtocolException {
        DirectoryKernel kernel = new DirectoryKernel();
        JsonObject header = content(summary, HEADER);
        if (!(header.get("blobs") instanceof JsonArray blobs)) {
            // Old format without blobs: the header is the content.
            load(kernel, kernel.root(), header);
            return kernel;
        }
        load(kernel, kernel.root(), header.object("content"));
        for (String name : blobs.strings()) {
            load(kernel, kernel.root(), content(summary, name));
        }
        return kernel;
    }

    private RawJson directory(DirectoryNode node) {
        JsonWriter out = new JsonWriter().beginObject().name("ci").beginObject().name("csn").number(node.createdAt)
                .name("ccIds").value(JsonArray.ofStrings(List.copyOf(node.creators))).endObject();
        if (!node.values.sequenced().isEmpty()) {
            storage(node, out.name(STORAGE));
        }
        if (!node.children.isEmpty()) {
            subdirectories(node, out.name(SUBDIRECTORIES));
        }
        return new RawJson(out.endObject().toString());
    }

    private void storage(DirectoryNode node, JsonWriter out) {
        Map<String, JsonValue> values = node.values.sequenced();
        Set<String> large = new HashSet<>();
        out.beginObject();
        for (String key : JavaScriptOrder.of(values.keySet())) {
            RawJson value = RawJson.of(Objects.requireNonNull(values.get(key)));
            if (value.text().length() >= MIN_SEPARATE_LENGTH) {
                large.add(key);
            } else {
                PlainValue.write(out, key, value);
            }
        }
        out.endObject();
        if (!large.isEmpty()) {
            // Their blobs are numbered in the order of insertion.
            values.forEach((key, value) -> {
                if (large.contains(key)) {
                    addBlob(node, key, value);
                }
            });
        }
    }

    /* Fluid writes the last subdirectory first, which determines the numbers of the blobs. */
    private void subdirectories(DirectoryNode node, JsonWriter out) {
        List<DirectoryNode> children = new ArrayList<>(node.children.values());
        Map<String, RawJson> written = new HashMap<>();
        for (int i = children.size() - 1; i >= 0; i--) {
            DirectoryNode child = children.get(i);
            written.put(child.name, directory(child));
        }
        out.beginObject();
        for (String name : JavaScriptOrder.of(node.children.keySet())) {
            out.name(name).raw(Objects.requireNonNull(written.get(name)));
        }
        out.endObject();
    }

    private void addBlob(DirectoryNode node, String key, JsonValue value) {
        JsonObject content = JsonObject.of(STORAGE, JsonObject.of(key, PlainValue.wrap(value)));
        for (DirectoryNode at = node; at.parent != null; at = at.parent) {
            content = JsonObject.of(SUBDIRECTORIES, JsonObject.of(at.name, content));
        }
        String name = "blob" + names.size();
        names.add(name);
        blobs.text(name, content.toJson());
    }

    private static JsonObject content(SummaryNode.Tree summary, String name) throws ProtocolException {
        String text = summary.requireText(name, "a directory's summary");
        return JsonCasts.object(JsonValue.parse(text, LIMITS), name);
    }

    private static void load(DirectoryKernel kernel, DirectoryNode node, JsonObject directory)
            throws ProtocolException {
        JsonObject storage = directory.optionalObject(STORAGE);
        for (int i = 0; storage != null && i < storage.size(); i++) {
            JsonObject wrapper = JsonCasts.object(storage.value(i), storage.name(i));
            node.values.load(storage.name(i), PlainValue.unwrap(wrapper));
        }
        JsonObject subdirectories = directory.optionalObject(SUBDIRECTORIES);
        if (subdirectories == null) {
            return;
        }
        List<DirectoryNode> created = new ArrayList<>();
        for (int i = 0; i < subdirectories.size(); i++) {
            String name = subdirectories.name(i);
            JsonObject below = JsonCasts.object(subdirectories.value(i), name);
            DirectoryNode child = node.children.get(name);
            if (child == null) {
                child = created(kernel, node, name, below.optionalObject("ci"));
                created.add(child);
            }
            load(kernel, child, below);
        }
        // In JSON, names that are array indexes come first.
        created.sort((a, b) -> Integer.compare(a.createdAt, b.createdAt));
        created.forEach(child -> node.children.put(child.name, child));
    }

    /*
     * Without creation info, or with the -1 that early versions of Fluid wrote, the directory has existed since
     * sequence number 0.
     */
    private static DirectoryNode created(DirectoryKernel kernel, DirectoryNode parent, String name,
            @Nullable JsonObject creation) throws ProtocolException {
        DirectoryNode node = new DirectoryNode(kernel, parent, name);
        node.createdAt = 0;
        if (creation != null) {
            node.createdAt = Math.max(0, creation.integer("csn", DirectoryNode.NOT_SEQUENCED, Integer.MAX_VALUE));
            node.creators.addAll(creation.optionalArray("ccIds").strings());
        }
        return node;
    }
}

package dev.thalweg.service.internal.copy;

import dev.thalweg.container.Container;
import dev.thalweg.container.Resolved;
import dev.thalweg.dds.Handle;
import dev.thalweg.dds.SharedObject;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.storage.SummaryNode;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * A data structure in a document.
 *
 * @param name of an initial object, otherwise its path
 * @param path for example {@code /A/_C}
 * @param type the URL of its type
 * @param value its state, or the files of its last summary if Thalweg does not know the type
 * @param known whether Thalweg knows the type
 */
public record DocumentObject(String name, String path, String type, JsonValue value, boolean known) {
    private static final String CHANNELS = ".channels";
    private static final String ROOT = "/rootDOId/root";
    private static final String INITIAL = "initial-objects-key";
    private static final int MAX_DEPTH = 100;

    /**
     * Returns the objects of a document: initial ones, those in the summary, and those to which values refer.
     *
     * @param summary the one from which the container was loaded
     */
    static List<DocumentObject> all(Container container, SummaryNode.Tree summary) {
        Map<String, DocumentObject> found = new LinkedHashMap<>();
        names(container).forEach((path, name) -> add(container, summary, name, path, found));
        SummaryNode.Tree stores = summary.tree(CHANNELS);
        if (stores != null) {
            stores.entries().forEach((store, content) -> {
                SummaryNode.Tree channels = content instanceof SummaryNode.Tree tree ? tree.tree(CHANNELS) : null;
                if (channels != null) {
                    for (String channel : channels.entries().keySet()) {
                        String path = "/" + store + "/" + channel;
                        add(container, summary, path, path, found);
                    }
                }
            });
        }
        List<DocumentObject> all = new ArrayList<>(found.values());
        // The directory with the initial objects belongs to the format of documents, not to their contents.
        all.removeIf(object -> object.type().endsWith("/directory") && object.value().toJson().contains(
                "\"subdirectories\":{\"" + INITIAL + "\":"));
        return all;
    }

    /** Returns the whole summary of a document as one object. */
    static DocumentObject files(SummaryNode.Tree summary) {
        return new DocumentObject("Summary", "/", "", json(summary, 0), false);
    }

    /* Returns the names of the initial objects by path, also of those with unknown types. */
    private static Map<String, String> names(Container container) {
        Map<String, String> names = new LinkedHashMap<>();
        if (container.resolve(new Handle(ROOT)) instanceof Resolved.Structure root
                && member(member(root.object().snapshot(), "subdirectories"), INITIAL) instanceof JsonObject objects
                && objects.get("storage") instanceof JsonObject storage) {
            for (int i = 0; i < storage.size(); i++) {
                Handle handle = Handle.read(storage.value(i));
                if (handle != null) {
                    names.put(handle.path(), storage.name(i));
                }
            }
        }
        container.initialObjects().forEach((name, object) -> names.putIfAbsent(container.path(object), name));
        return names;
    }

    private static JsonValue member(JsonValue value, String name) {
        JsonValue found = value instanceof JsonObject object ? object.get(name) : null;
        return found == null ? JsonObject.EMPTY : found;
    }

    private static void add(Container container, SummaryNode.Tree summary, String name, String path,
            Map<String, DocumentObject> found) {
        if (found.containsKey(path)) {
            return;
        }
        switch (container.resolve(new Handle(path))) {
            case Resolved.Structure structure -> {
                SharedObject<?, ?> object = structure.object();
                JsonValue value = object.snapshot();
                // Paths can begin with an alias of the data store.
                String own = container.path(object);
                if (found.containsKey(own)) {
                    return;
                }
                found.put(own, new DocumentObject(name, own, object.type().attributes().type(), value, true));
                handles(value, 0, target -> add(container, summary, target, target, found));
            }
            case Resolved.Foreign foreign -> {
                if (!found.containsKey(foreign.path())) {
                    found.put(foreign.path(), new DocumentObject(name, foreign.path(), foreign.type(),
                            files(summary, foreign.path()), false));
                }
            }
            case Resolved.Store store -> {
            }
            case Resolved.Attachment attachment -> {
            }
            case Resolved.Missing missing -> {
            }
        }
    }

    private static void handles(JsonValue value, int depth, Consumer<String> target) {
        Handle handle = Handle.read(value);
        if (handle != null) {
            target.accept(handle.path());
        } else if (value instanceof JsonObject object && depth < MAX_DEPTH) {
            for (int i = 0; i < object.size(); i++) {
                handles(object.value(i), depth + 1, target);
            }
        } else if (value instanceof JsonArray array && depth < MAX_DEPTH) {
            array.values().forEach(item -> handles(item, depth + 1, target));
        }
    }

    private static JsonValue files(SummaryNode.Tree summary, String path) {
        int slash = path.indexOf('/', 1);
        SummaryNode.Tree store = tree(tree(summary, CHANNELS), path.substring(1, slash));
        return json(tree(tree(store, CHANNELS), path.substring(slash + 1)), 0);
    }

    private static SummaryNode.Tree tree(SummaryNode.Tree tree, String name) {
        SummaryNode.Tree found = tree.tree(name);
        return found == null ? SummaryNode.Tree.EMPTY : found;
    }

    private static JsonValue json(SummaryNode node, int depth) {
        return switch (node) {
            case SummaryNode.Tree tree -> {
                JsonObject.Builder files = JsonObject.builder();
                if (depth < MAX_DEPTH) {
                    tree.entries().forEach((name, part) -> files.put(name, json(part, depth + 1)));
                }
                yield files.build();
            }
            case SummaryNode.Blob blob -> content(blob.text());
            case SummaryNode.Handle handle -> JsonValue.of(handle.path());
            case SummaryNode.Attachment attachment -> JsonValue.of(attachment.id());
        };
    }

    /* Most files contain JSON. */
    private static JsonValue content(String text) {
        try {
            return JsonValue.parse(text);
        } catch (ProtocolException e) {
            return JsonValue.of(text);
        }
    }
}

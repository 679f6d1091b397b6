package dev.thalweg.dds.directory;

import dev.thalweg.dds.directory.internal.DirectoryOperation;
import dev.thalweg.dds.directory.internal.Paths;
import dev.thalweg.dds.internal.EarlierView;
import dev.thalweg.json.JsonValue;
import dev.thalweg.storage.SummaryNode;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The earlier view of a directory tree. */
final class EarlierDirectory implements EarlierView {
    private final DirectoryKernel kernel;
    /* The erased values by path and key. Deleted directories without values are included. */
    private final Map<String, Map<String, JsonValue>> erased = new LinkedHashMap<>();

    EarlierDirectory(DirectoryKernel kernel) {
        this.kernel = kernel;
    }

    /** Called before an operation of another client is applied to a visible directory. */
    void applying(DirectoryOperation operation, DirectoryNode node) {
        switch (operation) {
            case DirectoryOperation.Set set -> note(node, set.key());
            case DirectoryOperation.Delete delete -> note(node, delete.key());
            case DirectoryOperation.Clear clear -> node.values.visit(at(erased, node)::putIfAbsent);
            case DirectoryOperation.CreateSubDirectory create -> {}
            case DirectoryOperation.DeleteSubDirectory delete -> collect(node.visible(delete.name()), erased);
        }
    }

    private void note(DirectoryNode node, String key) {
        JsonValue value = node.values.get(key);
        if (value != null) {
            at(erased, node).putIfAbsent(key, value);
        }
    }

    private static Map<String, JsonValue> at(Map<String, Map<String, JsonValue>> values, DirectoryNode node) {
        return values.computeIfAbsent(node.path, path -> new LinkedHashMap<>());
    }

    private static void collect(@Nullable DirectoryNode node, Map<String, Map<String, JsonValue>> values) {
        if (node != null) {
            node.values.visit(at(values, node)::putIfAbsent);
            node.visitVisible((name, child) -> collect(child, values));
        }
    }

    @Override
    public void findErased(Erased found) {
        erased.forEach((path, values) -> {
            DirectoryNode node = kernel.visibleAt(path);
            values.forEach((key, value) -> found.accept(value, node == null ? null : node.values.get(key)));
        });
    }

    @Override
    public SummaryNode.Tree summarize() {
        Map<String, Map<String, JsonValue>> present = new LinkedHashMap<>();
        collect(kernel.root(), present);
        DirectoryKernel copy = new DirectoryKernel();
        present.forEach((path, values) -> load(copy, path, values));
        erased.forEach((path, values) -> load(copy, path, values));
        return copy.summarize();
    }

    private static void load(DirectoryKernel copy, String path, Map<String, JsonValue> values) {
        DirectoryNode node = copy.root();
        for (String name : Paths.names(path)) {
            DirectoryNode parent = node;
            node = parent.children.computeIfAbsent(name, absent -> new DirectoryNode(copy, parent, name));
            node.createdAt = 0;
        }
        values.forEach(node.values::load);
    }

    @Override
    public void close() {
        kernel.earlier = null;
    }
}

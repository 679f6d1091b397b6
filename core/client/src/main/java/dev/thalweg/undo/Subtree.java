package dev.thalweg.undo;

import dev.thalweg.dds.directory.Directory;
import dev.thalweg.dds.directory.internal.DirectoryOperation;
import dev.thalweg.json.JsonValue;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The content of a deleted directory. */
final class Subtree {
    final Map<String, JsonValue> values = new LinkedHashMap<>();
    final Map<String, Subtree> children = new LinkedHashMap<>();

    static Subtree of(Directory directory) {
        Subtree subtree = new Subtree();
        directory.forEach(subtree.values::put);
        directory.forEachSubDirectory((name, child) -> subtree.children.put(name, of(child)));
        return subtree;
    }

    /**
     * Applies a remote operation that was sequenced before the deletion.
     *
     * @param here the path of the deleted directory
     */
    void apply(DirectoryOperation operation, String here) {
        Subtree at = at(operation.path(), here);
        if (at == null) {
            return;
        }
        switch (operation) {
            case DirectoryOperation.Set set -> at.values.put(set.key(), set.value());
            case DirectoryOperation.Delete delete -> at.values.remove(delete.key());
            case DirectoryOperation.Clear clear -> at.values.clear();
            case DirectoryOperation.CreateSubDirectory create -> at.children.putIfAbsent(create.name(), new Subtree());
            case DirectoryOperation.DeleteSubDirectory delete -> at.children.remove(delete.name());
        }
    }

    /** Sets a key of the directory at a path, or deletes it for null. {@code here} is the path of this one. */
    void put(String path, String key, @Nullable JsonValue value, String here) {
        Subtree at = at(path, here);
        if (at != null && value != null) {
            at.values.put(key, value);
        } else if (at != null) {
            at.values.remove(key);
        }
    }

    /** Returns whether another subtree has the same keys, values and subdirectories. */
    boolean same(Subtree other) {
        if (!values.equals(other.values) || children.size() != other.children.size()) {
            return false;
        }
        for (Map.Entry<String, Subtree> entry : children.entrySet()) {
            Subtree child = other.children.get(entry.getKey());
            if (child == null || !entry.getValue().same(child)) {
                return false;
            }
        }
        return true;
    }

    private @Nullable Subtree at(String path, String here) {
        if (!DirectoryTracker.within(path, here)) {
            return null;
        }
        Subtree at = this;
        int from = here.length() + 1;
        while (at != null && from <= path.length()) {
            int slash = path.indexOf('/', from);
            int end = slash < 0 ? path.length() : slash;
            at = at.children.get(path.substring(from, end));
            from = end + 1;
        }
        return at;
    }
}

package dev.thalweg.undo;

import dev.thalweg.dds.directory.Directory;
import dev.thalweg.dds.directory.DirectoryOperation;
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
        switch (operation) {
            case DirectoryOperation.Set set -> put(set.path(), set.key(), set.value(), here);
            case DirectoryOperation.Delete delete -> put(delete.path(), delete.key(), null, here);
            case DirectoryOperation.Clear clear -> {
                Subtree at = at(clear.path(), here);
                if (at != null) {
                    at.values.clear();
                }
            }
            case DirectoryOperation.CreateSubDirectory create -> {
                Subtree at = at(create.path(), here);
                if (at != null) {
                    at.children.putIfAbsent(create.name(), new Subtree());
                }
            }
            case DirectoryOperation.DeleteSubDirectory delete -> {
                Subtree at = at(delete.path(), here);
                if (at != null) {
                    at.children.remove(delete.name());
                }
            }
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
        if (values.size() != other.values.size() || children.size() != other.children.size()) {
            return false;
        }
        for (Map.Entry<String, JsonValue> entry : values.entrySet()) {
            if (!entry.getValue().equals(other.values.get(entry.getKey()))) {
                return false;
            }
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
        if (path.equals(here)) {
            return this;
        }
        if (!path.startsWith(here + "/")) {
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

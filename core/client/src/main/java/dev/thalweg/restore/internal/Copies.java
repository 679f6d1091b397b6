package dev.thalweg.restore.internal;

import dev.thalweg.container.Container;
import dev.thalweg.container.Resolved;
import dev.thalweg.container.internal.replica.ContainerParts;
import dev.thalweg.container.internal.replica.ContainerReplica;
import dev.thalweg.dds.Handle;
import dev.thalweg.dds.SharedObject;
import dev.thalweg.dds.internal.PositionalKernel;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonString;
import dev.thalweg.json.JsonValue;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Finds the copies that an earlier restore has made of data structures which garbage collection had removed, so that
 * repeating it creates no further ones. A copy is in the place of its original, and has the same content.
 */
final class Copies {
    private final Container earlier;
    private final ContainerParts earlierParts;
    private final Container present;
    private final boolean anyRemoved;
    /* The paths of copies by those of the removed structures and data stores. */
    private Map<String, String> paths = new HashMap<>();

    Copies(ContainerReplica earlier, Container present) {
        this.earlier = earlier.container();
        earlierParts = earlier.parts();
        this.present = present;
        anyRemoved = Structures.all(this.earlier).stream()
                .anyMatch(object -> present.resolve(this.earlier.handle(object)) instanceof Resolved.Missing);
    }

    /** Notes the copies that a structure refers to, if these handles are its only difference from the earlier state. */
    void search(SharedObject<?, ?> then, SharedObject<?, ?> now) {
        if (anyRemoved) {
            Map<String, String> before = paths;
            paths = new HashMap<>(before);
            if (!same(PositionalKernel.comparable(then), PositionalKernel.comparable(now))) {
                paths = before;
            }
        }
    }

    /** Returns the copy of a removed structure or data store, or null. */
    @Nullable
    Handle of(Handle removed) {
        String path = paths.get(removed.path());
        return path == null ? null : new Handle(path);
    }

    private boolean same(@Nullable JsonValue then, @Nullable JsonValue now) {
        if (then instanceof JsonObject one && now instanceof JsonObject other) {
            boolean same = one.size() == other.size();
            for (int i = 0; same && i < one.size(); i++) {
                same = same(one.value(i), other.get(one.name(i)));
            }
            return same;
        }
        if (then instanceof JsonArray one && now instanceof JsonArray other) {
            boolean same = one.size() == other.size();
            for (int i = 0; same && i < one.size(); i++) {
                same = same(one.get(i), other.get(i));
            }
            return same;
        }
        return then != null && then.equals(now)
                || then instanceof JsonString one && now instanceof JsonString other && isPath(one) && isPath(other)
                        && isCopy(new Handle(one.value()), new Handle(other.value()));
    }

    private static boolean isPath(JsonString text) {
        return text.value().length() > 1 && text.value().startsWith("/");
    }

    private boolean isCopy(Handle original, Handle copy) {
        if (!(present.resolve(original) instanceof Resolved.Missing)
                || !(earlier.resolve(copy) instanceof Resolved.Missing)) {
            return false;
        }
        Resolved then = earlier.resolve(original);
        Resolved now = present.resolve(copy);
        if (then instanceof Resolved.Store store && now instanceof Resolved.Store other) {
            return isStoreCopy("/" + store.id(), "/" + other.id());
        }
        if (!(then instanceof Resolved.Structure one && now instanceof Resolved.Structure other)) {
            return false;
        }
        String path = earlier.path(one.object());
        String otherPath = present.path(other.object());
        String store = path.substring(0, path.lastIndexOf('/'));
        if (present.resolve(new Handle(store)) instanceof Resolved.Missing
                && !isStoreCopy(store, otherPath.substring(0, otherPath.lastIndexOf('/')))) {
            return false;
        }
        if (paths.containsKey(path) || paths.containsValue(otherPath)) {
            return otherPath.equals(paths.get(path));
        }
        // Noted first, because structures can refer to each other.
        paths.put(path, otherPath);
        return one.object().type().equals(other.object().type())
                && same(PositionalKernel.comparable(one.object()), PositionalKernel.comparable(other.object()));
    }

    private boolean isStoreCopy(String path, String otherPath) {
        if (paths.containsKey(path) || paths.containsValue(otherPath)) {
            return otherPath.equals(paths.get(path));
        }
        paths.put(path, otherPath);
        ContainerParts.Store store = earlierParts.store(path.substring(1));
        return store != null && store.channels().stream()
                .allMatch(channel -> isCopy(new Handle(path + "/" + channel), new Handle(otherPath + "/" + channel)));
    }
}

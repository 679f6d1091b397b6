package dev.thalweg.restore.internal;

import dev.thalweg.dds.cell.SharedCell;
import dev.thalweg.dds.directory.Directory;
import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.dds.ormap.SharedOrMap;
import dev.thalweg.json.JsonValue;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/** Gives maps, directories, cells and counters their earlier values. A path that is not empty selects one key. */
final class ValueRestore {
    /* The largest increment. The difference of two values can be twice as large. */
    private static final long MAX_STEP = (1L << 53) - 1;

    private ValueRestore() {}

    static void map(SharedMap earlier, SharedMap map, List<String> path, Place place) {
        entries(keys(earlier.keys(), path), earlier::get, keys(map.keys(), path), map::get, map::set, map::delete,
                place);
    }

    static void registers(SharedOrMap earlier, SharedOrMap map, List<String> path, Place place) {
        entries(keys(earlier.keys(), path), earlier::register, keys(map.keys(), path), map::register, map::set,
                map::remove, place);
    }

    static void directory(Directory earlier, Directory directory, List<String> path, Place place) {
        entries(keys(earlier.keys(), path), earlier::get, keys(directory.keys(), path), directory::get, directory::set,
                directory::delete, place);
        List<String> names = new ArrayList<>();
        directory.forEachSubDirectory((name, child) -> names.add(name));
        names.removeIf(earlier::hasSubDirectory);
        if (path.size() <= 1) {
            keys(names, path).forEach(directory::deleteSubDirectory);
        } else if (names.contains(path.get(0))) {
            place.omit(Structures.REMOVED_PLACE);
        }
        earlier.forEachSubDirectory((name, child) -> {
            if (path.isEmpty() || name.equals(path.get(0))) {
                Directory present = directory.getSubDirectory(name);
                directory(child, present == null ? directory.createSubDirectory(name) : present,
                        path.isEmpty() ? path : path.subList(1, path.size()), place);
            }
        });
    }

    private static List<String> keys(List<String> all, List<String> path) {
        if (path.isEmpty()) {
            return all;
        }
        return all.contains(path.get(0)) ? List.of(path.get(0)) : List.of();
    }

    static void cell(SharedCell earlier, SharedCell cell, Place place) {
        JsonValue old = earlier.get();
        JsonValue wanted = old == null ? null : place.value(old);
        if (wanted == null && !cell.empty()) {
            cell.delete();
        } else if (wanted != null && !wanted.equals(cell.get())) {
            cell.set(wanted);
        }
    }

    /** Adds the difference, so that concurrent increments count. */
    static void counter(long earlier, long present, LongConsumer increment) {
        for (long rest = earlier - present; rest != 0;) {
            long step = Math.max(-MAX_STEP, Math.min(MAX_STEP, rest));
            increment.accept(step);
            rest -= step;
        }
    }

    private static void entries(List<String> earlierKeys, Function<String, @Nullable JsonValue> earlier,
            List<String> keys, Function<String, @Nullable JsonValue> present, BiConsumer<String, JsonValue> set,
            Consumer<String> delete, Place place) {
        for (String key : keys) {
            if (earlier.apply(key) == null) {
                delete.accept(key);
            }
        }
        for (String key : earlierKeys) {
            JsonValue old = earlier.apply(key);
            JsonValue wanted = old == null ? null : place.value(old);
            if (wanted != null && !wanted.equals(present.apply(key))) {
                set.accept(key, wanted);
            }
        }
    }
}

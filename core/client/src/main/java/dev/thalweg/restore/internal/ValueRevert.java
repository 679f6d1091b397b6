package dev.thalweg.restore.internal;

import dev.thalweg.container.internal.format.EncodedHandles;
import dev.thalweg.dds.Handle;
import dev.thalweg.dds.SharedObject;
import dev.thalweg.dds.cell.SharedCell;
import dev.thalweg.dds.counter.SharedCounter;
import dev.thalweg.dds.directory.Directory;
import dev.thalweg.dds.directory.SharedDirectory;
import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.dds.ormap.SharedOrMap;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonNumber;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.rules.Change;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Reverts changes of maps, directories, cells and counters. If a later change has written the same key, only the members of
 * an object and the plain elements of an array that it has left alone are reverted.
 */
final class ValueRevert implements StructureRevert {
    /** @param chosen see {@link Made} */
    private record Write(Work work, List<List<String>> chosen, @Nullable JsonValue before, @Nullable JsonValue after) {
        Write member(String key) {
            return new Write(work.below(key, null), ChosenChanges.below(chosen, key),
                    ChosenChanges.member(before, List.of(key)), ChosenChanges.member(after, List.of(key)));
        }

        boolean isWhole() {
            return chosen.contains(List.of());
        }
    }

    /* By the paths of the keys, from the first chosen write on. */
    private final Map<List<String>, List<Write>> writes = new LinkedHashMap<>();
    private boolean counts;

    /** Returns whether it can revert a change. The change of a subdirectory has an empty object as its value. */
    static boolean supports(SharedObject<?, ?> structure, Change change) {
        boolean writes = change.kind() == Change.Kind.SET || change.kind() == Change.Kind.REMOVE;
        return writes && (structure instanceof SharedMap || structure instanceof SharedOrMap
                || structure instanceof SharedCell || structure instanceof SharedCounter
                || structure instanceof SharedDirectory
                        && (change.kind() == Change.Kind.SET || !JsonObject.EMPTY.equals(change.before())));
    }

    @Override
    public void follow(List<Made> changes) {
        for (Made made : changes) {
            List<String> path = made.source().path();
            if ((!made.chosen().isEmpty() || writes.containsKey(path))
                    && supports(made.source().object(), made.change())) {
                writes.computeIfAbsent(path, absent -> new ArrayList<>())
                        .add(new Write(made.work(), made.chosen(), made.change().before(), made.change().after()));
                counts = made.source().object() instanceof SharedCounter;
            }
        }
    }

    @Override
    public boolean conflictsWithUndo() {
        return counts;
    }

    @Override
    public void apply(SharedObject<?, ?> structure, RevertedPlace place) {
        writes.forEach((path, all) -> {
            JsonValue present = all.get(all.size() - 1).after;
            JsonValue wanted = revert(present, all, place);
            if (!Objects.equals(wanted, present)) {
                if (present != null) {
                    List<Handle> staying = wanted == null ? List.of() : EncodedHandles.in(wanted);
                    EncodedHandles.in(present).stream().filter(handle -> !staying.contains(handle))
                            .forEach(handle -> place.removes(handle.toJson()));
                }
                write(structure, path, wanted == null ? null : place.value(wanted), place);
            }
        });
    }

    private static @Nullable JsonValue revert(@Nullable JsonValue present, List<Write> writes, RevertedPlace place) {
        List<Write> chosen = writes.stream().filter(write -> !write.chosen.isEmpty()).toList();
        if (chosen.isEmpty()) {
            return present;
        }
        Writes<Write> whole = track(writes, write -> write.before, write -> write.after);
        Work obstacle = whole.obstacle();
        boolean isPartial = !chosen.stream().allMatch(Write::isWhole);
        if (isObject(present) && (isPartial || obstacle != null
                && chosen.stream().allMatch(write -> isObject(write.before) && isObject(write.after)))) {
            return members((JsonObject) Objects.requireNonNull(present), writes, chosen, place);
        }
        if (obstacle != null && present instanceof JsonArray array
                && chosen.stream().allMatch(write -> isPlainList(write.before) && isPlainList(write.after))) {
            JsonArray merged = elements(array, writes, chosen, place);
            if (merged != null) {
                return merged;
            }
        }
        Work reason = isPartial ? whole.later() : obstacle;
        if (reason != null) {
            place.kept.add(reason);
        }
        Writes.Write<Write> reverted = isPartial ? null : whole.reverted();
        return reverted == null ? present : Objects.requireNonNull(reverted.former()).before;
    }

    private static Writes<Write> track(List<Write> writes, Function<Write, @Nullable Object> before,
            Function<Write, @Nullable Object> after) {
        Writes<Write> tracked = new Writes<>();
        for (Write write : writes) {
            if (!Objects.equals(before.apply(write), after.apply(write))) {
                tracked.add(write.work, write.isWhole() ? Writes.Role.CHOSEN : Writes.Role.LATER, before.apply(write),
                        after.apply(write), write);
            }
        }
        return tracked;
    }

    private static JsonObject members(JsonObject present, List<Write> writes, List<Write> chosen, RevertedPlace place) {
        Set<String> keys = new LinkedHashSet<>();
        addKeys(present, keys);
        chosen.forEach(write -> addKeys(write.before, keys));
        JsonObject.Builder merged = JsonObject.builder();
        for (String key : keys) {
            merged.putIfPresent(key, revert(present.get(key), writes.stream().map(write -> write.member(key))
                    .filter(write -> !Objects.equals(write.before, write.after)).toList(), place));
        }
        return merged.build();
    }

    private static void addKeys(@Nullable JsonValue value, Set<String> keys) {
        for (int i = 0; value instanceof JsonObject object && i < object.size(); i++) {
            keys.add(object.name(i));
        }
    }

    /* Returns null if the chosen changes have only reordered it. */
    private static @Nullable JsonArray elements(JsonArray present, List<Write> writes, List<Write> chosen,
            RevertedPlace place) {
        Set<JsonValue> changed = new LinkedHashSet<>();
        for (Write write : chosen) {
            Map<JsonValue, Integer> gained = new LinkedHashMap<>();
            list(write.before).forEach(value -> gained.merge(value, -1, Integer::sum));
            list(write.after).forEach(value -> gained.merge(value, 1, Integer::sum));
            gained.values().removeIf(count -> count == 0);
            changed.addAll(gained.keySet());
        }
        List<JsonValue> merged = new ArrayList<>(present.values());
        for (JsonValue value : changed) {
            Writes<Write> counted = track(writes, write -> Collections.frequency(list(write.before), value),
                    write -> Collections.frequency(list(write.after), value));
            Work obstacle = counted.obstacle();
            Writes.Write<Write> reverted = counted.reverted();
            if (obstacle != null) {
                place.kept.add(obstacle);
            }
            if (reverted != null) {
                adjust(merged, value, list(Objects.requireNonNull(reverted.former()).before));
            }
        }
        return changed.isEmpty() ? null : new JsonArray(merged);
    }

    /* Gives a list as many equal elements as an earlier one had. They return behind their nearest predecessor. */
    private static void adjust(List<JsonValue> list, JsonValue value, List<JsonValue> earlier) {
        int missing = Collections.frequency(earlier, value) - Collections.frequency(list, value);
        for (; missing < 0; missing++) {
            list.remove(list.lastIndexOf(value));
        }
        int gap = 0;
        for (int i = earlier.lastIndexOf(value) - 1; i >= 0 && gap == 0 && missing > 0; i--) {
            gap = list.lastIndexOf(earlier.get(i)) + 1;
        }
        for (; missing > 0; missing--) {
            list.add(gap, value);
        }
    }

    private static List<JsonValue> list(@Nullable JsonValue value) {
        return value instanceof JsonArray array ? array.values() : List.of();
    }

    private static boolean isObject(@Nullable JsonValue value) {
        return value instanceof JsonObject && Handle.read(value) == null;
    }

    /* An object in a list could be an edited state of another one, which would then return beside it. */
    private static boolean isPlainList(@Nullable JsonValue value) {
        return value == null || value instanceof JsonArray array && array.values().stream()
                .noneMatch(element -> element instanceof JsonObject || element instanceof JsonArray);
    }

    private static void write(SharedObject<?, ?> structure, List<String> path, @Nullable JsonValue value,
            RevertedPlace place) {
        String key = path.isEmpty() ? "" : path.get(path.size() - 1);
        switch (structure) {
            case SharedMap map -> put(value, set -> map.set(key, set), () -> map.delete(key));
            case SharedOrMap map -> put(value, set -> map.set(key, set), () -> map.remove(key));
            case SharedCell cell -> put(value, cell::set, cell::delete);
            case SharedCounter counter -> ValueRestore.counter(
                    value instanceof JsonNumber number ? (long) number.value() : 0, counter.value(),
                    counter::increment);
            case SharedDirectory root -> {
                Directory directory = root;
                for (String name : path.subList(0, path.size() - 1)) {
                    directory = directory == null ? null : directory.getSubDirectory(name);
                }
                Directory found = directory;
                if (found == null) {
                    place.omit("the key " + path + ", whose subdirectory has been deleted");
                } else {
                    put(value, set -> found.set(key, set), () -> found.delete(key));
                }
            }
            default -> throw new IllegalStateException("cannot write to " + structure.type());
        }
    }

    private static void put(@Nullable JsonValue value, Consumer<JsonValue> set, Runnable delete) {
        if (value == null) {
            delete.run();
        } else {
            set.accept(value);
        }
    }
}

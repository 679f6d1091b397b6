package dev.thalweg.restore.internal;

import dev.thalweg.container.Container;
import dev.thalweg.dds.Handle;
import dev.thalweg.dds.SharedObject;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonBoolean;
import dev.thalweg.json.JsonCasts;
import dev.thalweg.json.JsonNull;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.rules.Change;
import dev.thalweg.rules.internal.BatchChanges;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The changes that the request for a revert names. They are found by their places, so a client may list only some. */
public final class ChosenChanges {
    /** @param text the value of a change of a string, if the request has it */
    private record Named(Selection place, Change.Kind kind, String kindName, int position, @Nullable JsonValue text) {}

    private record Key(@Nullable SharedObject<?, ?> structure, List<String> path, Change.Kind kind, int position,
            @Nullable JsonValue text) {}

    private final TreeMap<Integer, Set<Named>> bySequenceNumber = new TreeMap<>();

    /**
     * Reads the argument {@code edits}.
     *
     * @param kinds returns the kind that has a name
     */
    public ChosenChanges(JsonArray edits, Function<String, Change.Kind> kinds) throws ProtocolException {
        for (JsonValue each : edits.values()) {
            JsonObject edit = JsonCasts.object(each, "edits");
            int sequenceNumber = edit.integer("sequenceNumber", 1, Integer.MAX_VALUE);
            for (JsonValue value : edit.array("changes").values()) {
                JsonObject change = JsonCasts.object(value, "changes");
                String kind = change.string("kind");
                if (kinds.apply(kind) == Change.Kind.OTHER && change.string("part").isEmpty()) {
                    // Whether an edit has such a change depends on the summary from which it is replayed.
                    continue;
                }
                int position = change.optionalInteger("position", 0, Integer.MAX_VALUE, -1);
                bySequenceNumber.computeIfAbsent(sequenceNumber, absent -> new LinkedHashSet<>())
                        .add(new Named(Selection.read(change), kinds.apply(kind), kind, position,
                                position < 0 ? null : change.get(change.has("after") ? "after" : "before")));
            }
        }
        if (bySequenceNumber.isEmpty()) {
            throw new ProtocolException("edits must have at least one change, but has none");
        }
    }

    /** Returns the sequence number of the first edit. */
    public int first() {
        return bySequenceNumber.firstKey();
    }

    /** Returns that of the last one. */
    public int last() {
        return bySequenceNumber.lastKey();
    }

    /** Returns the places of the changes of one edit. */
    List<Selection> places(int sequenceNumber) {
        return bySequenceNumber.getOrDefault(sequenceNumber, Set.of()).stream().map(Named::place).toList();
    }

    /**
     * Finds them in an edit that has just been applied.
     *
     * @return by the {@linkplain BatchChanges.Source#identity identity} of a change, the chosen paths in its value. The
     *         empty one stands for all of it
     * @throws RestoreRefused if the edit lacks one
     */
    IdentityHashMap<Object, List<List<String>>> find(int sequenceNumber, BatchChanges batch, Container state) {
        Set<Named> wanted = bySequenceNumber.get(sequenceNumber);
        if (wanted == null) {
            return new IdentityHashMap<>(0);
        }
        Map<Key, List<Change>> made = new HashMap<>();
        for (Change change : batch.changes()) {
            SharedObject<?, ?> structure = batch.source(change).object();
            made.computeIfAbsent(new Key(structure, change.path(), change.kind(), change.position(), null),
                    absent -> new ArrayList<>(1)).add(change);
            // Several changes of one edit can have the same position.
            if (change.position() >= 0) {
                made.computeIfAbsent(new Key(structure, change.path(), change.kind(), change.position(),
                        change.after() == null ? change.before() : change.after()), absent -> new ArrayList<>(1))
                        .add(change);
            }
        }
        IdentityHashMap<Object, List<List<String>>> found = new IdentityHashMap<>();
        for (Named each : wanted) {
            List<String> path = each.place.path();
            SharedObject<?, ?> structure = each.place.in(state);
            List<Change> changes = made.get(new Key(structure, path, each.kind, each.position, each.text));
            int depth = path.size();
            while (changes == null && each.kind == Change.Kind.SET && depth > 0) {
                changes = made.get(new Key(structure, path.subList(0, --depth), each.kind, each.position, each.text));
            }
            if (changes == null) {
                throw new RestoreRefused(400, "The edit " + sequenceNumber + " has no change of the kind '"
                        + each.kindName + "' at " + path + (each.position < 0 ? "" : " and " + each.position) + " in '"
                        + each.place.part() + "'");
            }
            for (Change change : changes) {
                found.computeIfAbsent(batch.source(change).identity(), absent -> new ArrayList<>(1))
                        .add(widen(change, path.subList(depth, path.size())));
            }
        }
        return found;
    }

    /* A form creates an object for the first value in it, and fills its other fields with blanks. It goes with that value. */
    private static List<String> widen(Change change, List<String> path) {
        List<String> wider = path;
        while (!wider.isEmpty()) {
            List<String> parent = wider.subList(0, wider.size() - 1);
            if (member(change.before(), parent) != null
                    || !(member(change.after(), parent) instanceof JsonObject object)) {
                break;
            }
            for (int i = 0; i < object.size(); i++) {
                if (!object.name(i).equals(wider.get(parent.size())) && !isBlank(object.value(i))) {
                    return wider;
                }
            }
            wider = parent;
        }
        return wider;
    }

    private static boolean isBlank(JsonValue value) {
        return value instanceof JsonNull || value instanceof JsonBoolean flag && !flag.value()
                || value.equals(JsonValue.of("")) || value.equals(JsonArray.EMPTY);
    }

    /** Returns the value at some keys of nested objects, or null. */
    static @Nullable JsonValue member(@Nullable JsonValue value, List<String> keys) {
        JsonValue found = value;
        for (String key : keys) {
            found = found instanceof JsonObject object && Handle.read(object) == null ? object.get(key) : null;
        }
        return found;
    }

    /** Returns those of some chosen paths that cover a member or lead into it, as paths in that member. */
    static List<List<String>> below(List<List<String>> chosen, String key) {
        return chosen.isEmpty() ? chosen : chosen.stream().filter(path -> path.isEmpty() || path.get(0).equals(key))
                .map(path -> path.isEmpty() ? path : path.subList(1, path.size())).toList();
    }
}

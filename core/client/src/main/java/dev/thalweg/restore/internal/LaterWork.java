package dev.thalweg.restore.internal;

import dev.thalweg.container.Container;
import dev.thalweg.container.Resolved;
import dev.thalweg.container.internal.format.EditMarks;
import dev.thalweg.container.internal.format.EncodedHandles;
import dev.thalweg.container.internal.replica.ReplicaObserver;
import dev.thalweg.container.internal.replica.ReplicaOperation;
import dev.thalweg.dds.Handle;
import dev.thalweg.dds.SharedObject;
import dev.thalweg.dds.internal.Marks;
import dev.thalweg.dds.internal.PositionalKernel;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonString;
import dev.thalweg.json.JsonValue;
import dev.thalweg.rules.Change;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The later work that goes with a row although it is stored elsewhere: the edits behind the row's handles, and comments.
 * It has the latest change of each user in each place.
 */
final class LaterWork implements ReplicaObserver {
    private final Container follower;
    /* By a data structure, or by the name and the value of a mark. */
    private final Map<Object, Map<JsonValue, Work>> byPlace = new HashMap<>();
    /* The marks of the present message, by the paths of the structures that it edits. */
    private final Map<String, List<List<String>>> subjects = new HashMap<>();

    LaterWork(Container follower) {
        this.follower = follower;
    }

    @Override
    public void before(ReplicaOperation operation) {
        JsonObject marks = EditMarks.in(operation.envelope());
        for (String name : List.of(Marks.ABOUT_NODE, Marks.ABOUT_TEXT)) {
            if (marks.get(name) instanceof JsonString subject) {
                subjects.computeIfAbsent(String.valueOf(operation.path()), absent -> new ArrayList<>())
                        .add(List.of(name, subject.value()));
            }
        }
    }

    /** Called before each message. */
    void next() {
        subjects.clear();
    }

    /** Receives a change of the present message that is not chosen. */
    void add(SharedObject<?, ?> structure, Work work) {
        if (work.kind() != Change.Kind.INTERVAL) {
            note(structure, work);
        }
        List<List<String>> about = subjects.isEmpty() ? null : subjects.remove(follower.path(structure));
        if (about != null) {
            about.forEach(subject -> note(subject, work));
        }
    }

    private void note(Object place, Work work) {
        byPlace.computeIfAbsent(place, absent -> new LinkedHashMap<>()).put(work.userId(), work);
    }

    /** Returns the comments on the node with an identifier. */
    List<Work> about(String identifier) {
        return at(List.of(Marks.ABOUT_NODE, identifier));
    }

    /** Returns the work in and about the data structures to which the handles in a value lead. */
    List<Work> behind(JsonValue value) {
        List<Work> found = new ArrayList<>(0);
        Set<SharedObject<?, ?>> seen = new HashSet<>(0);
        ArrayDeque<Handle> open = new ArrayDeque<>(EncodedHandles.in(value));
        while (!open.isEmpty()) {
            if (follower.resolve(open.remove()) instanceof Resolved.Structure(SharedObject<?, ?> object)
                    && !follower.initialObjects().containsValue(object) && seen.add(object)) {
                JsonValue text = object instanceof SharedString string
                        ? JsonObject.of("text", JsonValue.of(string.getText())) : null;
                at(object).forEach(work -> found.add(work.having(text)));
                found.addAll(at(List.of(Marks.ABOUT_TEXT, follower.path(object))));
                open.addAll(EncodedHandles.in(PositionalKernel.comparable(object)));
            }
        }
        return found;
    }

    private List<Work> at(Object place) {
        return List.copyOf(byPlace.getOrDefault(place, Map.of()).values());
    }
}

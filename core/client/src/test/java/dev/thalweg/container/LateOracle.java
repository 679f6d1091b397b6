package dev.thalweg.container;

import static dev.thalweg.container.LateDocument.isId;
import static dev.thalweg.container.LateDocument.string;

import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds the destroyed ids, values, words and drags of a {@link LateDocument}. It knows what users have seen and done, and no merge rule. */
public final class LateOracle {
    /**
     * @param plain  whether a value that it replaces unseen may be lost, because the last write wins
     * @param target the id or the place of what it removes
     */
    public record Edit(boolean plain, @Nullable String target) {}

    /**
     * @param place  the key, cell or field of a plain value
     * @param within the ids and places of all that contains it
     */
    private record Item(@Nullable String place, List<String> within) {}

    /** What one user has done since the last synchronization. */
    private static final class Work {
        final Map<String, Item> written = new HashMap<>();
        /* What the user has seen and then removed or replaced, and the places and ids of these targets. */
        final Set<String> removed = new HashSet<>();
        final Set<String> targets = new HashSet<>();
        /* The targets of repeated removals, in which all counts as seen. */
        final Set<String> repeated = new HashSet<>();
        /* The places of the user's plain writes, and of those that others have saved meanwhile. */
        final Set<String> plain = new HashSet<>();
        final Set<String> overtaken = new HashSet<>();
    }

    /** What is missing without a reason. An undo can still bring it back. */
    public final Set<String> destroyed = new TreeSet<>();
    private final List<Work> work = new ArrayList<>();
    /* For each user, the targets of the removals that were returned. */
    private final List<Set<String>> released = new ArrayList<>();
    /* For each user, what was saved at the last synchronization. */
    private final List<Map<String, Item>> seen = new ArrayList<>();
    private Map<String, Item> saved;

    public LateOracle(int users, JsonObject document) {
        saved = items(document);
        for (int i = 0; i < users; i++) {
            work.add(new Work());
            released.add(new HashSet<>());
            seen.add(saved);
        }
    }

    /** @param invented the new names, unlike those that an undo brings back */
    public void edited(int user, JsonObject earlier, JsonObject later, Edit edit, Set<String> invented) {
        Work own = work.get(user);
        Map<String, Item> before = items(earlier);
        Map<String, Item> after = items(later);
        Map<String, Item> gone = without(before, after);
        Map<String, Item> come = without(after, before);
        own.removed.removeAll(come.keySet());
        own.removed.addAll(gone.keySet());
        come.forEach((name, item) -> {
            if (invented.contains(name)) {
                own.written.put(name, item);
            }
        });
        for (Item item : Stream.concat(gone.values().stream(), come.values().stream()).toList()) {
            if (edit.plain && item.place != null && Collections.disjoint(item.within, gone.keySet())) {
                own.plain.add(item.place);
            }
        }
        if (edit.plain && edit.target != null) {
            own.plain.add(edit.target);
        }
        // An undo does not say what it removes.
        List<String> tops = gone.entrySet().stream()
                .filter(each -> isId(each.getKey()) && Collections.disjoint(each.getValue().within, gone.keySet()))
                .map(Map.Entry::getKey).toList();
        for (String target : edit.target != null ? List.of(edit.target) : tops) {
            own.targets.add(target);
            if (released.get(user).remove(target)) {
                own.repeated.add(target);
            }
        }
    }

    /** Notes that a user has taken back what she has written, although her document does not show that place now. */
    public void removed(int user, Set<String> names) {
        work.get(user).removed.addAll(names);
    }

    /** Notes the end of a connection, after which no removal counts as repeated. */
    public void disconnected(int user) {
        released.get(user).clear();
    }

    /** @param returned the documents with the work that the user has got back */
    public void synchronizedWith(int user, JsonObject document, List<JsonObject> returned, boolean removalReturned) {
        Work own = work.get(user);
        Map<String, Item> after = items(document);
        without(saved, after).forEach((name, item) -> {
            if (!own.removed.contains(name) && !own.plain.contains(item.place)
                    && Collections.disjoint(item.within, own.repeated)) {
                destroyed.add(name);
            }
        });
        saved.forEach((name, item) -> {
            Item earlier = seen.get(user).get(name);
            if (isId(name) && earlier != null && !parent(earlier).equals(parent(item))
                    && !parent(after.get(name)).equals(parent(item))
                    && Collections.disjoint(with(item.within, name), own.repeated)) {
                destroyed.add(name + " in " + parent(item));
            }
        });
        seen.set(user, after);
        Set<String> back = new HashSet<>();
        returned.forEach(each -> back.addAll(items(each).keySet()));
        without(own.written, after).forEach((name, item) -> {
            boolean overwritten = own.overtaken.contains(item.place) && own.plain.contains(item.place);
            if (!own.removed.contains(name) && !overwritten && !back.contains(name)) {
                destroyed.add(name);
            }
        });
        if (removalReturned) {
            released.get(user).addAll(own.targets);
        }
        work.forEach(other -> other.overtaken.addAll(own.plain));
        work.set(user, new Work());
        restored(document);
    }

    /** Notes a change whose author has seen all that was saved. */
    public void restored(JsonObject document) {
        saved = items(document);
        destroyed.removeAll(saved.keySet());
    }

    private static String parent(@Nullable Item item) {
        return item == null ? "" : item.within.getLast();
    }

    private static Map<String, Item> without(Map<String, Item> items, Map<String, Item> others) {
        Map<String, Item> rest = new HashMap<>(items);
        rest.keySet().removeAll(others.keySet());
        return rest;
    }

    private static Map<String, Item> items(JsonObject document) {
        Map<String, Item> items = new HashMap<>();
        addMembers(document, "", List.of(), items);
        return items;
    }

    private static void addMembers(JsonObject object, String owner, List<String> within, Map<String, Item> items) {
        for (int i = 0; i < object.size(); i++) {
            String key = object.name(i);
            String place = owner + "/" + key;
            JsonValue content = object.value(i);
            if (content instanceof JsonArray text) {
                text.values().forEach(word -> items.put(string(word), new Item(null, with(within, place))));
            } else if (content instanceof JsonObject inner) {
                String id = isId(key) ? key.replace("+", "") : inner.has("id") ? string(inner.get("id")) : place;
                if (!id.equals(place)) {
                    items.put(id, new Item(null, within));
                }
                addMembers(inner, id, with(with(within, place), id), items);
            } else if (!key.equals("id")) {
                // The key of a cell is the id of its column.
                items.put(string(content), new Item(place, with(within, key)));
            }
        }
    }

    /** Returns a list with one more element. */
    static List<String> with(List<String> list, String last) {
        List<String> longer = new ArrayList<>(list);
        longer.add(last);
        return longer;
    }
}

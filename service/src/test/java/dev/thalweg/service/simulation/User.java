package dev.thalweg.service.simulation;

import dev.thalweg.json.JsonObject;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** A user, with what the oracle knows about their intentions. The sets have the names of items. */
final class User {
    final String name;
    final Device device = new Device();
    final Set<Role> rolesSoFar = EnumSet.noneOf(Role.class);
    final Set<String> editedParts = new HashSet<>();
    /** What the user saw and then removed or overwrote. */
    final Set<String> removed = new HashSet<>();
    /** The words that the user's decisions on suggestions remove. */
    final Set<String> decided = new HashSet<>();
    /** The places, such as keys and cells, to which the user has written. */
    final Set<String> written = new HashSet<>();
    final Set<String> moved = new HashSet<>();
    /** What the user's edits and restores have changed. */
    final Set<String> changed = new HashSet<>();
    /** What had been changed when the user last pressed undo or redo, and the places to which these have written. */
    final Set<String> reverted = new HashSet<>();
    /** What the documents showed that were returned to the user. */
    final Set<String> returned = new HashSet<>();
    /** The words and values in the user's rejected operations. */
    final Set<String> rejected = new HashSet<>();
    /** The sequence numbers of the user's stored operations, each with that of the document's previous one. */
    final SortedMap<Integer, Integer> operations = new TreeMap<>();

    private Role role;

    User(String name, Role role) {
        this.name = name;
        become(role);
    }

    Role role() {
        return role;
    }

    void become(Role next) {
        role = next;
        rolesSoFar.add(next);
    }

    /** Returns whether the user is a draft that has removed an item and has undone that, which inserts a copy. */
    boolean hasReplaced(String item) {
        return name.startsWith(Drafts.NAME) && removed.contains(item) && reverted.contains(item);
    }

    JsonObject toJson() {
        return JsonObject.builder().put("id", name).put("name", name).build();
    }

    @Override
    public String toString() {
        return name;
    }
}

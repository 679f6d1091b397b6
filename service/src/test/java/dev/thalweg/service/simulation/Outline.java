package dev.thalweg.service.simulation;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The names of a document's items in plain lists. An edit is made here, too, and must have the same result. */
final class Outline {
    /* By View.Entry#list. */
    private final Map<String, List<String>> lists = new TreeMap<>();

    Outline(View view) {
        view.entries.forEach(entry -> list(entry.list()).add(entry.name()));
    }

    private List<String> list(String key) {
        return lists.computeIfAbsent(key, absent -> new ArrayList<>());
    }

    void insert(String list, int index, String name) {
        list(list).add(Math.min(index, list(list).size()), name);
    }

    int indexOf(String list, String name) {
        return list(list).indexOf(name);
    }

    /** @param name null to delete the value */
    void put(String place, String name) {
        lists.put(place, new ArrayList<>(name == null ? List.of() : List.of(name)));
    }

    /** @param gap counts the item itself if it stays in its list */
    void move(String name, String list, int gap) {
        insert(list, gap, "");
        lists.values().forEach(names -> names.remove(name));
        list(list).set(indexOf(list, ""), name);
    }

    /** Removes an item with all that it contains. */
    void remove(String name) {
        lists.values().forEach(names -> names.remove(name));
        lists.forEach((key, names) -> {
            if (key.contains(name)) {
                List.copyOf(names).forEach(this::remove);
            }
        });
    }

    void removeRange(String list, int start, int count) {
        List<String> names = list(list);
        names.subList(Math.clamp(start, 0, names.size()), Math.clamp(start + count, 0, names.size())).clear();
    }

    /** Returns how a view differs, or null if it does not. */
    String difference(View view) {
        lists.values().removeIf(List::isEmpty);
        Map<String, List<String>> actual = new Outline(view).lists;
        return lists.equals(actual) ? null : "; expected " + lists + ", was " + actual;
    }
}

package dev.thalweg.spring.internal.rows.model;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Compares and merges lists of single values, whose order has no meaning. */
public final class ValueSets {
    /** The elements that an edit adds to a stored list and removes from it. */
    public record Change(List<?> added, List<?> removed) {
        boolean isEmpty() {
            return added.isEmpty() && removed.isEmpty();
        }

        /** Returns the changed list, in which the other elements keep their order and their duplicates. */
        List<Object> applyTo(List<?> stored) {
            Set<Object> gone = counts(removed).keySet();
            return Stream.<Object>concat(stored.stream().filter(each -> !gone.contains(Row.comparable(each))),
                    added.stream()).toList();
        }
    }

    private ValueSets() {}

    /** Returns how often a list has each {@link Row#comparable} value. */
    public static Map<Object, Long> counts(List<?> elements) {
        return elements.stream().collect(Collectors.groupingBy(Row::comparable, Collectors.counting()));
    }

    /** Returns a stored list with the surplus copies that a document has of its elements. */
    static List<?> withCopies(List<?> stored, List<?> shown) {
        Map<Object, Long> wanted = counts(stored);
        if (counts(shown).entrySet().stream()
                .noneMatch(each -> each.getValue() > wanted.getOrDefault(each.getKey(), Long.MAX_VALUE))) {
            return stored;
        }
        List<Object> elements = new ArrayList<>(shown);
        elements.removeIf(each -> !wanted.containsKey(Row.comparable(each)));
        Map<Object, Long> unmatched = new HashMap<>(counts(elements));
        for (Object each : stored) {
            if (unmatched.merge(Row.comparable(each), -1L, Long::sum) < 0) {
                elements.add(each);
            }
        }
        return elements;
    }

    /** Returns those differences between two lists of a document that the stored list does not have yet. */
    static Change change(List<?> before, List<?> after, List<?> stored) {
        Map<Object, Long> earlier = counts(before);
        Map<Object, Long> later = counts(after);
        Set<Object> present = new HashSet<>(counts(stored).keySet());
        return new Change(after.stream().filter(each -> {
            Object value = Row.comparable(each);
            return later.getOrDefault(value, 0L) > earlier.getOrDefault(value, 0L) && present.add(value);
        }).toList(), stored.stream().filter(each -> {
            Object value = Row.comparable(each);
            return earlier.containsKey(value) && !later.containsKey(value);
        }).toList());
    }
}

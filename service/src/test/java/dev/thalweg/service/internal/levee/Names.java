package dev.thalweg.service.internal.levee;

import java.util.HashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What the ids and sequence numbers of recorded traffic are in a replay. Ids are replaced wherever they occur in a
 * text.
 */
final class Names {
    private static final Pattern ID = Pattern.compile("fluid_[0-9a-f]{32}_\\d+|[0-9a-f]{64}|[0-9a-f]{32}|<jwt\\d+>"
            + "|<session token of alice>");

    private final Map<String, String> ids = new HashMap<>();
    private final Map<Integer, Integer> numbers = new HashMap<>();

    void put(String recorded, String actual) {
        ids.put(recorded, actual);
    }

    /** Returns whether a text is an id that has not occurred yet. */
    boolean isNew(String recorded) {
        return ID.matcher(recorded).matches() && !ids.containsKey(recorded);
    }

    String translate(String text) {
        return ID.matcher(text).replaceAll(found -> Matcher.quoteReplacement(
                ids.getOrDefault(found.group(), found.group())));
    }

    void put(int recorded, int actual) {
        numbers.put(recorded, actual);
    }

    boolean knows(int recorded) {
        return numbers.containsKey(recorded);
    }

    /** Returns a sequence number; those that are not known, because their messages differ, are like the one before. */
    int translate(int recorded) {
        int known = recorded;
        while (known > 0 && !numbers.containsKey(known)) {
            known--;
        }
        return numbers.getOrDefault(known, known);
    }
}

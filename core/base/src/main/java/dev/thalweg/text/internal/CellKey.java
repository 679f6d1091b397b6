package dev.thalweg.text.internal;

import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonString;

/** The attribute with which content of rich text names its cell: the ids of a row and a column for each nested table. */
public final class CellKey {
    public static final String NAME = "$cell";

    private static final int MAX_IDS = 32;

    private CellKey() {}

    /** Returns the key in some attributes, or the empty string if it is absent or malformed. */
    public static String in(JsonObject attributes) {
        String key = attributes.get(NAME) instanceof JsonString string ? string.value() : "";
        int ids = 0;
        // A regular expression would add its whole engine to the programs for browsers.
        for (int start = 0; start <= key.length(); ids++) {
            int space = key.indexOf(' ', start);
            int end = space < 0 ? key.length() : space;
            if (end == start || ids == MAX_IDS) {
                return "";
            }
            start = end + 1;
        }
        return ids % 2 == 0 ? key : "";
    }
}

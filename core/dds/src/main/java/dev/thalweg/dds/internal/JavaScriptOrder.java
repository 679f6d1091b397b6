package dev.thalweg.dds.internal;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/**
 * Sorts names the way JavaScript orders the properties of an object: array indexes first, in ascending order, then the
 * other names in insertion order. Fluid writes maps in this order.
 */
public final class JavaScriptOrder {
    private JavaScriptOrder() {}

    /**
     * Returns the names in JavaScript's order.
     *
     * @param names distinct names in insertion order
     */
    public static List<String> of(Collection<String> names) {
        List<String> indexes = new ArrayList<>();
        List<String> others = new ArrayList<>(names.size());
        for (String name : names) {
            (isArrayIndex(name) ? indexes : others).add(name);
        }
        // There are no leading zeros, so the longer name is the larger number.
        indexes.sort((one, other) -> one.length() == other.length() ? one.compareTo(other)
                : one.length() - other.length());
        indexes.addAll(others);
        return indexes;
    }

    /** Returns whether a name is an array index: 0 to 2^32 - 2 without leading zeros. */
    private static boolean isArrayIndex(String name) {
        int length = name.length();
        if (length == 0 || length > 10 || length > 1 && name.charAt(0) == '0') {
            return false;
        }
        double index = 0;
        for (int i = 0; i < length; i++) {
            char c = name.charAt(i);
            if (c < '0' || c > '9') {
                return false;
            }
            index = index * 10 + (c - '0');
        }
        return index <= 4294967294.0;
    }
}

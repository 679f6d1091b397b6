package dev.thalweg.service.internal.settings;

import java.util.Collection;
import java.util.Comparator;
import java.util.Locale;

/** The names of settings. The setting {@code max-sockets} is the variable {@code THALWEG_MAX_SOCKETS}. */
final class Names {
    static final String PREFIX = "THALWEG_";

    private Names() {}

    static String variable(String name) {
        return PREFIX + name.toUpperCase(Locale.ROOT).replace('-', '_');
    }

    static String ofVariable(String variable) {
        return variable.substring(PREFIX.length()).toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Returns the known name that is most similar to another one, or an empty text if none is similar. */
    static String closest(String name, Collection<String> known) {
        return known.stream().min(Comparator.comparingInt(each -> distance(name, each)))
                .filter(each -> distance(name, each) <= Math.max(2, each.length() / 2)).orElse("");
    }

    /* Returns the number of characters to insert, delete or replace. */
    private static int distance(String from, String to) {
        int[] row = new int[to.length() + 1];
        for (int j = 0; j <= to.length(); j++) {
            row[j] = j;
        }
        for (int i = 1; i <= from.length(); i++) {
            int diagonal = row[0];
            row[0] = i;
            for (int j = 1; j <= to.length(); j++) {
                int replaced = diagonal + (from.charAt(i - 1) == to.charAt(j - 1) ? 0 : 1);
                diagonal = row[j];
                row[j] = Math.min(replaced, 1 + Math.min(row[j], row[j - 1]));
            }
        }
        return row[to.length()];
    }
}

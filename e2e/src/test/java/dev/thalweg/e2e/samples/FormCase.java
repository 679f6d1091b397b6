package dev.thalweg.e2e.samples;

import java.util.List;

/**
 * A field of {@code e2e/mvc} with a control, its stored value, and what the user enters. Unless a case says otherwise, the
 * shared form opens like the plain one, and both store the same value or refuse the entry.
 *
 * <p>Stored values and those of controls are texts. A list has commas between its elements.
 *
 * @param control its kind, and each choice after a bar
 * @param entry null if the user does not touch the control
 * @param shown what the shared form opens with, or null for the same as the plain one
 * @param result what the shared form stores, {@link #REFUSED}, or null for the same as the plain one
 */
record FormCase(String field, String control, String stored, String entry, String language, String shown,
        String result) {
    static final String NULL = "NULL";
    static final String REFUSED = "(refused)";

    static FormCase of(String field, String control, String stored, String entry) {
        return new FormCase(field, control, stored, entry, "en-US", null, null);
    }

    static FormCase untouched(String field, String control, String stored) {
        return of(field, control, stored, null);
    }

    FormCase inGerman() {
        return new FormCase(field, control, stored, entry, "de-DE", shown, result);
    }

    FormCase shows(String text) {
        return new FormCase(field, control, stored, entry, language, text, result);
    }

    FormCase stores(String value) {
        return new FormCase(field, control, stored, entry, language, shown, value);
    }

    FormCase isRefused() {
        return stores(REFUSED);
    }

    String kind() {
        return control.replaceFirst("required |written-", "").split("\\|")[0];
    }

    boolean isChoice() {
        return control.contains("|");
    }

    /** Returns the choices that the user leaves ticked or selected. */
    List<String> chosen() {
        return entry.isEmpty() ? List.of() : List.of(entry.split(","));
    }

    @Override
    public String toString() {
        return "%s in %s (%s), stored '%s', %s".formatted(field, control, language, stored,
                entry == null ? "untouched" : "entered '" + entry + "'");
    }
}

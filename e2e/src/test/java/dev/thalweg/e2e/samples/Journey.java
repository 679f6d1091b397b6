package dev.thalweg.e2e.samples;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/**
 * What a user does in a page of {@code e2e/mvc} before Save and Send. Values are written as in {@code country=FR; city=}.
 *
 * @param page the name of its template, and its variants as in {@code cities?with=required,change}
 * @param changes all that the plain form changes in the table, which proves that the steps have had their effect
 * @param doubtful the fields that a script sets without an event, so that a form without a Save button may ask about them
 * @param formatted the fields that are compared without their spaces, brackets and hyphens
 * @param differences the values that a shared form stores instead, as the reference says
 */
record Journey(String name, String page, Consumer<Visitor> steps, String changes, Set<String> doubtful,
        Set<String> formatted, Map<Mode, String> differences) {
    enum Mode {
        /** A plain form of Spring MVC. */
        PLAIN,
        /** With the tag and {@code data-thalweg-save}. */
        SAVE,
        /** With the tag alone. */
        TAG
    }

    static Journey of(String name, String page, Consumer<Visitor> steps, String changes) {
        return new Journey(name, page, steps, changes, Set.of(), Set.of(), Map.of());
    }

    Journey mayAsk(String... fields) {
        return new Journey(name, page, steps, changes, Set.of(fields), formatted, differences);
    }

    Journey formats(String... fields) {
        return new Journey(name, page, steps, changes, doubtful, Set.of(fields), differences);
    }

    Journey stores(Mode mode, String values) {
        Map<Mode, String> all = new HashMap<>(differences);
        all.put(mode, values);
        return new Journey(name, page, steps, changes, doubtful, formatted, all);
    }
}

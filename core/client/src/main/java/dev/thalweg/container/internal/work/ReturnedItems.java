package dev.thalweg.container.internal.work;

import dev.thalweg.container.ReturnedItem;
import dev.thalweg.container.UnsentEdit;
import dev.thalweg.container.internal.edits.Outbox;
import dev.thalweg.container.internal.edits.ReturnReasons;
import dev.thalweg.container.internal.edits.UnsentEdits;
import dev.thalweg.dds.EditPlace;
import dev.thalweg.json.JsonNumber;
import dev.thalweg.json.JsonString;
import dev.thalweg.json.JsonValue;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Divides the edits of one piece of returned work into items. */
/*
 * Offline, Ada removes the cards Login and Search, and renames Export key by key. Bob has written in both removed cards, and
 * a rule forbids the new name. That gives three items: one for each removal, and one for all keys.
 */
public final class ReturnedItems {
    private ReturnedItems() {}

    /** Returns the edits of each item. */
    public static List<List<UnsentEdit>> of(List<UnsentEdit> edits) {
        List<List<UnsentEdit>> items = new ArrayList<>();
        Map<Object, List<UnsentEdit>> byTarget = new HashMap<>();
        List<UnsentEdit> last = null;
        for (int from = 0, to = 1; from < edits.size(); from = to++) {
            while (to < edits.size() && edits.get(to).labels().get(UnsentEdits.STEP) instanceof JsonNumber step
                    && step.value() > 0) {
                to++;
            }
            List<UnsentEdit> transaction = Outbox.part(edits, from, to);
            UnsentEdit cause = cause(transaction);
            if (last != null && ReturnReasons.is(ReturnReasons.DEPENDENT, cause)) {
                joinLate(items, last, byTarget);
            } else {
                last = byTarget.computeIfAbsent(key(cause), absent -> new ArrayList<>());
                if (last.isEmpty()) {
                    items.add(last);
                }
            }
            last.addAll(transaction);
        }
        items.removeIf(item -> !isOpen(item));
        items.forEach(item -> item.removeIf(edit -> edit.labels().has(UnsentEdits.SETTLED)));
        return items;
    }

    /* Late batches are withdrawn together, so it is unknown which of them a later one has needed. */
    private static void joinLate(List<List<UnsentEdit>> items, List<UnsentEdit> into,
            Map<Object, List<UnsentEdit>> byTarget) {
        String code = cause(into).code();
        if (code == null || !code.startsWith("late-")) {
            return;
        }
        List<UnsentEdit> earlier = new ArrayList<>();
        for (List<UnsentEdit> item : items) {
            if (item != into && !item.isEmpty() && code.equals(cause(item).code())) {
                byTarget.put(key(cause(item)), into);
                earlier.addAll(item);
                item.clear();
            }
        }
        earlier.addAll(into);
        into.clear();
        into.addAll(earlier);
    }

    private static boolean isOpen(List<UnsentEdit> item) {
        for (UnsentEdit edit : item) {
            if (!edit.labels().has(UnsentEdits.SETTLED)) {
                return true;
            }
        }
        return false;
    }

    /** Returns the edit because of which some have returned. That may be one of several with the same reason. */
    public static UnsentEdit cause(List<UnsentEdit> edits) {
        UnsentEdit cause = null;
        for (UnsentEdit edit : edits) {
            if (!ReturnReasons.is(ReturnReasons.DEPENDENT, edit)
                    && (cause == null || cause.places().isEmpty() && !edit.places().isEmpty())) {
                cause = edit;
            }
        }
        return cause == null ? edits.get(0) : cause;
    }

    /** See {@link ReturnedItem#target}. */
    public static @Nullable EditPlace target(UnsentEdit cause) {
        for (EditPlace place : cause.places()) {
            if (place.toJson().has(UnsentEdits.USERS)) {
                return place;
            }
        }
        return cause.places().isEmpty() ? null : cause.places().get(0);
    }

    /* The fields of a node have one target, and so have all positions in a text or a matrix. */
    private static Object key(UnsentEdit cause) {
        EditPlace target = target(cause);
        List<JsonValue> address = target == null ? null : target.address();
        boolean inTree = target != null && target.toJson().has("identifiers");
        List<JsonValue> steps = address != null ? address : target != null && inTree ? target.path() : List.of();
        boolean field = inTree && !steps.isEmpty() && steps.getLast() instanceof JsonString;
        // An element without an identifier can have the index of the one that was removed before it.
        Object element = inTree && !field && address == null && target != null ? target.toJson() : "";
        return List.of(cause.path(), cause.reason(), field ? Outbox.part(steps, 0, steps.size() - 1) : steps, element);
    }
}

package dev.thalweg.container.internal.work;

import dev.thalweg.container.UnsentEdit;
import dev.thalweg.container.internal.edits.EditDescriptions;
import dev.thalweg.container.internal.edits.EditIds;
import dev.thalweg.container.internal.edits.PendingOp;
import dev.thalweg.container.internal.edits.StoredOperation;
import dev.thalweg.container.internal.edits.UnsentEdits;
import dev.thalweg.dds.EditPlace;
import dev.thalweg.json.JsonValue;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Takes the places out of returned work for which its author has since saved a value, a removal or a move. They are no longer
 * missing. The work keeps their edits.
 */
public final class LaterValues {
    private static final String CLEAR = "clear";

    /* The ids, subjects and addresses of all returned edits and of some earlier ones, so that most edits need no search. */
    private final Set<@Nullable Object> index = new HashSet<>();

    /** Called before an edit is acknowledged. Returns whether a state has changed. */
    public boolean settle(List<ReturnedState> states, PendingOp.Edit saved, EditIds ids) {
        if (states.isEmpty()) {
            index.clear();
            return false;
        }
        states.forEach(this::index);
        String id = saved.marks().id;
        boolean changed = false;
        // The service also accepts an edit that has lost its place.
        for (EditPlace later : index.contains(id) ? List.<EditPlace>of() : EditDescriptions.inPresentView(saved)) {
            if (!index.contains(later.subject()) && !index.contains(later.address())
                    && !index.contains(List.of(CLEAR, saved.path()))) {
                continue;
            }
            for (ReturnedState state : states) {
                List<UnsentEdit> edits = new ArrayList<>();
                state.edits.forEach(edit -> edits.add(edit.path().equals(saved.path()) && ids.isLater(id, edit.id())
                        ? without(edit, later) : edit));
                if (!edits.equals(state.edits)) {
                    state.edits = edits;
                    changed = true;
                }
            }
        }
        return changed;
    }

    private void index(ReturnedState state) {
        for (; state.indexed < state.edits.size(); state.indexed++) {
            UnsentEdit edit = state.edits.get(state.indexed);
            index.add(edit.id());
            if (clears(edit)) {
                index.add(List.of(CLEAR, edit.path()));
            }
            for (EditPlace place : edit.places()) {
                index.add(place.subject());
                index.add(place.address());
            }
        }
        index.remove(null);
    }

    private static UnsentEdit without(UnsentEdit edit, EditPlace later) {
        if (clears(edit) && later.action().equals("set")) {
            // Its repetition would delete that value.
            return UnsentEdits.with(edit, edit.places(), edit.labels().with(UnsentEdits.FINAL, JsonValue.of(true)));
        }
        List<EditPlace> rest = new ArrayList<>(edit.places());
        return !rest.removeIf(place -> replaces(later, place)) ? edit : UnsentEdits.with(edit, rest,
                rest.isEmpty() ? edit.labels().with(UnsentEdits.SETTLED, JsonValue.of(true)) : edit.labels());
    }

    private static boolean clears(UnsentEdit edit) {
        return StoredOperation.string(edit.operation(), "type").equals(CLEAR);
    }

    private static List<Object> destination(EditPlace move) {
        List<Object> steps = new ArrayList<>();
        List<String> identifiers = move.identifiers();
        for (int i = 0; i < identifiers.size() - 1; i++) {
            steps.add(identifiers.get(i).isEmpty() ? move.path().get(i) : identifiers.get(i));
        }
        return steps;
    }

    private static boolean replaces(EditPlace later, EditPlace place) {
        String action = later.action();
        boolean same = place.subject() != null && place.subject() == later.subject()
                || place.address() != null && Objects.equals(place.address(), later.address());
        // A sort also moves the node, but is no answer to a drag.
        same &= !action.equals("move") || destination(place).equals(destination(later));
        // A drag by a removal and an insertion is not repeated by the removal alone.
        return same && !action.equals("change") && (action.equals(place.action()) || action.equals("set")
                || action.equals("remove") && !place.action().equals("insert"));
    }
}

package dev.thalweg.service.simulation;

import static dev.thalweg.service.simulation.Invariant.UNDO_IS_WHOLE;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/**
 * What the undo and redo stacks of a page should have. An undo gives the view before its step and a redo the one after
 * it, except where others have edited since, and neither changes anything else.
 */
final class UndoSteps {
    /* The product keeps 100 steps, of which some may be unknown here. */
    private static final int KEPT = 80;

    private static final class Entry {
        final Change edit;
        /* The edit, and its undos and redos. */
        final List<Change> changes = new ArrayList<>();
        /* What rejections and uncertain steps have changed since. */
        final Set<String> disturbed = new HashSet<>();
        /* Whether the product may have dropped all or a part of it. */
        boolean uncertain;
        boolean isRestore;

        Entry(Change edit) {
            this.edit = edit;
            changes.add(edit);
        }

        View target(boolean redo) {
            return redo ? edit.after : edit.before;
        }
    }

    private final Oracle oracle;
    private final Tab tab;
    private final List<Entry> done = new ArrayList<>();
    private final List<Entry> undone = new ArrayList<>();
    /* These return if the edit that has cleared them is rejected. */
    private final List<Entry> cleared = new ArrayList<>();

    UndoSteps(Oracle oracle, Tab tab) {
        this.oracle = oracle;
        this.tab = tab;
    }

    private Stream<Entry> all() {
        return Stream.of(done, undone, cleared).flatMap(List::stream);
    }

    void clear() {
        List.of(done, undone, cleared).forEach(List::clear);
    }

    void edited(Change change) {
        Entry entry = new Entry(change);
        entry.uncertain = change.before.entries.equals(change.after.entries);
        // The user has also seen the pending edits from the store, which may yet yield to earlier operations.
        for (Change left : change.followsPending && tab.device != null ? tab.device.left : List.<Change>of()) {
            entry.disturbed.addAll(tab.intents.concurrent(left.seen));
        }
        done.add(entry);
        if (done.size() > KEPT) {
            done.get(done.size() - KEPT).uncertain = true;
        }
        undone.forEach(each -> each.uncertain = true);
        if (!entry.uncertain) {
            oracle.require(!tab.undo.canRedo(), UNDO_IS_WHOLE, () -> "an edit has not cleared the redo stack");
            cleared.addAll(undone);
            undone.clear();
        }
    }

    void withdrawn(List<Change> changes, Set<String> touched) {
        all().forEach(entry -> {
            entry.disturbed.addAll(touched);
            entry.uncertain |= entry.changes.stream().anyMatch(changes::contains);
        });
        undone.addAll(0, cleared);
        cleared.clear();
    }

    void doubtAll() {
        all().forEach(entry -> entry.uncertain = true);
        withdrawn(List.of(), Set.of());
    }

    /** Called for an operation of another client. A restore blocks steps, and is one for its own user. */
    void received(int number, Oracle.Author author) {
        if (author.restore() != null) {
            all().forEach(entry -> entry.uncertain = true);
            // In a counter, the later restore wins over the pending undo of an earlier one.
            tab.intents.pending.stream().filter(change -> change.revertsRestore).forEach(change -> change.touched
                    .stream().filter(name -> name.startsWith(Board.COUNTER)).forEach(change.hidden::add));
        }
        if (author.user() != tab.user) {
            return;
        }
        all().forEach(entry -> entry.uncertain |= entry.isRestore);
        // A restore that can no longer be redone is missing from the views of the later steps.
        undone.stream().filter(entry -> entry.isRestore)
                .forEach(restore -> undone.forEach(entry -> entry.disturbed.addAll(restore.edit.touched)));
        if (author.restore() != null) {
            Change restore = new Change(tab, tab.container, oracle.at(number - 1), number);
            restore.touched.addAll(oracle.touched(number - 1, number, (same, any) -> true));
            restore.complete(oracle.at(number));
            // Like any move, its undo brings back a card that another user has removed concurrently.
            restore.before.changesAndMoves(restore.after).stream()
                    .filter(name -> View.isCard(name) && restore.before.has(name) && restore.after.has(name))
                    .forEach(restore.moves::add);
            restore.decides = true;
            Entry entry = new Entry(restore);
            entry.isRestore = true;
            entry.uncertain = restore.before == restore.after || tab.container.dirty() || !tab.hasConnected
                    || oracle.lastOperationBefore(number) > author.restore().seen;
            done.add(entry);
        }
    }

    /** Checks that the stack has no step that the product must have. */
    void requireNone(boolean redo) {
        oracle.require((redo ? undone : done).stream().allMatch(entry -> entry.uncertain), UNDO_IS_WHOLE,
                () -> "a step is missing from the stack");
    }

    /** Checks an undo or redo, and adds to it what its step can do once it is merged with concurrent edits. */
    void reverted(Change change, View after, boolean redo) {
        List<Entry> from = redo ? undone : done;
        List<Entry> matches = new ArrayList<>();
        String difference = "; there is no step";
        for (Entry entry : from.reversed()) {
            difference = difference(entry, change, after, redo);
            if (difference == null) {
                matches.addFirst(entry);
            }
            if (!entry.uncertain) {
                break;
            }
        }
        if (matches.isEmpty()) {
            oracle.report(new Violation(UNDO_IS_WHOLE, (redo ? "a redo" : "an undo") + " is wrong" + difference));
            return;
        }
        // If several steps explain it, each may be on either stack now.
        from.subList(from.lastIndexOf(matches.getLast()) + (matches.size() > 1 ? 1 : 0), from.size()).clear();
        for (Entry entry : matches) {
            entry.uncertain |= matches.size() > 1;
            entry.changes.add(change);
            permit(change, entry, redo);
            if (entry.uncertain) {
                all().forEach(other -> other.disturbed.addAll(entry.edit.touched));
            }
        }
        // The product drops a step that it has skipped as a whole.
        matches.forEach(entry -> entry.uncertain |= change.before.entries.equals(after.entries));
        (redo ? done : undone).addAll(matches);
    }

    private String difference(Entry entry, Change change, View after, boolean redo) {
        View before = change.before;
        String beyond = before.difference(after, entry.edit.touched);
        if (beyond != null || entry.uncertain) {
            return beyond;
        }
        Set<String> open = tab.intents.concurrent(entry.edit.seen);
        open.addAll(entry.disturbed);
        open.addAll(oracle.order.swapped);
        String incomplete = entry.target(redo).difference(after, open);
        if (incomplete != null) {
            return incomplete;
        }
        for (String place : entry.edit.touched) {
            if (after.hasPlace(place) && !entry.isRestore && entry.disturbed.isEmpty() && open.contains(place)
                    && !change.followsPending) {
                String wanted = valueOf(entry, place, before, redo);
                if (wanted != null && !wanted.equals(after.valueAt(place))) {
                    return "; " + place + " must have " + wanted + ", not " + after.valueAt(place);
                }
            }
        }
        return null;
    }

    /* The write of another client stays, also one that the step has hidden. Returns null if that is open. */
    private String valueOf(Entry entry, String place, View before, boolean redo) {
        String shown = before.valueAt(place);
        Oracle.Item item = shown == null ? null : oracle.item(shown);
        if (item == null || item.arrivedAt == 0) {
            return null;
        }
        if (!Objects.equals(shown, entry.target(!redo).valueAt(place))) {
            // The undo may have brought back this very value, or another page the card in which the step has written it.
            return item.sender != tab && item.arrivedAt > entry.edit.seen
                    && (View.isKey(place) || !entry.edit.touched.contains(shown))
                    && !shown.equals(entry.changes.getLast().after.valueAt(place)) ? shown : null;
        }
        Oracle.Item hidden = oracle.item(oracle.at(item.arrivedAt - 1).valueAt(place));
        // A value that has returned has not replaced the one before it in its own step.
        boolean hides = item.sender == tab && item.lastPoint < 0 && hidden != null && hidden.sender != tab
                && hidden.arrivedAt > entry.edit.seen;
        return redo || !hides || entry.changes.size() > 1 || tab.intents.concurrent(item.arrivedAt).contains(place)
                ? null
                : hidden.name;
    }

    private static void permit(Change change, Entry entry, boolean redo) {
        Change edit = entry.edit;
        entry.target(!redo).without(entry.target(redo)).forEach(each -> change.removes.add(each.name()));
        entry.target(redo).without(entry.target(!redo)).forEach(each -> change.adds.add(each.name()));
        // If a transaction has inserted and removed an item, that removal can cancel out with its undo.
        edit.touched.stream().filter(name -> !entry.isRestore && !edit.before.has(name) && !edit.after.has(name))
                .forEach(change.removes::add);
        edit.touched.stream().filter(View::isPlaceOfValue).forEach(change.writes::add);
        change.touched.addAll(edit.touched);
        change.context.addAll(edit.context);
        change.moves.addAll(edit.moves);
        change.parts.addAll(edit.parts);
        change.decides |= edit.decides;
        change.decidedAfter = edit.decides ? Math.min(change.decidedAfter, edit.seen) : change.decidedAfter;
        change.revertsRestore |= entry.isRestore;
    }
}

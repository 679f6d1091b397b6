package dev.thalweg.eventgraph;

import dev.thalweg.eventgraph.internal.OperationHead;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Undo and redo for a list. Inserted elements are deleted, deleted elements restored, and moved or set elements get
 * their previous place or value.
 *
 * <p>Edits of other agents have priority: an element keeps the place or value that another agent gave it since, and
 * stays deleted if another agent deleted it, too. Concurrent edits win as well, because a restored slot keeps the time
 * of the original. Undoing a move never deletes an element.
 */
/*
 * With the current time, a restored slot would win over concurrent edits that the user has not seen. With the time of
 * the original, any edit by an agent that had seen the old value is later. The slot also refers to the original
 * element, so a restored element keeps the moves and changes that others have made meanwhile. If another agent has set
 * an element, undoing its insertion does not delete it.
 *
 * An event can refer only to events that its author had seen, so nobody can create old timestamps for elements that do
 * not exist.
 */
public final class ListUndoManager extends UndoManager<List<ListChange>> {
    private static final int MAX_SCANNED = 32;

    private final ListHistory history;
    private final ListDocument document;
    private final ListElements elements;
    /* Slots, identified by their events. A value counts as a copy of the place next to which it was inserted. */
    private final Copies copies = new Copies();

    /** Creates a manager for edits made from now on. */
    public ListUndoManager(ListHistory history) {
        this(history, DEFAULT_STEPS);
    }

    /**
     * Creates a manager for edits made from now on.
     *
     * @param maxSteps the number of steps that can be undone, at least 1
     */
    public ListUndoManager(ListHistory history, int maxSteps) {
        super(history.document().store(), maxSteps);
        this.history = history;
        document = history.document();
        elements = document.elements();
        document.recordReplaced();
    }

    @Override
    List<ListChange> none() {
        return List.of();
    }

    @Override
    void forgetBefore(int event) {
        document.forgetReplaced(event);
    }

    /** The slots of one element that a step inserted and deleted, sorted. */
    private static final class StepEffects {
        final IntList inserted = new IntList(1);
        final IntList deleted = new IntList(1);
    }

    /** The planned changes to one element. */
    private static final class Reversal {
        final int element;
        /* The slots whose place and value are restored, or -1. */
        int place = -1;
        int value = -1;
        boolean restores;
        /* The slot whose value the restored place repeats. */
        int valueSource = -1;
        final IntList away = new IntList(1);

        Reversal(int element) {
            this.element = element;
        }
    }

    @Override
    List<ListChange> revert(Step step) {
        UnitHistory units = history.units();
        OperationLog log = document.store().log();
        Map<Integer, StepEffects> effects = new LinkedHashMap<>();
        for (int number = step.from(); number < step.to(); number++) {
            if (isOffStack(number)) {
                continue;
            }
            int event = event(number);
            int slot = elements.slotOf(units.unitOf(event));
            StepEffects each = effects.computeIfAbsent(elements.element(slot), key -> new StepEffects());
            (log.kind(log.find(event)) == OperationHead.INSERT ? each.inserted : each.deleted).add(slot);
        }
        List<Reversal> plans = new ArrayList<>(effects.size());
        effects.forEach((element, what) -> {
            what.deleted.sort();
            plans.add(decide(element, what));
        });
        return execute(plans, event(step.from()));
    }

    private Reversal decide(int element, StepEffects done) {
        Reversal plan = new Reversal(element);
        decidePlace(plan, done);
        plan.restores = plan.place >= 0 && elements.placeSlot(element) < 0;
        boolean disappears = plan.place < 0 && elements.live(element, true).length == plan.away.size();
        if (!disappears) {
            decideValue(plan, done);
            return plan;
        }
        int[] values = elements.live(element, false);
        for (int value : values) {
            if (isForeign(document.eventOf(value, true)) && find(done.inserted.toArray(), value) < 0) {
                return new Reversal(element);
            }
        }
        plan.away.addAll(values);
        return plan;
    }

    private void decidePlace(Reversal plan, StepEffects done) {
        int[] live = elements.live(plan.element, true);
        boolean taken = false;
        for (int i = 0; i < done.inserted.size(); i++) {
            int slot = done.inserted.get(i);
            if (isValue(slot)) {
                continue;
            }
            int now = find(live, slot);
            if (now >= 0) {
                plan.away.add(now);
            }
            // If the step has moved the element again, that move is undone, and ends where the other agent has put it.
            taken = now < 0 && (taken || !done.deleted.has(slot) || deletedByOthers(slot));
        }
        if (taken) {
            return;
        }
        boolean moves = plan.away.size() > 0;
        int back = -1;
        for (int i = 0; i < done.deleted.size(); i++) {
            int slot = done.deleted.get(i);
            if (isValue(slot) || done.inserted.has(slot)) {
                continue;
            }
            if (!moves && deletedByOthers(slot)) {
                return;
            }
            back = back < 0 || elements.isLater(slot, back) ? slot : back;
        }
        // A place that loses against another agent's move keeps the element if that agent undoes it concurrently.
        plan.place = back >= 0 && (wouldWin(back, live, plan.away) ? isFree(plan) : moves) ? back : -1;
    }

    /*
     * Whether the element is deleted, or shown only where the step put it. Otherwise another agent has moved it, and it
     * stays there.
     */
    private boolean isFree(Reversal plan) {
        int shown = elements.placeSlot(plan.element);
        plan.away.sort();
        return shown < 0 || plan.away.has(shown);
    }

    /*
     * A restored element gets the value that it had. An existing element gets a previous value only if this user's
     * value is still there.
     */
    private void decideValue(Reversal plan, StepEffects done) {
        int[] live = elements.live(plan.element, false);
        int last = -1;
        int before = -1;
        for (int i = 0; i < done.inserted.size(); i++) {
            int slot = done.inserted.get(i);
            last = isValue(slot) ? slot : last;
        }
        for (int i = 0; last < 0 && i < done.deleted.size(); i++) {
            int slot = done.deleted.get(i);
            before = isValue(slot) && (before < 0 || elements.isLater(slot, before)) ? slot : before;
        }
        if (last >= 0) {
            before = document.replacedBy(last);
            while (before >= 0 && isValue(before) && done.inserted.has(before)) {
                before = document.replacedBy(before);
            }
            int now = find(live, last);
            if (before < 0 || now < 0 && !plan.restores) {
                return;
            }
            if (now >= 0) {
                plan.away.add(now);
            }
        } else if (!plan.restores) {
            return;
        }
        plan.value = before >= 0 && wouldWin(before, live, plan.away) ? before : -1;
    }

    private boolean isValue(int slot) {
        return document.slot(slot) instanceof ListSlot.Value;
    }

    /* Returns the live slot that is, or restores, a slot; or -1. */
    private int find(int[] live, int slot) {
        for (int each : live) {
            if (elements.origin(each) == elements.origin(slot)) {
                return each;
            }
        }
        return -1;
    }

    /* Whether a slot would win once the slots in `away` are deleted. */
    private boolean wouldWin(int slot, int[] live, IntList away) {
        away.sort();
        for (int each : live) {
            if (!away.has(each) && (isValue(each) != isValue(slot) || !elements.isLater(slot, each))) {
                return false;
            }
        }
        return true;
    }

    private boolean deletedByOthers(int slot) {
        return history.units().deletions(document.eventAt(slot)) > 1;
    }

    /* A value stays behind when its element moves, so the places before it may still belong after the copy. */
    private int positionOfCopy(int place, int step) {
        UnitHistory units = history.units();
        int position = copies.place(units, place, units.positionOf(place), step, MAX_SCANNED);
        int at = position;
        for (int left = MAX_SCANNED; left > 0 && at > 0 && isValue(elements.slotOf(units.unitAt(at - 1))); left--) {
            int earlier = copies.place(units, place, at - 1, step, MAX_SCANNED);
            position = earlier < at - 1 ? earlier : position;
            at = earlier;
        }
        return position;
    }

    private List<ListChange> execute(List<Reversal> plans, int step) {
        UnitHistory units = history.units();
        List<Reversal> back = new ArrayList<>();
        for (Reversal plan : plans) {
            if (plan.place >= 0) {
                plan.valueSource = !plan.restores ? elements.valueSlot(plan.element)
                        : plan.value >= 0 ? plan.value : plan.place;
                back.add(plan);
            }
        }
        for (Reversal plan : plans) {
            if (plan.value < 0) {
                // Deletions first: they do not affect the positions of restored slots.
                document.remove(plan.away.toArray());
            }
        }
        back.sort((a, b) -> a == b ? 0
                : units.isBefore(document.eventAt(a.place), document.eventAt(b.place)) ? -1 : 1);
        for (Reversal plan : back) {
            int place = document.eventAt(plan.place);
            int position = positionOfCopy(place, step);
            copies.add(place, document.graph().size(), 1);
            document.add(position,
                    new ListSlot.Place(document.eventOf(plan.element), document.slot(plan.valueSource).value(),
                            document.eventOf(plan.place, true)));
        }
        for (Reversal plan : plans) {
            if (plan.value >= 0) {
                if (!plan.restores) {
                    document.addReplaced(plan.element);
                }
                copies.add(document.eventAt(elements.placeSlot(plan.element)), document.graph().size(), 1);
                document.addValue(plan.element, document.slot(plan.value).value(),
                        document.eventOf(isValue(plan.value) ? plan.value : plan.element, true));
                document.remove(plan.away.toArray());
            }
        }
        List<ListChange> changes = new ArrayList<>();
        elements.settle(changes);
        return changes;
    }
}

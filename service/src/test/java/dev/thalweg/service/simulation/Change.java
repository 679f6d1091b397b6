package dev.thalweg.service.simulation;

import dev.thalweg.container.Container;
import dev.thalweg.container.internal.ContainerRuntime;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** What a user has done in one turn. Until the service has decided on it, it accounts for what that user stores. */
final class Change {
    final Tab tab;
    final Container container;
    final View before;
    /** The last sequence number that its page had when it last had nothing pending. */
    final int seen;
    /** Whether its page had pending edits. */
    final boolean followsPending;
    /** The items that it concerns, and the places of those that are values. */
    final Set<String> touched = new HashSet<>();
    /** The same, with the items that contain these. */
    final Set<String> context = new HashSet<>();
    /** The items that it may still remove. Each removal and arrival is accounted for once. */
    final Set<String> removes = new HashSet<>();
    final Set<String> adds = new HashSet<>();
    final Set<String> moves = new HashSet<>();
    /** The keys, fields and cells to which it writes. */
    final Set<String> writes = new HashSet<>();
    /** The words that it removes if they still have their suggestion. */
    final Set<String> resolves = new HashSet<>();
    /** What it reverts with a result that depends on whether it is resubmitted after a restore. */
    final Set<String> hidden = new HashSet<>();
    final Set<String> parts = new HashSet<>();
    View after;
    /** Whether it is an undo or a redo. */
    boolean reverts;
    boolean redoes;
    /** Whether it reverts a restore, and so also what that has changed inside the cards that it has brought back. */
    boolean revertsRestore;
    /** Whether it accepts or declines a suggestion, or takes that back. */
    boolean decides;
    /** The {@link #seen} of the decision that it makes, takes back or repeats. */
    int decidedAfter;
    /** Whether a user who may only suggest can make it. */
    boolean suggests;
    /** The word for which it suggests a colour, or null. */
    String coloured;
    /** Whether it writes what the schema of the tree allows, but not the application's type. */
    boolean invalid;
    boolean upgrades;

    /* It has the batches after the first number, up to the second. */
    private final int previousBatch;
    private int lastBatch;

    Change(Tab tab, Container container, View before, int seen) {
        this.tab = tab;
        this.container = container;
        this.before = before;
        this.seen = seen;
        decidedAfter = seen;
        followsPending = container.dirty();
        previousBatch = ContainerRuntime.of(container).batchOrder().latest();
    }

    /** Adds what the user has seen it do. */
    void complete(View result) {
        after = result;
        lastBatch = ContainerRuntime.of(container).batchOrder().latest();
        before.without(after).stream().map(View.Entry::name).filter(name -> !resolves.contains(name))
                .forEach(removes::add);
        after.without(before).forEach(entry -> adds.add(entry.name()));
        List.of(before.changes(after), moves, writes).forEach(touched::addAll);
        before.doubled.stream().filter(name -> !after.doubled.contains(name)).forEach(touched::add);
        context.addAll(touched);
        for (View view : List.of(before, after)) {
            for (View.Entry entry : view.entries) {
                if (touched.contains(entry.name())) {
                    parts.add(entry.part());
                    context.add(entry.place());
                    context.addAll(view.lineage(entry));
                }
            }
        }
    }

    boolean hasBatch(Container maker, int number) {
        return maker == container && previousBatch < number && number <= lastBatch;
    }
}

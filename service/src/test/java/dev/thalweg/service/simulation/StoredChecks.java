package dev.thalweg.service.simulation;

import static dev.thalweg.service.simulation.Invariant.NOTHING_DOUBLES;
import static dev.thalweg.service.simulation.Invariant.NOTHING_FORBIDDEN;
import static dev.thalweg.service.simulation.Invariant.NOTHING_VANISHES;

import dev.thalweg.service.simulation.Oracle.Author;
import dev.thalweg.service.simulation.Oracle.Item;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.Supplier;

/** The checks of the items that one operation adds and removes. */
final class StoredChecks {
    private final Oracle oracle;
    private final int number;
    private final Author author;
    private final List<Change> changes;
    private final View before;
    private final View after;

    StoredChecks(Oracle oracle, int number, Author author, List<Change> changes, View before, View after) {
        this.oracle = oracle;
        this.number = number;
        this.author = author;
        this.changes = changes;
        this.before = before;
        this.after = after;
    }

    private boolean any(BiPredicate<Change, String> condition, List<String> names) {
        return changes.stream().anyMatch(change -> names.stream().anyMatch(name -> condition.test(change, name)));
    }

    /* A concurrent change of the schema delays the part of an undo that removes the card again. A restore also
    * changes the text of a card that was removed concurrently, which no view shows. */
    private boolean isInRestoredCard(View.Entry entry) {
        return any((change, name) -> change.revertsRestore && View.isCard(name) && change.removes.contains(name),
                entry.owners())
                || entry.name().matches("[bw].*")
                        && any((change, name) -> change.revertsRestore && change.touched.contains(name),
                                List.of(entry.name()));
    }

    void checkRemoval(View.Entry entry) {
        Item item = oracle.item(entry.name());
        oracle.checkPermission(entry, author);
        if (item == null) {
            return;
        }
        item.lastPoint = number - 1;
        item.shownAt = oracle.clock.getAsLong();
        List<String> lineage = before.lineage(entry);
        Supplier<String> message = () -> "an edit of " + author.user() + " has removed " + entry;
        if (author.restore() != null) {
            View point = oracle.at(author.restore().point);
            oracle.require(lineage.stream().anyMatch(name -> !point.has(name)) && !entry.part().equals(Board.COMMENTS),
                    NOTHING_VANISHES, () -> "a restore has removed " + entry);
        } else if (any((change, name) -> change.removes.contains(name) && !after.has(name), lineage)
                || SuggestionOracle.isRemovable(entry)
                        && any((change, name) -> change.resolves.contains(name), lineage)) {
            item.lostBy = null;
        } else if (isInRestoredCard(entry)) {
            oracle.excuse(Excuse.RESTORED_CARD, true, NOTHING_VANISHES, message);
            item.lostBy = null;
        } else if (any((change, place) -> change.writes.contains(place), List.of(entry.place()))) {
            List<Change> writers = changes.stream().filter(each -> each.writes.contains(entry.place())).toList();
            boolean undone = writers.stream().allMatch(each -> each.reverts) && item.sender != author.tab()
                    && item.arrivedAt > writers.getLast().seen;
            oracle.require(!undone || !View.isKey(entry.place()) && !after.hasPlace(entry.place()), NOTHING_VANISHES,
                    () -> "an undo or a redo has overwritten " + entry);
        } else if (any((change, name) -> change.moves.contains(name) && !after.has(name), lineage)) {
            item.lostBy = any((change, name) -> change.moves.contains(name), List.of(item.name)) ? author.user()
                    : null;
        } else {
            oracle.excuse(Excuse.REMOVED_PLACE, any((change, name) -> change.reverts && change.touched.contains(name)
                    && View.isCard(name) && !after.has(name), lineage), NOTHING_VANISHES, message);
        }
    }

    void checkArrival(View.Entry entry) {
        Item item = oracle.item(entry.name());
        oracle.checkPermission(entry, author);
        oracle.require(!Oracle.isForbidden(entry.name()), NOTHING_FORBIDDEN, () -> "the service has accepted " + entry);
        if (item == null) {
            return;
        }
        // An undo writes what its step has replaced in the order of the service, or what it has overwritten itself.
        if (item.arrived && author.restore() == null
                && !any((change, name) -> change.adds.contains(name) || change.moves.contains(name),
                        after.lineage(entry))
                && !any((change, place) -> change.reverts && change.writes.contains(place),
                        List.of(entry.place()))) {
            oracle.excuse(Excuse.RESTORED_CARD, isInRestoredCard(entry), NOTHING_DOUBLES,
                    () -> "an edit of " + author.user() + " has brought back " + entry);
        }
        if (author.restore() == null && item.lastPoint >= 0 && entry.part().equals(Board.MATRIX)) {
            checkCells(item);
        }
        item.insertedAfter = author.restore() == null ? item.insertedAfter : author.restore().seen;
        if (author.restore() != null && entry.isCard()) {
            // It has reverted what was stored in the removed card, and was about to return with a move or undo.
            oracle.touched(author.restore().point, author.restore().seen, (each, other) -> true).stream()
                    .map(oracle::item)
                    .filter(inner -> inner != null && item.name.equals(inner.movedWith))
                    .forEach(inner -> inner.missing = Excuse.REVERTED);
        }
        if (author.restore() != null) {
            oracle.order.returned.add(item.name);
        }
        item.arrived = true;
        item.arrivedAt = number;
        item.sender = author.tab();
        item.lostBy = null;
    }

    void checkDouble(String name) {
        Item item = oracle.item(name);
        oracle.excuse(Excuse.DOUBLE, item != null && item.replacedAt > 0 && !View.isCard(name), NOTHING_DOUBLES,
                () -> "the document has twice " + name);
    }

    private void checkCells(Item line) {
        View last = oracle.at(line.lastPoint);
        for (View.Entry cell : last.entries) {
            if (cell.isValue() && cell.place().contains(line.name) && !after.has(cell.name())
                    && cell.owners().stream().allMatch(after::has) && after.valueAt(cell.place()) == null
                    && oracle.item(cell.name()).lastPoint == line.lastPoint
                    && oracle.item(cell.name()).overwrittenAt <= line.lastPoint + 1
                    && !any((change, name) -> change.removes.contains(name) && change.writes.contains(cell.place()),
                            List.of(cell.name()))) {
                oracle.report(new Violation(NOTHING_VANISHES, "a line is back without a cell; " + cell));
            }
        }
    }

    void useUp(List<View.Entry> gone, List<View.Entry> come) {
        // What other pages have left in the store may be sent later, so the page's own changes come first.
        List<Change> ordered = changes.stream().sorted(Comparator.comparing(each -> each.tab != author.tab()))
                .toList();
        // A move to a deleted place may be what has removed an item, and then its removal is still to come.
        // The same holds for the removal of its card.
        Map<String, Change> removals = new HashMap<>();
        gone.forEach(entry -> cause(ordered, before.lineage(entry), after, change -> change.removes)
                .filter(removal -> !any((change, name) -> change.moves.contains(name)
                        || change.tab == author.tab() && removal.tab != change.tab
                                && change.resolves.contains(name),
                        before.lineage(entry)))
                .ifPresent(change -> removals.put(entry.name(), change)));
        removals.forEach((name, change) -> change.removes.remove(name));
        // An item that returns with its column leaves a later undo of its own removal to come.
        Map<String, Change> causes = new HashMap<>();
        // So does one that the move of another page has brought back.
        come.forEach(entry -> cause(ordered, after.lineage(entry), before, change -> change.adds)
                .filter(cause -> !any((change, name) -> change.tab != cause.tab && change.moves.contains(name)
                        && change.tab == author.tab(), after.lineage(entry)))
                .ifPresent(change -> causes.put(entry.name(), change)));
        causes.forEach((name, change) -> change.adds.remove(name));
    }

    /* Returns the first change that accounts for the outermost of some items that a view lacks. */
    private static Optional<Change> cause(List<Change> changes, List<String> lineage, View view,
            Function<Change, Set<String>> names) {
        return lineage.reversed().stream().filter(name -> !view.has(name))
                .flatMap(name -> changes.stream().filter(change -> names.apply(change).contains(name))).findFirst();
    }
}

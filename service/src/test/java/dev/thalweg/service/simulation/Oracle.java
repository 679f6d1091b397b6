package dev.thalweg.service.simulation;

import static dev.thalweg.service.simulation.Invariant.ALL_AGREE;
import static dev.thalweg.service.simulation.Invariant.AS_INTENDED;
import static dev.thalweg.service.simulation.Invariant.NOTHING_FORBIDDEN;
import static dev.thalweg.service.simulation.Invariant.NOTHING_STRAYS;
import static dev.thalweg.service.simulation.Invariant.NOTHING_VANISHES;
import static dev.thalweg.service.simulation.Invariant.UNDO_IS_WHOLE;

import dev.thalweg.dds.Handle;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Compares what users have done with what the document shows. It has no merge rules and decodes no operations: it knows
 * the unique items that users have inserted, their pending {@link Change}s, and the {@link View} after each stored message.
 */
final class Oracle {
    private static final Pattern NAME = Pattern.compile("(?<![\\w-])[wvx]\\d{3}(?![\\w-])");

    /**
     * The sender of a connection. Either the tab or the restore is null.
     *
     * @param since the last sequence number when it connected
     */
    record Author(User user, Role role, Tab tab, Restore restore, int since) {}

    /** @param touched what it has changed, and what it may have changed in removed content */
    record Operation(Author author, Set<String> touched) {}

    /** A request to restore a point. */
    static final class Restore {
        final int point;
        /** The last sequence number that its client had when it edited first. */
        int seen = Integer.MAX_VALUE;

        Restore(int point) {
            this.point = point;
        }
    }

    /** A word, block, card, column, row, value, increment, attachment or comment. */
    static final class Item {
        final String name;
        final User owner;
        final Set<String> places = new HashSet<>();
        /** Whether its program has ended before the item was stored anywhere, or its upload has not succeeded. */
        boolean abandoned;
        /** Whether its owner has rolled it back. */
        boolean dropped;
        /** Why it may never arrive, or null. */
        Excuse missing;
        /** The pages of its owner that have removed it. */
        final Set<Tab> droppedIn = new HashSet<>();
        /** Whether the service's document has ever had it. */
        boolean arrived;
        /** The operation with which it last entered that document, and its page. */
        int arrivedAt;
        Tab sender;
        /** The last point that had it before a removal, or -1. */
        int lastPoint = -1;
        /** When it was created or removed, in milliseconds. */
        long shownAt;
        /** The last sequence number that the page or restore had which last inserted it. */
        int insertedAfter;
        /** The last restore, or undo of it, that may have replaced it because the log was deleted, or 0. */
        int replacedAt;
        /** The last operation with which an undo or restore may have cleared its cell, also in a removed row or column. */
        int overwrittenAt;
        boolean collectable;
        /** Whether it is a block that can lack its words: a user has inserted another one among them, or it was rejected. */
        boolean divided;
        /** The card with which its owner has moved it or brought it back, or null. */
        String movedWith;
        /** The text of a card. */
        Handle text;
        /** The user who has moved it into a deleted place, or null. */
        User lostBy;
        /** The same if that user has deleted it since. */
        User givenUpBy;

        Item(String name, User owner) {
            this.name = name;
            this.owner = owner;
        }
    }

    final SuggestionOracle suggestions = new SuggestionOracle(this);
    final Kept kept = new Kept(this);
    final Order order = new Order(excuse -> excuse(excuse, true, NOTHING_STRAYS, () -> "two items have changed sides"));
    final Set<Excuse> excuses = EnumSet.noneOf(Excuse.class);
    /** The reasons with which users have got work back. */
    final Set<String> reasons = new HashSet<>();
    final TreeMap<Integer, Operation> operations = new TreeMap<>();
    /** The parts that can be edited although the document is locked, or null if it is not locked for certain. */
    List<String> lockExcept;
    /** Whether the rule rejects all but comments. */
    boolean closed;

    final LongSupplier clock;
    private final Map<String, Item> items = new LinkedHashMap<>();
    private final Map<String, Author> authors = new HashMap<>();
    private final TreeMap<Integer, View> points = new TreeMap<>();
    /* The removed rows and columns whose insertion was undone. That clears their names, also if the removal is undone. */
    private final Set<String> clearedLines = new HashSet<>();
    /* A view that differs only in these is no point. */
    private int unnamedLines;
    private int increments;
    private Violation violation;

    Oracle(LongSupplier clock) {
        this.clock = clock;
    }

    /** Keeps the first violation. It is not thrown here, where the product might catch it. */
    void report(Violation found) {
        violation = violation == null ? found : violation;
    }

    void require(boolean condition, Invariant invariant, Supplier<String> message) {
        if (!condition) {
            report(new Violation(invariant, message.get()));
        }
    }

    /** Reports a violation, or only counts it if an excuse applies. */
    void excuse(Excuse excuse, boolean applies, Invariant invariant, Supplier<String> message) {
        excuses.add(excuse);
        require(applies && !excuse.isRefused(), invariant, message);
    }

    /** Checks that two views are equal apart from some items. */
    void requireSame(View expected, View actual, Set<String> except, Invariant invariant, String what) {
        String difference = expected.difference(actual, except);
        require(difference == null, invariant, () -> what + " differs" + difference);
    }

    Violation violation() {
        return violation;
    }

    void throwIfViolated() {
        if (violation != null) {
            throw violation;
        }
    }

    /** @param kind the first letter of the name; x is forbidden by the rule */
    Item create(char kind, User owner, String place) {
        Item item = new Item(View.name(kind, kind == View.INCREMENT ? increments++ : items.size()), owner);
        item.places.add(place);
        item.shownAt = clock.getAsLong();
        items.put(item.name, item);
        return item;
    }

    int increments() {
        return increments;
    }

    /** Returns null for what nobody has inserted. */
    Item item(String name) {
        return items.get(name);
    }

    Collection<Item> items() {
        return items.values();
    }

    static boolean isForbidden(String name) {
        return name.startsWith("x");
    }

    void connected(String clientId, Author author) {
        authors.put(clientId, author);
    }

    View at(int sequenceNumber) {
        return points.floorEntry(Math.max(0, sequenceNumber)).getValue();
    }

    View latest() {
        return points.lastEntry().getValue();
    }

    /** Returns the sequence numbers at which the view has changed. */
    List<Integer> points() {
        return new ArrayList<>(points.keySet());
    }

    int lastOperationBefore(int sequenceNumber) {
        return Objects.requireNonNullElse(operations.lowerKey(sequenceNumber), 0);
    }

    /** Returns what some of the operations after one sequence number and up to another have touched. */
    Set<String> touched(int after, int last, BiPredicate<Integer, Author> some) {
        Set<String> all = new HashSet<>();
        operations.subMap(Math.min(after, last), false, last, true).forEach((number, operation) -> {
            if (some.test(number, operation.author)) {
                all.addAll(operation.touched);
            }
        });
        return all;
    }

    void created(View first) {
        points.put(0, first);
        first.names().forEach(name -> items.get(name).arrived = true);
        first.texts.forEach((card, text) -> items.get(card).text = text);
        order.see(first, first.names(), null);
    }

    /** Notes what a user has done. */
    void made(Change change) {
        for (String name : change.touched) {
            Item item = items.get(name);
            if (item != null) {
                boolean added = change.adds.contains(name);
                item.insertedAfter = added ? change.container.sequenceNumber() : item.insertedAfter;
                if (item.lostBy == change.tab.user && change.removes.contains(name) && !change.reverts) {
                    // The user has deleted the card before hearing where their move has taken it.
                    item.lostBy = null;
                    item.givenUpBy = change.tab.user;
                } else if (item.givenUpBy == change.tab.user && added) {
                    // They want it after all, so it must arrive or be returned.
                    item.lostBy = item.givenUpBy;
                    item.givenUpBy = null;
                }
                if (item.owner == change.tab.user && !change.after.has(name)) {
                    item.droppedIn.add(change.tab);
                } else if (added && (change.followsPending || item.arrived || !change.reverts)) {
                    // Otherwise the service has had it in a removed card, which another user can remove again.
                    item.droppedIn.remove(change.tab);
                }
            }
        }
        // A user also removes the cells of a line that are hidden, because the crossing line is removed.
        items.values().stream()
                .filter(item -> item.owner == change.tab.user && change.parts.contains(Board.MATRIX) && !item.arrived
                        && item.places.stream()
                                .anyMatch(place -> place.startsWith("r")
                                        && !Collections.disjoint(List.of(place.split("/")), change.removes)))
                .forEach(item -> item.droppedIn.add(change.tab));
        // A page can show a card twice, and its user can write to the same field of both.
        for (View.Entry entry : change.reverts ? List.<View.Entry>of() : change.before.entries) {
            if (change.writes.contains(entry.place()) && change.after.has(entry.name())
                    && !Collections.disjoint(entry.owners(), change.before.doubled)) {
                items.get(entry.name()).missing = Excuse.LATER_WRITE;
            }
        }
        for (String name : change.adds) {
            require(!change.reverts || !isForbidden(name) || !change.after.has(name)
                    || !change.tab.intents.rejected.contains(name) || change.tab.isOutdated() || change.tab.isDraft,
                    UNDO_IS_WHOLE,
                    () -> "an undo has written the rejected " + name);
        }
        for (View.Entry entry : change.after.entries) {
            Item item = items.get(entry.name());
            if (item != null && item.owner == change.tab.user && (change.moves.contains(entry.parent())
                    || change.reverts && change.adds.contains(entry.parent()))) {
                item.movedWith = entry.parent();
            }
        }
        if (change.reverts) {
            order.returned.addAll(change.adds);
            return;
        }
        order.see(change.after, change.adds, null);
        View.Entry left = null;
        for (View.Entry entry : change.after.entries) {
            if (entry.name().startsWith("b") && change.adds.contains(entry.name())
                    && left.place().equals(View.BETWEEN)) {
                items.get(left.name()).places.forEach(block -> items.get(block).divided = true);
            }
            left = entry;
        }
    }

    /** Forgets the neighbours of the items of a user that an operation contains. */
    void detach(User owner, String operation) {
        for (Item item : items.values()) {
            if (item.owner == owner && operation.contains('"' + item.name)) {
                order.forget(item.name);
                item.divided = true;
            }
        }
    }

    // ---- stored operations

    /** Checks what a stored operation has changed, and returns a description, or null if it has changed nothing. */
    String sequenced(int number, String clientId, View after) {
        View before = latest();
        Author author = authors.get(clientId);
        Restore restore = author.restore();
        List<Change> changes = restore == null ? author.tab().intents.sendable() : List.of();
        Set<String> intended = new HashSet<>();
        for (Change change : changes) {
            intended.addAll(change.touched);
            change.removes.stream().filter(name -> change.reverts && name.matches("[rm]\\d+") && !before.has(name))
                    .forEach(clearedLines::add);
            change.removes.stream().map(items::get).filter(item -> item != null && change.reverts)
                    .filter(item -> change.writes.containsAll(item.places))
                    .forEach(item -> item.overwrittenAt = number);
        }
        if (changes.stream().anyMatch(change -> change.revertsRestore)) {
            items.values().stream().filter(item -> item.replacedAt > 0).forEach(item -> item.replacedAt = number);
        }
        if (restore != null) {
            if (kept.mayLack(restore.point) && kept.named.contains(restore.point)) {
                at(restore.point).names().stream().map(items::get).filter(Objects::nonNull)
                        .forEach(item -> item.replacedAt = number);
            }
            at(restore.seen).without(at(restore.point)).stream().filter(View.Entry::isValue)
                    .map(entry -> items.get(entry.name())).filter(Objects::nonNull)
                    .forEach(item -> item.overwrittenAt = number);
            intended.addAll(at(restore.point).changesAndMoves(at(restore.seen)));
            intended.addAll(touched(restore.seen, number, (each, other) -> true));
            // It also changes the text of each card that it brings back.
            after.without(before).stream().filter(View.Entry::isCard).map(card -> items.get(card.name()))
                    .filter(card -> card != null && card.lastPoint >= 0)
                    .flatMap(card -> at(card.lastPoint).without(after).stream()
                            .filter(entry -> card.name.equals(entry.parent())))
                    .forEach(entry -> intended.add(entry.name()));
        }
        Set<String> touched = before.changesAndMoves(after);
        touched.addAll(intended);
        operations.put(number, new Operation(author, touched));
        require(after.jumped.isEmpty(), NOTHING_STRAYS, () -> "a thread has jumped " + after.jumped);
        if (after.unnamedLines > unnamedLines) {
            excuse(Excuse.EMPTY_LINE,
                    after.unnamedLines - unnamedLines <= touched.stream().filter(clearedLines::contains).count(),
                    NOTHING_VANISHES, () -> "a line has lost its first cell");
        }
        unnamedLines = after.unnamedLines;
        after.texts.forEach((card, text) -> items.get(card).text = text);
        if (before.entries.equals(after.entries)) {
            return null;
        }
        points.put(number, after);
        require(author.role() != Role.MANAGER || changes.isEmpty()
                || lastOperationBefore(number) <= changes.getLast().seen, NOTHING_VANISHES,
                () -> "a migration has followed an edit that it had not seen");
        List<View.Entry> gone = before.without(after);
        List<View.Entry> come = after.without(before);
        StoredChecks stored = new StoredChecks(this, number, author, changes, before, after);
        gone.forEach(stored::checkRemoval);
        come.forEach(stored::checkArrival);
        stored.useUp(gone, come);
        for (String name : after.doubled) {
            if (!before.doubled.contains(name)) {
                stored.checkDouble(name);
            }
        }
        requireSame(before, after, intended, AS_INTENDED, "what an edit of " + author.user() + " has not touched");
        after.entries.forEach(this::checkPlace);
        order.see(after, touched, (one, other) -> excuse(one.matches("[rm].*") ? Excuse.DOUBLE : Excuse.REPLACED,
                missedCopy(one, other) || missedCopy(other, one), NOTHING_STRAYS,
                () -> one + " was after " + other + ", and is before it now"));
        suggestions.sequenced(before, after, author);
        return author.user() + (restore == null ? "" : " (restore)") + " adds " + come + ", removes " + gone;
    }

    /* Returns whether one item was inserted by a user who had not yet received a copy without a name of another. */
    private boolean missedCopy(String inserted, String copy) {
        Item item = items.get(inserted);
        Item other = items.get(copy);
        return item != null && other != null
                && item.insertedAfter < other.replacedAt;
    }

    void checkPermission(View.Entry entry, Author author) {
        boolean migrates = author.role() == Role.MANAGER;
        // SuggestionOracle checks what a reviewer does to the cards.
        boolean suggests = author.role() == Role.REVIEWER && entry.part().equals(Board.TREE);
        require(suggests || author.role().mayEdit(entry.part()), NOTHING_FORBIDDEN,
                () -> "a " + author.role() + " has changed " + entry);
        require(migrates || lockExcept == null || lockExcept.contains(entry.part()), NOTHING_FORBIDDEN,
                () -> "the document is locked, but " + author.user() + " has changed " + entry);
        require(migrates || !closed || entry.part().equals(Board.COMMENTS), NOTHING_FORBIDDEN,
                () -> "the board is closed, but " + author.user() + " has changed " + entry);
    }

    private void checkPlace(View.Entry entry) {
        Item item = items.get(entry.name());
        require(!Board.isInvalid(entry.style()), NOTHING_FORBIDDEN, () -> "the service has accepted " + entry);
        if (item != null && !item.places.contains(entry.place())) {
            // A word stays in its card if its block is removed concurrently.
            Item block = items.get(item.places.iterator().next());
            Supplier<String> message = () -> entry + " belongs in " + item.places;
            // Its block may have been inserted among the words of another one.
            boolean around = entry.place().equals(View.BETWEEN) || entry.place().startsWith("b") && block != null
                    && !latest().has(block.name) && items.get(entry.place()) instanceof Item outer && outer.divided;
            if (!around || !block.places.contains(entry.parent())) {
                report(new Violation(NOTHING_STRAYS, message.get()));
            } else if (latest().has(block.name) && order.swapped.add(entry.name()) && !block.divided) {
                excuse(Excuse.REPLACED, missedCopy(entry.name(), block.name), NOTHING_STRAYS, message);
            } else if (!entry.place().equals(View.BETWEEN)) {
                excuse(Excuse.OUTER_BLOCK, true, NOTHING_STRAYS, message);
            }
        }
    }

    // ---- results

    /** Checks what a client without pending edits shows. */
    void read(String reader, int sequenceNumber, View view) {
        View expected = at(sequenceNumber);
        require(expected.entries.equals(view.entries), ALL_AGREE,
                () -> reader + " differs; expected " + expected.entries + ", was " + view.entries);
        require(view.jumped.isEmpty(), NOTHING_STRAYS, () -> "a thread has jumped for " + reader + " " + view.jumped);
    }

    /** Checks that a restore has given the content of its point, except where others have edited meanwhile. */
    void restored(Restore restore, int result) {
        View after = at(result);
        Set<String> open = touched(restore.seen, result, (number, author) -> author.restore() != restore);
        items.values().stream().filter(item -> item.name.startsWith("n")).forEach(item -> open.add(item.name));
        after.omitted.stream().filter(kept::mayBeCollected).forEach(open::add);
        requireSame(at(restore.point), after, open, AS_INTENDED, "the result of a restore");
    }

    /** Checks that stored data has no word or value that is neither shown nor quoted between two points. */
    void requireOnly(String what, String data, int from, int to) {
        Set<String> shown = new HashSet<>();
        for (View view : points.subMap(points.floorKey(from), true, to, true).values()) {
            view.entries.forEach(entry -> shown.addAll(List.of(entry.name(), entry.place())));
        }
        // A later restore has the values of its point, also if a removal of their line or an upgrade overtakes it.
        for (Operation operation : operations.subMap(from, false, to, true).values()) {
            if (operation.author.restore() instanceof Restore restore) {
                at(restore.point).without(at(restore.seen)).stream().filter(View.Entry::isValue)
                        .forEach(entry -> shown.add(entry.name()));
            }
        }
        for (Matcher found = NAME.matcher(data); found.find();) {
            String name = found.group();
            Item item = items.get(name);
            require(item == null || !item.arrived || shown.contains(name), NOTHING_FORBIDDEN, () -> what
                    + " has the deleted " + name + "; "
                    + data.substring(Math.max(0, found.start() - 300), found.end()));
        }
    }

    /** Returns the words and values in a text. */
    static List<String> namesIn(String text) {
        return NAME.matcher(text).results().map(found -> found.group()).toList();
    }

    /* Of two writes to a removed card that a move is about to bring back, the later one wins as usual. */
    private boolean isOverwrittenInRemovedCard(Item item) {
        int stored = firstOperationWith(item);
        return item.movedWith != null && item.name.startsWith("v") && stored > 0 && items.values().stream()
                .anyMatch(other -> other.places.equals(item.places) && firstOperationWith(other) > stored);
    }

    private int firstOperationWith(Item item) {
        return operations.keySet().stream().filter(each -> operations.get(each).touched.contains(item.name))
                .findFirst().orElse(0);
    }

    /** Checks the document after all edits have been sent or returned. */
    void finish() {
        View last = latest();
        excuses.forEach(excuse -> require(excuse.notice == null || reasons.contains(excuse.notice), NOTHING_STRAYS,
                () -> "nobody was told: " + excuse.notice));
        for (View.Entry entry : last.entries) {
            require(items.containsKey(entry.name()), NOTHING_STRAYS, () -> "nobody has inserted [" + entry + "]");
        }
        for (Item item : items.values()) {
            User owner = item.owner;
            if (!item.arrived && !item.abandoned && !item.dropped && item.droppedIn.isEmpty()
                    && !owner.returned.contains(item.name)) {
                excuse(Objects.requireNonNullElse(item.missing, Excuse.LATER_WRITE),
                        item.missing != null || isOverwrittenInRemovedCard(item), NOTHING_VANISHES,
                        () -> item.name + " of " + owner + " has neither arrived nor been returned");
            }
            require(item.lostBy == null || item.abandoned || item.lostBy.returned.contains(item.name),
                    NOTHING_VANISHES, () -> item.name + " was moved to a deleted place, and not returned");
        }
    }
}

package dev.thalweg.service.simulation;

import static dev.thalweg.service.simulation.Invariant.ALL_AGREE;
import static dev.thalweg.service.simulation.Invariant.NOTHING_DOUBLES;
import static dev.thalweg.service.simulation.Invariant.NOTHING_FORBIDDEN;
import static dev.thalweg.service.simulation.Invariant.NOTHING_STRAYS;
import static dev.thalweg.service.simulation.Invariant.NOTHING_VANISHES;
import static dev.thalweg.service.simulation.Invariant.PERMITTED_IS_ACCEPTED;
import static dev.thalweg.service.simulation.Invariant.UNDO_IS_WHOLE;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Compares what users have done with what the document shows. It has no merge rules and decodes no operations: it knows
 * the unique items that users have inserted, and the {@link View} after each stored message.
 */
final class Oracle {
    private static final Pattern NAME = Pattern.compile("(?<![\\w-])[wvx]\\d{3}(?![\\w-])");

    /** @param restore null unless the connection makes one */
    record Author(User user, Role role, Restore restore) {}

    /** @param began the last sequence number when it was requested */
    record Restore(int point, int began) {}

    /** A word, block, card, column, row, value, attachment or comment. */
    static final class Item {
        final String name;
        final User owner;
        final Set<String> places = new HashSet<>();
        /** Whether its program has ended before the item was stored anywhere, or its upload has not succeeded. */
        boolean abandoned;
        /** Whether the service's document has ever had it. */
        boolean arrived;
        /** Whether that document has lacked it since. */
        boolean left;
        /** The user who has moved it into a deleted place, or null. */
        User lostBy;

        Item(String name, User owner) {
            this.name = name;
            this.owner = owner;
        }
    }

    final SuggestionOracle suggestions = new SuggestionOracle(this);
    /** The words that an undo or a redo has inserted again, also into the text of a removed card. */
    final Set<String> retyped = new HashSet<>();
    /** The parts that can be edited although the document is locked, or null if it is not locked for certain. */
    List<String> lockExcept;
    boolean everLocked;
    boolean restored;
    /** Whether the rule rejects all but comments. */
    boolean closed;
    /** Whether the service may have deleted operations, and structures and attachments without a handle. */
    boolean collected;
    /** The sequence number of the latest stored operation. */
    int lastOperation;

    private final Map<String, Item> items = new LinkedHashMap<>();
    private final Map<String, Author> authors = new HashMap<>();
    private final TreeMap<Integer, View> points = new TreeMap<>();
    private final Set<String> unrepaired = new HashSet<>();
    /* What was deleted before the first limited token, so that the service may not know its part. Null until then. */
    private List<String> removedUnobserved;
    private int lastEdit;
    private Violation violation;

    /** Keeps the first violation. It is not thrown here, where the product might catch it. */
    void report(Violation found) {
        violation = violation == null ? found : violation;
    }

    void require(boolean condition, Invariant invariant, Supplier<String> message) {
        if (!condition) {
            report(new Violation(invariant, message.get()));
        }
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
        Item item = new Item(kind + String.valueOf(1000 + items.size()).substring(1), owner);
        item.places.add(place);
        items.put(item.name, item);
        return item;
    }

    /** Returns null for what nobody has inserted. */
    Item item(String name) {
        return items.get(name);
    }

    void connected(String clientId, Author author) {
        authors.put(clientId, author);
        if (author.role() == Role.PLANNER && removedUnobserved == null) {
            removedUnobserved = items.values().stream().filter(item -> item.left && !latest().has(item.name))
                    .map(item -> item.name).toList();
        }
    }

    View at(int sequenceNumber) {
        return points.floorEntry(sequenceNumber).getValue();
    }

    View latest() {
        return points.lastEntry().getValue();
    }

    /** Returns the sequence numbers at which the view has changed. */
    List<Integer> points() {
        return new ArrayList<>(points.keySet());
    }

    void created(View first) {
        points.put(0, first);
        first.names().forEach(name -> items.get(name).arrived = true);
    }

    /** Checks what a stored operation has changed, and returns a description, or null if it has changed nothing. */
    String sequenced(int number, String clientId, View after) {
        View before = latest();
        Author author = authors.get(clientId);
        author.user().operations.put(number, lastOperation);
        lastOperation = number;
        Restore restore = author.restore();
        restored |= restore != null;
        if (restore == null) {
            lastEdit = number;
        } else if (lastEdit <= restore.began() && !before.entries.equals(after.entries)) {
            List<View.Entry> wanted = new ArrayList<>(at(restore.point()).withoutComments());
            wanted.removeIf(entry -> collected && after.omitted.contains(entry.name()));
            requireEqual(wanted, after.withoutComments(), "the restore");
        }
        require(after.jumped.isEmpty(), NOTHING_STRAYS, () -> "a thread has jumped " + after.jumped);
        require(after.renamed.isEmpty() || restored, NOTHING_DOUBLES, () -> "a card has got a new identifier");
        after.renamed.stream().map(items::get).filter(Objects::nonNull).forEach(item -> item.arrived = true);
        for (View.Entry entry : before.entries) {
            Item item = items.get(entry.name());
            if (item == null) {
                continue;
            }
            // A restore replaces the copy that an undo has made. A merge has a removal and its undo in one batch.
            item.left |= author.user().hasReplaced(item.name);
            if (restore != null && item.left) {
                author.user().changed.add(item.name);
            }
        }
        if (before.entries.equals(after.entries)) {
            return null;
        }
        points.put(number, after);
        List<View.Entry> gone = before.without(after);
        List<View.Entry> come = after.without(before);
        gone.forEach(entry -> checkRemoval(entry, before, after, author));
        come.forEach(entry -> checkArrival(entry, after, author));
        after.entries.forEach(this::checkPlace);
        suggestions.sequenced(before, after, author);
        return author.user() + (restore == null ? "" : " (restore)") + " adds " + come + ", removes " + gone;
    }

    private void checkRemoval(View.Entry entry, View before, View after, Author author) {
        User user = author.user();
        Item item = items.get(entry.name());
        checkPermission(entry, author);
        if (item == null) {
            return;
        }
        // Of a card that an undo and a restore have brought back, the undo's stays if the restored one is unchanged.
        boolean inRestoredCopy = item.left && restored && before.within(entry, name -> before.doubled.contains(name)
                && !after.doubled.contains(name) && user.reverted.contains(name));
        item.left = true;
        if (author.restore() != null) {
            View point = at(author.restore().point());
            user.changed.add(item.name);
            require(before.within(entry, name -> !point.has(name)) && !entry.part().equals(Board.COMMENTS),
                    NOTHING_VANISHES, () -> "a restore has removed " + entry);
        } else if (suggestions.removedByDecision(entry, user)) {
            item.lostBy = null;
        } else if (!inRestoredCopy && !user.written.contains(entry.place()) && !before.within(entry,
                name -> user.hasReplaced(name)
                        || !after.has(name) && (user.removed.contains(name) || user.reverted.contains(name)))) {
            require(before.within(entry, user.moved::contains), NOTHING_VANISHES,
                    () -> "an edit of " + user + " has removed " + entry);
            item.lostBy = user.moved.contains(item.name) ? user : null;
        }
    }

    private void checkArrival(View.Entry entry, View after, Author author) {
        User user = author.user();
        Item item = items.get(entry.name());
        checkPermission(entry, author);
        require(!isForbidden(entry.name()), NOTHING_FORBIDDEN, () -> "the service has accepted " + entry);
        if (item == null) {
            return;
        }
        if (author.restore() != null) {
            user.changed.add(item.name);
        } else {
            // An undo that has overwritten a concurrent value puts that back. And without the log, a client cannot
            // know whether its unacknowledged edit has arrived, so it sends that again.
            boolean rewritten = entry.isValue() && user.reverted.contains(entry.place())
                    || collected && item.owner == user;
            require(!item.arrived || rewritten || after.within(entry,
                    name -> user.reverted.contains(name) || user.moved.contains(name)), NOTHING_DOUBLES,
                    () -> "an edit of " + user + " has brought back " + entry);
        }
        item.arrived = true;
        item.lostBy = null;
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
        if (item != null && !item.places.contains(entry.place())) {
            // A word stays in its card if its block is removed concurrently.
            // Without the log, a restore replaces whole blocks.
            Item block = items.get(item.places.iterator().next());
            require(entry.place().equals(View.BETWEEN) && block.places.contains(entry.parent())
                    && (block.left || restored && collected || !latest().has(block.name)), NOTHING_STRAYS,
                    () -> entry + " belongs in " + item.places);
        }
    }

    private static boolean isForbidden(String name) {
        return name.startsWith("x");
    }

    /** Checks what a client without pending edits shows. */
    void read(String reader, int sequenceNumber, View view) {
        requireEqual(at(sequenceNumber).entries, view.entries, reader);
        require(view.jumped.isEmpty(), NOTHING_STRAYS, () -> "a thread has jumped for " + reader + " " + view.jumped);
    }

    private void requireEqual(List<View.Entry> expected, List<View.Entry> actual, String reader) {
        require(expected.equals(actual), ALL_AGREE, () -> reader + " differs; it lacks " + minus(expected, actual)
                + " and has " + minus(actual, expected) + " in " + actual);
    }

    private static List<View.Entry> minus(List<View.Entry> all, List<View.Entry> some) {
        List<View.Entry> rest = new ArrayList<>(all);
        some.forEach(rest::remove);
        return rest;
    }

    /** Checks that stored data has no word or value that is neither shown nor quoted between two points. */
    void requireOnly(String what, String data, int from, int to) {
        Set<String> shown = new HashSet<>();
        for (View view : points.subMap(points.floorKey(from), true, to, true).values()) {
            view.entries.forEach(entry -> shown.addAll(List.of(entry.name(), entry.place())));
        }
        for (Matcher found = NAME.matcher(data); found.find();) {
            String name = found.group();
            Item item = items.get(name);
            require(item == null || !item.arrived || shown.contains(name) || to > from && retyped.contains(name),
                    NOTHING_FORBIDDEN,
                    () -> what + " has the deleted " + name + "; "
                            + data.substring(Math.max(0, found.start() - 300), found.end()));
        }
    }

    /**
     * Checks what an undo has done to the view of its user.
     *
     * @param transactions for each one, the items that it has inserted
     */
    void undone(User user, List<Set<String>> transactions, View before, View after) {
        for (View.Entry entry : after.without(before)) {
            require(!isForbidden(entry.name()) || !user.rejected.contains(entry.name()), UNDO_IS_WHOLE,
                    () -> "an undo has written the rejected " + entry);
        }
        // A restore can block a part of a step, and so can another user who has overwritten a value.
        for (Set<String> inserted : restored ? List.<Set<String>>of() : transactions) {
            if (before.without(after).stream().anyMatch(entry -> inserted.contains(entry.name())
                    && (entry.parent() == null || after.has(entry.parent())))) {
                require(inserted.stream().noneMatch(name -> after.has(name) && !items.get(name).left), UNDO_IS_WHOLE,
                        () -> "an undo has left a part of the transaction " + inserted);
            }
        }
    }

    /** Checks that the service had a reason to reject an edit. */
    void rejected(User user, String reason, String operations) {
        NAME.matcher(operations).results().forEach(found -> user.rejected.add(found.group()));
        // It may have been the repair of an undo, whose copy then stays.
        if (restored) {
            latest().doubled.stream().filter(user.reverted::contains).forEach(unrepaired::add);
        }
        boolean limited = user.rolesSoFar.stream()
                .anyMatch(role -> user.editedParts.stream().anyMatch(part -> !role.mayEdit(part)));
        boolean unknown = reason.endsWith("no known part") && removedUnobserved != null && removedUnobserved.stream()
                .anyMatch(name -> user.moved.contains(name) || user.reverted.contains(name));
        require(reason.startsWith(Board.REASON) || limited || unknown || everLocked || collected
                || suggestions.explains(user, reason, restored), PERMITTED_IS_ACCEPTED,
                () -> "an edit of " + user + " was rejected: " + reason);
    }

    /** Checks the document after all edits have been sent or returned. */
    void finish() {
        View last = latest();
        for (String name : last.doubled) {
            require(unrepaired.contains(name), NOTHING_DOUBLES, () -> "the document has twice " + name);
        }
        for (View.Entry entry : last.entries) {
            require(items.containsKey(entry.name()), NOTHING_STRAYS, () -> "nobody has inserted [" + entry + "]");
        }
        for (Item item : items.values()) {
            User owner = item.owner;
            require(item.arrived || item.abandoned || owner.removed.contains(item.name)
                    || owner.returned.contains(item.name), NOTHING_VANISHES,
                    () -> item.name + " of " + owner + " has neither arrived nor been returned");
            require(item.lostBy == null || item.abandoned || item.lostBy.returned.contains(item.name),
                    NOTHING_VANISHES, () -> item.name + " was moved to a deleted place, and not returned");
        }
    }
}

package dev.thalweg.richtext;

import dev.thalweg.json.JsonObject;
import dev.thalweg.richtext.internal.CellKeys;
import dev.thalweg.richtext.internal.Parts;
import dev.thalweg.richtext.internal.Schema;
import dev.thalweg.text.TextEdit;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A text that remembers who has changed each character, and keeps the deleted ones. Positions in its edits do not count
 * these. What is inserted and deleted again, or formatted and formatted back, leaves no trace.
 */
final class TrackedText {
    /* An edit scans the lengths of all chunks, and the characters of one. */
    private static final int CHUNK = 512;

    /** What has happened to a character. */
    enum Kind {
        INSERTED, DELETED, FORMATTED
    }

    /**
     * A user at the time of an edit.
     *
     * @param time       null if the author is unknown
     * @param suggestion its id, if the edit is only suggested
     */
    record Stamp(String id, String name, @Nullable Instant time, @Nullable String suggestion) {
        static final Stamp UNKNOWN = new Stamp("", "", null);

        Stamp(String id, String name, @Nullable Instant time) {
            this(id, name, time, null);
        }
    }

    /** A change of some characters. */
    record Trace(Kind kind, Stamp by) {
        /** Returns whether both are absent, or have the same kind, author and suggestion. */
        static boolean alike(@Nullable Trace one, @Nullable Trace other) {
            return one == null || other == null ? one == null && other == null
                    : one.kind == other.kind && one.by.id.equals(other.by.id) && one.by.name.equals(other.by.name)
                            && Objects.equals(one.by.suggestion, other.by.suggestion);
        }

        /** Returns the later one of two that are alike. */
        Trace orLater(Trace other) {
            return by.time != null && other.by.time != null && other.by.time.isAfter(by.time) ? other : this;
        }
    }

    /** Adjacent characters with equal attributes, and a change by one user or none. */
    record Piece(TextEdit.Insert content, @Nullable Trace trace) {}

    /** A character, with the attributes that it had at first and has now. */
    static final class Unit {
        final char character;
        final JsonObject original;
        JsonObject attributes;
        @Nullable
        Trace trace;

        Unit(char character, JsonObject attributes, @Nullable Trace trace) {
            this.character = character;
            this.original = attributes;
            this.attributes = attributes;
            this.trace = trace;
        }

        boolean is(Kind kind) {
            return trace != null && trace.kind == kind;
        }

        boolean startsBlock() {
            return character == '\uFFFC' && attributes.has(Schema.BLOCK);
        }

        boolean matches(Unit other) {
            return character == other.character
                    && CellKeys.without(attributes).equals(CellKeys.without(other.attributes));
        }
    }

    private static final class Chunk {
        final List<Unit> units;
        /** The number of characters that are not deleted. */
        int length;

        Chunk(List<Unit> units) {
            this.units = new ArrayList<>(units);
            length = (int) units.stream().filter(unit -> !unit.is(Kind.DELETED)).count();
        }
    }

    private final List<Chunk> chunks = new ArrayList<>(List.of(new Chunk(List.of())));
    private int length;

    TrackedText(List<TextEdit> contents) {
        insert(0, units(contents, null));
    }

    int length() {
        return length;
    }

    void insert(int position, TextEdit.Insert content, Stamp by) {
        insert(position, units(List.of(content), new Trace(Kind.INSERTED, by)));
    }

    void delete(int position, int count, Stamp by) {
        Trace trace = new Trace(Kind.DELETED, by);
        change(position, count, unit -> {
            unit.trace = trace;
            unit.attributes = unit.original;
        }, true);
        length -= count;
    }

    /** Replaces all attributes of some characters. */
    void format(int position, int count, JsonObject attributes, Stamp by) {
        Trace trace = new Trace(Kind.FORMATTED, by);
        JsonObject shown = Parts.combine(attributes);
        change(position, count, unit -> {
            if (!unit.is(Kind.INSERTED) && !unit.attributes.equals(attributes)) {
                unit.trace = shown.equals(Parts.combine(unit.original)) ? null : trace;
            }
            unit.attributes = attributes;
        }, false);
    }

    /** Makes the text equal to some contents, by replacing what lies between their common beginning and end. */
    void become(List<TextEdit> contents, Stamp by) {
        List<Unit> wanted = units(contents, new Trace(Kind.INSERTED, by));
        List<Unit> present = chunks.stream().flatMap(chunk -> chunk.units.stream())
                .filter(unit -> !unit.is(Kind.DELETED)).toList();
        int most = Math.min(wanted.size(), present.size());
        int start = 0;
        while (start < most && wanted.get(start).matches(present.get(start))) {
            start++;
        }
        int end = 0;
        while (start + end < most
                && wanted.get(wanted.size() - 1 - end).matches(present.get(present.size() - 1 - end))) {
            end++;
        }
        start -= start > 0 && Character.isHighSurrogate(wanted.get(start - 1).character) ? 1 : 0;
        end -= end > 0 && Character.isLowSurrogate(wanted.get(wanted.size() - end).character) ? 1 : 0;
        delete(start, present.size() - start - end, by);
        insert(start, wanted.subList(start, wanted.size() - end));
    }

    /** Returns all characters, also the deleted ones with the attributes that they had at first. */
    List<Piece> pieces() {
        List<Unit> all = ReplacedObjects.separate(chunks.stream().flatMap(chunk -> chunk.units.stream()).toList());
        forEachStretch(all, unit -> unit.is(Kind.INSERTED) || unit.is(Kind.DELETED), TrackedText::deletedFirst);
        List<Unit> units = ChangedTables.arrange(all);
        List<Piece> pieces = new ArrayList<>();
        for (int i = 0; i < units.size();) {
            Unit first = units.get(i);
            Trace trace = first.trace;
            StringBuilder text = new StringBuilder();
            for (; i < units.size() && units.get(i).attributes.equals(first.attributes)
                    && Trace.alike(trace, units.get(i).trace); i++) {
                text.append(units.get(i).character);
                trace = trace == null ? null : trace.orLater(Objects.requireNonNull(units.get(i).trace));
            }
            pieces.add(new Piece(new TextEdit.Insert(text.toString(), first.attributes), trace));
        }
        return pieces;
    }

    /* Readers expect what is new after what it replaces. That must not take words into another block. */
    private static void deletedFirst(List<Unit> replacement) {
        Comparator<Unit> order = Comparator.comparing(unit -> unit.is(Kind.INSERTED));
        if (areBlocks(replacement, Kind.DELETED) && areBlocks(replacement, Kind.INSERTED)) {
            replacement.sort(order);
        } else {
            forEachStretch(replacement, unit -> !unit.startsBlock() && unit.character != '\n',
                    words -> words.sort(order));
        }
    }

    private static boolean areBlocks(List<Unit> units, Kind kind) {
        List<Unit> some = units.stream().filter(unit -> unit.is(kind)).toList();
        return !some.isEmpty() && some.getFirst().startsBlock() && some.getLast().character == '\n';
    }

    private static void forEachStretch(List<Unit> units, Predicate<Unit> member, Consumer<List<Unit>> action) {
        int start = 0;
        for (int end = 0; end <= units.size(); end++) {
            if (end == units.size() || !member.test(units.get(end))) {
                if (start < end) {
                    action.accept(units.subList(start, end));
                }
                start = end + 1;
            }
        }
    }

    private static List<Unit> units(List<TextEdit> contents, @Nullable Trace trace) {
        List<Unit> units = new ArrayList<>();
        for (TextEdit edit : contents) {
            TextEdit.Insert insert = (TextEdit.Insert) edit;
            insert.text().chars()
                    .forEach(character -> units.add(new Unit((char) character, insert.attributes(), trace)));
        }
        return units;
    }

    private void insert(int position, List<Unit> added) {
        if (added.isEmpty()) {
            return;
        }
        int number = 0;
        int rest = position;
        while (rest > chunks.get(number).length) {
            rest -= chunks.get(number++).length;
        }
        int index = 0;
        while (rest > 0) {
            rest -= chunks.get(number).units.get(index++).is(Kind.DELETED) ? 0 : 1;
        }
        Chunk chunk = chunks.get(number);
        chunk.units.addAll(index, added);
        chunk.length += added.size();
        length += added.size();
        if (chunk.units.size() > 2 * CHUNK) {
            List<Chunk> smaller = new ArrayList<>();
            for (int from = 0; from < chunk.units.size(); from += CHUNK) {
                smaller.add(new Chunk(chunk.units.subList(from, Math.min(from + CHUNK, chunk.units.size()))));
            }
            chunks.remove(number);
            chunks.addAll(number, smaller);
        }
    }

    private void change(int position, int count, Consumer<Unit> change, boolean deletes) {
        int passed = 0;
        for (int number = 0; number < chunks.size() && passed < position + count; number++) {
            Chunk chunk = chunks.get(number);
            if (passed + chunk.length <= position) {
                passed += chunk.length;
                continue;
            }
            for (int index = 0; index < chunk.units.size() && passed < position + count; index++) {
                Unit unit = chunk.units.get(index);
                if (unit.is(Kind.DELETED) || passed++ < position) {
                    continue;
                }
                if (deletes && unit.is(Kind.INSERTED)) {
                    chunk.units.remove(index--);
                } else {
                    change.accept(unit);
                }
                chunk.length -= deletes ? 1 : 0;
            }
        }
    }
}

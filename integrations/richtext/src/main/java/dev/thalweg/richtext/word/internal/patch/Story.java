package dev.thalweg.richtext.word.internal.patch;

import dev.thalweg.json.JsonObject;
import dev.thalweg.richtext.internal.Clause;
import dev.thalweg.richtext.word.internal.patch.Unit.Change;
import dev.thalweg.richtext.word.internal.patch.Unit.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Writes the differences of one text, cell or note whose units have their partners. */
final class Story {
    private final Edits edits;
    private final Tracking tracking;
    private final Content content;
    private final List<Unit> base;
    private final List<Unit> present;
    /* The element that has the text. */
    private final Node container;
    /* The insertion of the row or the note around the text. */
    private final @Nullable Change inherited;
    private final Formats formats;
    /* A place in the file whose paragraphs new ones are to look like. */
    private Node near;
    /* The next unit of each text. */
    private int at;
    private int presentAt;
    /* Whether all units of the base since its last mark are deleted. */
    private boolean allDeleted = true;
    /* Whether a hidden mark has ended the first part of the base's paragraph, as after a run-in heading. */
    private boolean inTail;

    Story(Edits edits, List<Unit> base, List<Unit> present, Node container, Node near, @Nullable Change inherited) {
        this.edits = edits;
        this.base = base;
        this.present = present;
        this.container = container;
        this.near = near;
        this.inherited = inherited;
        tracking = edits.tracking;
        content = edits.content;
        formats = new Formats(edits);
    }

    /** Returns whether a unit of the base stands for its partner. A declined deletion stays, and is inserted again. */
    static boolean isKept(@Nullable Unit unit) {
        return unit != null && unit.partner != null
                && (unit.is(Kind.TABLE) || !unit.isDeleted() || unit.partner.isDeleted());
    }

    void write() {
        while (at < base.size() || presentAt < present.size()) {
            int to = at;
            while (to < base.size() && !isKept(base.get(to))) {
                to++;
            }
            int presentTo = presentAt;
            while (presentTo < present.size() && !isKept(present.get(presentTo).partner)) {
                presentTo++;
            }
            int line = lineStart(base, at, to);
            int presentLine = lineStart(present, presentAt, presentTo);
            // New paragraphs must precede the deleted first words of a bookmarked one, or references would lead to them.
            if (line < to && presentAt < presentLine && beginsWithBookmark(line)) {
                replace(line, presentLine);
            }
            boolean passed = replace(to, presentTo);
            if (at < base.size()) {
                if (!passed) {
                    passHiddenMark(false);
                }
                keep(base.get(at), present.get(presentAt));
                at++;
                presentAt++;
            }
        }
        formats.runs(Node.of("p"), JsonObject.EMPTY);
    }

    /* Returns the start of the last line among some units, or their first position. */
    private static int lineStart(List<Unit> units, int from, int to) {
        int start = to;
        while (start > from && !units.get(start - 1).endsLine()) {
            start--;
        }
        return start;
    }

    private boolean beginsWithBookmark(int position) {
        return (position == 0 || base.get(position - 1).endsLine())
                && !Edits.paragraph(Edits.node(base.get(position))).all("bookmarkStart").isEmpty();
    }

    /* Replaces the next units of the base. Returns whether it has also passed a hidden mark after them. */
    private boolean replace(int to, int presentTo) {
        int from = at;
        List<Unit> old = tables(base.subList(at, to));
        List<Unit> added = tables(present.subList(presentAt, presentTo));
        for (int i = 0; i < Math.min(old.size(), added.size()); i++) {
            Columns.attribute(old.get(i), added.get(i), edits);
        }
        for (; at < to; at++) {
            passHiddenMark(at > from);
            delete(base.get(at));
        }
        List<Unit> units = present.subList(presentAt, presentTo);
        if (units.isEmpty()) {
            return false;
        }
        // A hidden mark without words hides its number, too, so a split at such a mark must follow it.
        boolean passed = !allDeleted && units.getLast().is(Kind.MARK) && !units.getLast().isDeleted()
                && at < base.size() && passHiddenMark(false);
        Addition addition = new Addition(base.subList(from, at));
        addition.findPlace(passed);
        addition.add(presentAt, presentTo);
        presentAt = presentTo;
        return passed;
    }

    private static List<Unit> tables(List<Unit> units) {
        return units.stream().filter(unit -> unit.is(Kind.TABLE) && unit.state() == 0).toList();
    }

    private static Unit nextMark(List<Unit> units, int from) {
        int mark = Math.min(from, units.size() - 1);
        while (mark < units.size() - 1 && !units.get(mark).is(Kind.MARK)) {
            mark++;
        }
        return units.get(mark);
    }

    /* Returns the format of the paragraph of the file that has a unit. */
    private JsonObject formatAt(int position) {
        return inTail ? JsonObject.EMPTY : nextMark(base, position).traits.format();
    }

    /* The mark goes with the words around it, or with all words before it. Returns whether there is one. */
    private boolean passHiddenMark(boolean amidDeleted) {
        Node previous = at == 0 || base.get(at - 1).endsLine() ? null : base.get(at - 1).node;
        Node next = base.get(at).node;
        Node first = previous == null || next == null || previous.equals(next) ? null : previous.closest("p");
        if (first == null || next == null || first.equals(next.closest("p"))) {
            return false;
        }
        // The text has no unit for the mark, so a decision about the last word is one about the mark, too.
        Unit last = base.get(at - 1);
        Unit partner = last.partner;
        if (last.isDeleted() && !isKept(last) && first.child("pPr").child("rPr").has("del")) {
            if (edits.settlement.removes(last)) {
                removeMark(first, base.get(at));
            }
        } else if (!(last.isDeleted() && isKept(last)) && (amidDeleted || (allDeleted && formats.isEmpty()))) {
            delete(first, partner == null ? null : partner.traits.changes().deletion());
        } else {
            if (edits.settlement.accepts(last)) {
                acceptMark(first);
            }
            formats.end(first, formatAt(at), nextMark(present, presentAt), false);
        }
        inTail = true;
        return true;
    }

    private void acceptMark(Node paragraph) {
        edits.line(paragraph).decided = true;
        edits.editable(paragraph).child("pPr").child("rPr").without(Tracking.INSERTIONS).without("rPrChange");
    }

    private void removeMark(Node paragraph, @Nullable Unit next) {
        Line line = edits.line(paragraph);
        line.mark.clear();
        line.decided = true;
        line.continuation = next == null || next.is(Kind.TABLE) ? null : edits.line(Edits.node(next));
    }

    private void delete(Unit unit) {
        boolean removed = edits.settlement.removes(unit);
        Unit next = at + 1 == base.size() ? null : base.get(at + 1);
        if (unit.is(Kind.TABLE)) {
            new Tables(edits).rows(unit, List.of());
        } else if (removed && !unit.is(Kind.MARK)) {
            edits.remove(unit);
        } else if (removed && (unit.isDeleted() || (next != null && !next.is(Kind.TABLE)) || isLineRemoved())) {
            removeMark(Edits.node(unit), next);
        } else if (!unit.isDeleted() && unit.is(Kind.MARK)) {
            delete(Edits.node(unit), null);
        } else if (!unit.isDeleted()) {
            edits.strike(unit, null);
        }
        passed(unit);
    }

    /* Words that stay before a table or at the end need their mark. */
    private boolean isLineRemoved() {
        return base.subList(lineStart(base, 0, at), at).stream().allMatch(edits.settlement::removes);
    }

    private void delete(Node paragraph, @Nullable Change change) {
        if (allDeleted) {
            edits.strikeRest(paragraph, change);
        } else {
            edits.strikeExtra(paragraph, change);
        }
        if (paragraph.child("pPr").has("sectPr")) {
            content.omit("section", "the end of a deleted paragraph stays, because it ends a section");
        } else {
            edits.strikeMark(paragraph, change);
        }
    }

    private void passed(Unit unit) {
        near = unit.node == null || unit.is(Kind.TABLE) ? near : unit.node;
        allDeleted |= unit.endsLine();
        inTail &= !unit.endsLine();
    }

    private void keep(Unit unit, Unit partner) {
        Change deletion = unit.isDeleted() ? null : partner.traits.changes().deletion();
        boolean accepted = edits.settlement.accepts(unit);
        if (unit.is(Kind.TABLE)) {
            new Tables(edits).rows(unit, partner.children());
        } else if (unit.is(Kind.MARK) && unit.node != null) {
            if (accepted) {
                acceptMark(unit.node);
            }
            if (!inTail && partner.traits.changes().format() == null
                    && (accepted || tracking.isTheirs(unit.traits.changes().format()))
                    && content.isSame(Kind.MARK, unit.traits.format(), partner.traits.format())) {
                edits.editable(unit.node).child("pPr").without("pPrChange");
            }
            if (deletion != null) {
                formats.join(partner);
                delete(unit.node, deletion);
            } else if (tracking.isTheirs(unit.traits.changes().deletion())) {
                keepTheirJoin(unit.node, partner);
            } else if (unit.isDeleted()) {
                formats.join(partner);
            } else if (!unit.traits.format().has(Content.HIDDEN)) {
                reportRunIn(unit.node);
            }
            formats.end(unit.node, formatAt(at), partner, true);
        } else if (!unit.is(Kind.MARK)) {
            if (accepted) {
                edits.accept(unit);
            }
            if (deletion != null) {
                edits.strike(unit, deletion);
            } else if (unit.is(Kind.OBJECT)) {
                update(unit, partner);
            }
            formats.add(partner);
            allDeleted &= partner.isDeleted();
        }
        passed(unit);
    }

    /* Word gives joined paragraphs the format of the last one. We add to their join only if we have changed its parts. */
    private void keepTheirJoin(Node paragraph, Unit mark) {
        Unit last = formats.isEmpty() ? null : present.subList(presentAt, present.size()).stream()
                .filter(unit -> unit.endsLine() && !unit.isDeleted()).findFirst().orElse(null);
        if (last == null || !last.is(Kind.MARK) || formats.isJoined()
                || content.isSame(Kind.MARK, mark.traits.format(), last.traits.format())) {
            return;
        }
        if (!allDeleted && hasFormatOfBase(mark) && hasFormatOfBase(last)) {
            content.omit("change", "a pending join gives a paragraph the format of the next one only in the file: "
                    + beginning(paragraph));
        } else {
            formats.join(mark);
        }
    }

    private boolean hasFormatOfBase(Unit mark) {
        return mark.partner != null && isKept(mark.partner)
                && content.isSame(Kind.MARK, mark.partner.traits.format(), mark.traits.format());
    }

    private static String beginning(Node paragraph) {
        return paragraph.all("t").stream().flatMapToInt(text -> text.text().codePoints()).limit(60)
                .mapToObj(Character::toString).collect(Collectors.joining()).strip();
    }

    /* The text shows a hidden mark as an ordinary one before a number, and if a tracked change begins its paragraph. */
    private void reportRunIn(Node paragraph) {
        if (paragraph.child("pPr").child("rPr").children().stream()
                .noneMatch(each -> each.name.matches("vanish|specVanish") && !each.get("val").matches("0|false|off"))
                || presentAt + 1 == present.size() || present.get(presentAt + 1).is(Kind.TABLE)) {
            return;
        }
        Unit next = nextMark(present, presentAt + 1);
        if (!next.traits.format().has(Clause.NUMBER) || !nextMark(base, at + 1).equals(next.partner)) {
            content.omit("change",
                    "the next paragraph continues the line of a run-in heading: " + beginning(paragraph));
        }
    }

    /* Writes the differences in a note, or the new label of a reference. */
    private void update(Unit object, Unit partner) {
        Node note = content.note(object);
        if (note != null && !object.isDeleted() && !object.children().isEmpty()) {
            new Story(edits, object.children(), partner.children(), note, note, null).write();
        }
        String label = partner.isDeleted() ? null : content.shownText(object, partner);
        if (label != null) {
            edits.relabel(object, label);
        }
    }

    /** Adds new units before the next unit of the base. */
    private final class Addition {
        private final Insertion insertion = new Insertion(edits, formats, container, inherited);
        /* The neighbours in the base, unless the end of a line or a table is between. */
        private final @Nullable Unit previous = at == 0 || base.get(at - 1).endsLine() ? null : base.get(at - 1);
        private final @Nullable Unit next = at == base.size() || base.get(at).is(Kind.TABLE) ? null : base.get(at);
        /* The units of the base whose runs the next words may look like. */
        private final List<Unit> models = new ArrayList<>();
        private final List<Unit> replaced;
        /* A unit of the paragraph that the next new mark splits. */
        private @Nullable Unit divided;

        Addition(List<Unit> replaced) {
            this.replaced = replaced;
        }

        /** @param afterHiddenMark whether the units belong into the paragraph of the next one, instead of the previous */
        void findPlace(boolean afterHiddenMark) {
            // The label of a note precedes its first unit.
            divided = afterHiddenMark || (at == 0 && container.name.endsWith("note")) ? next : previous;
            if (previous != null && !afterHiddenMark) {
                insertion.moveTo(edits.after(previous), previous, !replaced.isEmpty());
            } else if (divided != null) {
                insertion.moveTo(edits.before(divided), null, false);
            } else {
                insertion.moveTo(edits.line(next != null ? Edits.node(next) : emptyPlace()).start, null, false);
            }
            if (previous != null) {
                models.addAll(replaced);
                models.add(previous);
            }
            boolean followsLine = previous == null && replaced.isEmpty() && at > 0;
            if (!followsLine && next != null && next.node != null) {
                near = next.node;
            }
        }

        /** Adds a range of the present text. */
        void add(int from, int to) {
            int start = from;
            for (int end = from; end < to; end++) {
                Unit unit = present.get(end);
                if (unit.endsLine()) {
                    insertion.words(present.subList(start, end), models);
                    if (unit.is(Kind.MARK)) {
                        endParagraph(unit, present.subList(start, end));
                    } else if (!unit.isDeleted()) {
                        addTable(end, end == from, end + 1 == to);
                    }
                    start = end + 1;
                }
            }
            addLastWords(present.subList(start, to), previous == null || start > from);
        }

        /* They belong to the paragraph of the next unit, and follow a page break at its start. */
        private void addLastWords(List<Unit> words, boolean beginLine) {
            if (next != null && !words.isEmpty()) {
                models.add(next);
                if (beginLine) {
                    insertion.moveTo(previous == null && divided == null ? edits.before(next) : insertion.cursor, null,
                            false);
                }
                edits.editing(Edits.node(next));
            }
            insertion.words(words, models);
        }

        private void endParagraph(Unit mark, List<Unit> words) {
            if (mark.isDeleted()) {
                formats.join(mark);
                return;
            }
            insertion.mark(mark, divided == null ? null : Edits.paragraph(Edits.node(divided)),
                    divided == null ? JsonObject.EMPTY : formatAt(Math.max(0, at - 1)), Unit.words(words), near);
            divided = null;
            models.clear();
        }

        private void addTable(int position, boolean first, boolean last) {
            Unit tableOfBase = at > 0 && base.get(at - 1).is(Kind.TABLE) ? base.get(at - 1) : null;
            boolean followsTable = position > 0 && present.get(position - 1).is(Kind.TABLE);
            if (followsTable || (first && tableOfBase != null)) {
                insertion.separator(!followsTable, present.get(position));
            }
            insertion.table(present.get(position), replaced.isEmpty() ? null : tableOfBase);
            if (last && at < base.size() && next == null) {
                insertion.separator(false, present.get(position));
            }
        }
    }

    /* Adds an element that only marks the place before the next table, or at the end. */
    private Node emptyPlace() {
        Node place = Node.of("p");
        if (base.isEmpty()) {
            List<Node> ends = container.children().stream().filter(child -> child.is("sectPr")).toList();
            container.without("sectPr").add(place);
            ends.forEach(container::add);
        } else {
            Node other = Edits.node(base.get(Math.min(at, base.size() - 1)));
            other.replaceWith(at < base.size() ? List.of(place, other) : List.of(other, place));
        }
        return place;
    }
}

package dev.thalweg.richtext.word.internal.patch;

import dev.thalweg.richtext.word.internal.patch.Fields.Field;
import dev.thalweg.richtext.word.internal.patch.Line.Leaf;
import dev.thalweg.richtext.word.internal.patch.Unit.Changes;
import dev.thalweg.richtext.word.internal.patch.Unit.Kind;
import dev.thalweg.richtext.word.internal.read.Owner;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiConsumer;

/** Changes the XML of a file so that rejecting the new changes gives its text, and accepting all gives another one. */
public final class Patcher {
    /*
     * The phases, and what holds after each:
     *
     *   1. Fields       Each unit of the base knows the fields around it.
     *   2. Matching     Partners are in the same order in both texts, and have the same character and key. Paragraphs that
     *                   the file lacks are dropped from both.
     *   3. separating   A field, a drawing or a number has partners for all its units or for none, so no edit divides it.
     *                   Later phases change no partner.
     *   4. restoring    A deletion that we have withdrawn is gone, so its units count as unchanged.
     *   5. Settlement   It is known which other changes of the base end. All the rest stay tracked.
     *   6. Story        Each difference is in the Line of its paragraph. The paragraphs of the file are untouched, so units
     *                   still find their elements, and callers can add bookmarks and comments.
     *   7. finish       The lines have replaced their paragraphs, and each change has an id of its own.
     *
     * Hidden marks. Word lets the next paragraph continue the line of one whose mark is hidden, as after a run-in heading.
     * BodyReader reads the two as one paragraph with the format of the first, so such a mark has no unit. Story notices it
     * where adjacent units are in different elements, and treats it like the words before it. Formats gives the format to
     * the first part, and none to the tail. Insertion never copies the hiding to a new mark. A hidden mark has a unit in
     * two cases. If it ends an empty clause, which only advances the numbers, RedlineParagraphs gives its format the member
     * Content.HIDDEN. If the next paragraph has a number or other tracked changes, the text keeps the two apart, and Story
     * reports where Word would not.
     */

    /** A paragraph, or a child of a run with a position in its text. */
    public record Place(Node element, int offset) {}

    /* What can stand between the digits of one number. */
    private static final String SEPARATORS = ".,'\u2019\u00A0\u202F";

    private final Edits edits;
    /* For the units in fields and drawings: the unit of the present text that follows their partner. */
    private final IdentityHashMap<Unit, Unit> followers = new IdentityHashMap<>();

    public Patcher(Tracking tracking, Content content) {
        edits = new Edits(tracking, content);
    }

    /**
     * Tracks the differences. Paragraphs get them with {@link #finish}.
     *
     * @param extra the empty paragraphs of the file that the base leaves out
     */
    public void write(Node body, List<Unit> base, List<Unit> present, List<Node> extra) {
        edits.extra.addAll(extra);
        edits.fields.read(body);
        Unit.visit(base, unit -> {
            Node note = unit.is(Kind.OBJECT) ? edits.content.note(unit) : null;
            if (note != null) {
                edits.fields.read(note);
            }
            edits.fields.add(unit);
            edits.tracking.readFormat(unit);
        });
        Matching.match(base, present);
        findFollowers(present);
        List.of(base, present, base).forEach(Patcher::keepNumbersWhole);
        separateChanged(base);
        edits.fields.all.stream().filter(Field::isIndivisible).forEach(field -> keepWhole(field.units));
        restoreWithdrawn(base);
        edits.settlement.read(base);
        Unit.visit(present, row -> {
            if (row.is(Kind.ROW) && row.partner == null) {
                Unit.visit(row.children(), unit -> edits.pendingInRows.add(unit.traits.changes().deletion()));
            }
        });
        new Story(edits, base, present, body, body, null).write();
    }

    private void findFollowers(List<Unit> present) {
        Unit previous = null;
        for (Unit unit : present) {
            findFollowers(unit.children());
            if (!unit.isDeleted() || (unit.partner != null && !unit.partner.isDeleted())) {
                if (previous != null && (isShape(previous) || !edits.fields.around(previous.node).isEmpty())) {
                    followers.put(previous, unit);
                }
                previous = unit.partner;
            }
        }
    }

    /* Returns whether its element cannot be divided, although it may show several units. */
    private static boolean isShape(Unit unit) {
        return !unit.endsLine() && unit.node != null && !Line.isText(unit.node);
    }

    private void separateChanged(List<Unit> base) {
        Map<Node, List<Unit>> objects = new HashMap<>();
        for (Unit unit : base) {
            separateChanged(unit.children());
            if (isShape(unit)) {
                objects.computeIfAbsent(unit.node, node -> new ArrayList<>()).add(unit);
            }
            // Equal lines are found by the hash codes of their links.
            if (unit.partner != null && !unit.traits.link().equals(unit.partner.traits.link())) {
                unit.separate();
            }
            // The text fills short rows with cells that the file lacks.
            if (unit.partner != null && (unit.is(Kind.OBJECT) ? !edits.content.keeps(unit, unit.partner)
                    : unit.is(Kind.ROW) && unit.children().stream().anyMatch(cell -> cell.node == null
                            && Objects.requireNonNull(cell.partner).children().size() > 1))) {
                unit.separate();
            }
        }
        objects.values().forEach(this::keepWhole);
    }

    /* Makes the units of a field or a drawing a replacement, unless all stay together or all are struck. */
    private void keepWhole(List<Unit> units) {
        Unit previous = null;
        for (Unit unit : units.stream().filter(each -> !each.isDeleted()).toList()) {
            if (unit.partner == null || (previous != null && (!unit.partner.equals(followers.get(previous))
                    || unit.partner.isDeleted() != Objects.requireNonNull(previous.partner).isDeleted()))) {
                units.forEach(Unit::separate);
                return;
            }
            previous = unit;
        }
    }

    /* Two offers can have digits in common. A change that its author has made inside a number keeps its bounds. */
    private static void keepNumbersWhole(List<Unit> units) {
        for (int from = 0, to = 1; from < units.size(); from = to++) {
            Unit first = units.get(from);
            keepNumbersWhole(first.children());
            while (Character.isDigit(first.character) && (continuesNumber(first, units, to)
                    || (continuesNumber(first, units, to + 1) && SEPARATORS.indexOf(units.get(to).character) >= 0
                            && units.get(to).state() == first.state()))) {
                to++;
            }
            if (to > from + 1 && units.subList(from, to).stream().anyMatch(unit -> unit.partner == null)) {
                units.subList(from, to).forEach(Unit::separate);
            }
        }
    }

    private static boolean continuesNumber(Unit first, List<Unit> units, int at) {
        return at < units.size() && Character.isDigit(units.get(at).character)
                && units.get(at).traits.changes().equals(first.traits.changes());
    }

    /* Rows, notes and fields that lack their paragraph are inserted again instead. */
    private void restoreWithdrawn(List<Unit> base) {
        for (int from = 0, at = 0; at < base.size(); at++) {
            Unit unit = base.get(at);
            if (!unit.isDeleted()) {
                restoreWithdrawn(unit.children());
            }
            if (unit.is(Kind.MARK) && unit.node != null) {
                restoreWithdrawn(base.subList(from, at + 1), unit.node);
            }
            from = unit.endsLine() ? at + 1 : from;
        }
    }

    private void restoreWithdrawn(List<Unit> line, Node paragraph) {
        List<Unit> withdrawn = line.stream().filter(unit -> unit.isDeletedBy(Owner.OURS) && unit.partner != null
                && !unit.partner.isDeleted() && unit.children().isEmpty()).toList();
        if (withdrawn.size() == line.size() && paragraph.equals(Edits.node(line.getFirst()).closest("p"))
                && line.stream().flatMap(unit -> edits.fields.around(unit.node).stream())
                        .allMatch(Field::isInOneParagraph)) {
            edits.restore(paragraph);
        } else {
            withdrawn = withdrawn.stream().filter(unit -> !line.getLast().isDeleted() && unit.is(Kind.CHARACTER)
                    && edits.fields.around(unit.node).isEmpty()).toList();
            withdrawn.forEach(edits::restore);
        }
        for (Unit unit : withdrawn) {
            Changes changes = unit.traits.changes();
            unit.traits = unit.traits.with(unit.traits.format(),
                    new Changes(changes.insertion(), null, changes.format()));
        }
    }

    /** After {@link #finish}, returns the units at the places that can have tracked changes: of the base, or new ones. */
    public Map<Place, Unit> places(List<Unit> base) {
        Map<Place, Unit> places = new HashMap<>();
        BiConsumer<Unit, List<Leaf>> add = (unit, leaves) -> leaves.forEach(leaf -> {
            Place place = leaf.content == null ? leaf.place : new Place(leaf.content, 0);
            if (place != null) {
                places.put(place, unit);
            }
        });
        edits.inserted.forEach(add);
        Unit.visit(base, unit -> {
            if (unit.node == null || (unit.endsLine() && !unit.is(Kind.MARK))) {
                return;
            }
            if (edits.isChanged(unit.node)) {
                add.accept(unit, unit.is(Kind.MARK) ? List.of(edits.line(unit.node).mark) : edits.leaves(unit));
            } else if (!unit.traits.changes().equals(Changes.NONE)) {
                places.put(new Place(unit.node, unit.offset), unit);
            }
        });
        return places;
    }

    /** Returns whether the file has a character, an object or a mark of the present text. */
    public boolean has(Unit unit) {
        return edits.inserted.containsKey(unit) || Story.isKept(unit.partner);
    }

    /** Adds an element that is no tracked change before or after a unit that the file {@link #has}. */
    public void add(Node element, Unit unit, boolean before) {
        List<Leaf> inserted = edits.inserted.get(unit);
        boolean precedes = before || unit.is(Kind.MARK);
        Leaf place;
        if (inserted != null) {
            place = precedes ? inserted.getFirst().previous : inserted.getLast();
        } else {
            Unit base = Objects.requireNonNull(unit.partner);
            place = precedes ? edits.before(base) : edits.after(base);
        }
        List<Node> path = place.path.stream().filter(place.next.path::contains).toList();
        place.append(new Leaf(path, null, element, ' ')).unwrap(Tracking.WRAPPERS);
    }

    /** Writes the changed paragraphs, and completes the ids in the parts that have them. */
    public void finish(List<Node> parts) {
        edits.finish();
        for (Node root : parts) {
            root.all("tbl").stream().filter(table -> table.all("tr").isEmpty())
                    .forEach(table -> table.replaceWith(List.of()));
            if (edits.hasDecided()) {
                removeEmptyMoves(root, "moveFrom");
                removeEmptyMoves(root, "moveTo");
            }
            edits.tracking.assignIds(root);
        }
    }

    private static void removeEmptyMoves(Node root, String kind) {
        Map<String, Node> empty = new HashMap<>();
        root.visit(node -> {
            if (node.is(kind + "RangeStart")) {
                empty.put(node.get("id"), node);
            } else if (node.is(kind)) {
                empty.clear();
            } else if (node.is(kind + "RangeEnd") && empty.containsKey(node.get("id"))) {
                empty.remove(node.get("id")).replaceWith(List.of());
                node.replaceWith(List.of());
            }
        });
    }
}

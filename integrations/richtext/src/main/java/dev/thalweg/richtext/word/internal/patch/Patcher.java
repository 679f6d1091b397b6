package dev.thalweg.richtext.word.internal.patch;

import dev.thalweg.richtext.word.internal.patch.Fields.Field;
import dev.thalweg.richtext.word.internal.patch.Line.Leaf;
import dev.thalweg.richtext.word.internal.patch.Unit.Kind;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Changes the XML of a file so that rejecting the new changes gives its text, and accepting all gives another one. */
public final class Patcher {
    private final Edits edits;
    /* For the units in fields and drawings: the unit of the present text that follows their partner. */
    private final IdentityHashMap<Unit, Unit> followers = new IdentityHashMap<>();

    public Patcher(Tracking tracking, Content content) {
        edits = new Edits(tracking, content);
    }

    /** Tracks the differences. Paragraphs get them with {@link #finish}. */
    public void write(Node body, List<Unit> base, List<Unit> present) {
        edits.fields.read(body);
        Unit.visit(base, unit -> {
            Node note = unit.is(Kind.OBJECT) ? edits.content.note(unit) : null;
            if (note != null) {
                edits.fields.read(note);
            }
            edits.fields.add(unit);
        });
        Matching.match(base, present);
        findFollowers(present);
        separateChanged(base);
        edits.fields.all.stream().filter(Field::isIndivisible).forEach(field -> keepWhole(field.units));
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

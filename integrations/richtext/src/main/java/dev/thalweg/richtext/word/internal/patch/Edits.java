package dev.thalweg.richtext.word.internal.patch;

import dev.thalweg.richtext.word.internal.patch.Fields.Field;
import dev.thalweg.richtext.word.internal.patch.Line.Leaf;
import dev.thalweg.richtext.word.internal.patch.Unit.Change;
import dev.thalweg.richtext.word.internal.patch.Unit.Kind;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The changed paragraphs of a file, and the edits of single units. The elements stay as they are until the end. */
final class Edits {
    /* The editor does not show these, so a user who deletes their paragraph has not decided about them. */
    private static final Set<String> OBJECTS = Set.of("drawing", "pict", "object", "AlternateContent", "oMath",
            "oMathPara");
    private static final Set<String> LABELS = Set.of("footnoteRef", "endnoteRef");

    final Tracking tracking;
    final Content content;
    final Fields fields = new Fields();
    final Settlement settlement = new Settlement();
    /** The empty paragraphs of the file that the base leaves out. */
    final Set<Node> extra = new HashSet<>();
    /** The leaves for the units that only the present text has. */
    final IdentityHashMap<Unit, List<Leaf>> inserted = new IdentityHashMap<>();
    /** The deletions in the rows that only the present text has. A replaced row of the file has not been decided. */
    final Set<@Nullable Change> pendingInRows = new HashSet<>();
    /** The authors that {@link Columns} gives to a new table, and to its rows and cells. Null stands for a direct edit. */
    final Map<@Nullable Unit, @Nullable Change> replacements = new HashMap<>();
    /** The same for the rows, cells and notes of the replaced table. */
    final Map<@Nullable Node, @Nullable Change> replacedElements = new HashMap<>();
    private final Map<Node, Line> lines = new LinkedHashMap<>();

    Edits(Tracking tracking, Content content) {
        this.tracking = tracking;
        this.content = content;
    }

    static Node node(Unit unit) {
        if (unit.node == null) {
            throw outside();
        }
        return unit.node;
    }

    static Node paragraph(Node node) {
        Node paragraph = node.closest("p");
        if (paragraph == null) {
            throw outside();
        }
        return paragraph;
    }

    private static IllegalArgumentException outside() {
        return new IllegalArgumentException("the file is damaged: it has changed text outside of its paragraphs");
    }

    Line line(Node node) {
        return lines.computeIfAbsent(paragraph(node), Line::new);
    }

    /** Returns the properties that a paragraph has by now. */
    Node properties(Node paragraph) {
        Line line = lines.get(paragraph);
        return (line == null || line.mark.content == null ? paragraph : line.mark.content).child("pPr");
    }

    /** Returns the copy of a paragraph of the file whose properties may be changed. A new one needs no copy. */
    Node editable(Node paragraph) {
        return paragraph.index < 0 ? paragraph : Objects.requireNonNull(line(paragraph).mark.content);
    }

    private List<Leaf> leaves(Node node) {
        return line(node).leaves(node);
    }

    /** Returns the leaves of a character or an object of the base. Those of a reference are its whole field. */
    List<Leaf> leaves(Unit unit) {
        Node node = node(unit);
        List<Field> around = fields.around(node);
        if (unit.is(Kind.CHARACTER)) {
            return Line.isText(node) ? List.of(leaves(node).get(unit.offset)) : leaves(node);
        }
        return around.isEmpty() || around.getFirst().units.size() > 1 || !around.getFirst().isInOneParagraph()
                ? leaves(node)
                : around.getFirst().members.stream().flatMap(member -> leaves(member).stream()).distinct().toList();
    }

    /** Returns the leaf after which something precedes a unit of the base, and the fields that begin with it. */
    Leaf before(Unit unit) {
        if (unit.is(Kind.MARK)) {
            return line(node(unit)).mark.previous;
        }
        Leaf first = leaves(unit).getFirst();
        for (Field field : fields.around(unit.node)) {
            if (field.isIndivisible() && field.units.getFirst().equals(unit)) {
                first = leaves(field.members.getFirst()).getFirst();
            }
        }
        return first.previous;
    }

    /** Returns the last leaf of a unit of the base, and of the fields that end with it. */
    Leaf after(Unit unit) {
        Leaf last = leaves(unit).getLast();
        for (Field field : fields.around(unit.node)) {
            if ((field.isIndivisible() || field.struck) && field.isInOneParagraph()
                    && field.units.getLast().equals(unit)) {
                last = leaves(field.members.getLast()).getLast();
            }
        }
        return last;
    }

    /** Tracks the deletion of a character or an object, with its note and the fields that have nothing else. */
    void strike(Unit unit, @Nullable Change change) {
        leaves(unit).forEach(leaf -> strike(leaf, change));
        editing(node(unit));
        Node note = unit.is(Kind.OBJECT) ? content.note(unit) : null;
        if (note != null) {
            strikeAll(note, change);
        }
        fields.around(unit.node).forEach(field -> field.struck = true);
        countDeleted(unit, change);
    }

    /** Removes a character or an object without tracking, as the {@link Settlement} allows. */
    void remove(Unit unit) {
        line(node(unit)).decided = true;
        leaves(unit).forEach(Leaf::clear);
        removeNote(unit);
        countDeleted(unit, null);
    }

    /** Tracks another shown text of a reference. */
    void relabel(Unit reference, String label) {
        List<Leaf> result = leaves(reference).stream().filter(
                leaf -> leaf.run != null && (leaf.content == null || leaf.is("noBreakHyphen") || leaf.is("tab")))
                .toList();
        List<Leaf> shown = result.stream().filter(leaf -> !leaf.isIn(Tracking.DELETIONS)).toList();
        if (shown.isEmpty() || reads(shown, label)) {
            return;
        }
        List<Leaf> original = result.stream().filter(leaf -> !leaf.isIn(Tracking.INSERTIONS)).toList();
        boolean revises = reference.traits.values().has(Content.RENUMBERED);
        if (revises && reads(original, label)) {
            original.forEach(leaf -> leaf.unwrap(Tracking.DELETIONS));
        } else {
            Leaf last = shown.getLast();
            Leaf added = last.append(new Leaf(last.path, last.run, Node.text("t", label), ' '));
            shown.forEach(leaf -> strike(leaf, null));
            added.unwrap(Tracking.INSERTIONS);
            added.wrap(tracking.wrapper("ins", null));
        }
        result.stream().filter(leaf -> revises && !original.contains(leaf)).forEach(Leaf::clear);
    }

    /* Word begins the shown text with a mark for its direction. */
    private static boolean reads(List<Leaf> leaves, String label) {
        return leaves.stream().map(leaf -> String.valueOf(leaf.character)).collect(Collectors.joining())
                .replaceAll("[\u200E\u200F]", "").equals(label);
    }

    /** Withdraws our deletion of a character outside of fields. */
    void restore(Unit unit) {
        leaves(unit).forEach(leaf -> leaf.unwrap(Tracking.DELETIONS));
    }

    /** Withdraws our deletion of a whole paragraph. */
    void restore(Node paragraph) {
        Line line = line(paragraph);
        line.after(line.start).forEach(leaf -> leaf.unwrap(Tracking.DELETIONS));
        editable(paragraph).child("pPr").child("rPr").without(Tracking.DELETIONS);
    }

    /** Returns whether the paragraph of an element of the file is written again. */
    boolean isChanged(Node node) {
        return lines.containsKey(node.closest("p"));
    }

    void removeNote(Unit unit) {
        Node note = unit.is(Kind.OBJECT) ? content.note(unit) : null;
        if (note != null && note.parent().children().contains(note)) {
            note.replaceWith(List.of());
        }
    }

    private void countDeleted(Unit unit, @Nullable Change change) {
        for (Field field : fields.around(unit.node)) {
            field.deleted++;
            if (field.deleted == field.units.size() && field.struck) {
                field.members.forEach(member -> strike(member, change));
            } else if (field.deleted == field.units.size()) {
                field.members.stream().flatMap(member -> leaves(member).stream())
                        .filter(leaf -> leaf.isIn(Tracking.WRAPPERS)).forEach(Leaf::clear);
            }
        }
    }

    /** Accepts the other side's insertion of a character or an object. */
    void accept(Unit unit) {
        line(node(unit)).decided = true;
        for (Leaf leaf : leaves(unit)) {
            leaf.unwrap(Tracking.INSERTIONS);
            // The suggestion had the formats that its author gave it afterwards.
            if (leaf.run != null) {
                leaf.run.child("rPr").without("rPrChange");
            }
        }
        for (Field field : fields.around(unit.node)) {
            if (++field.accepted == field.units.size()) {
                field.members.forEach(this::accept);
            }
        }
        Node note = unit.is(Kind.OBJECT) ? content.note(unit) : null;
        if (note != null) {
            LABELS.forEach(label -> note.all(label).forEach(this::accept));
        }
    }

    private void accept(Node member) {
        leaves(member).forEach(leaf -> leaf.unwrap(Tracking.INSERTIONS));
    }

    private void strike(Node member, @Nullable Change change) {
        if (member.is("fldSimple")) {
            line(member).expand(member);
        }
        leaves(member).forEach(leaf -> strike(leaf, change));
    }

    void strike(Leaf leaf, @Nullable Change change) {
        if (leaf.run != null && !leaf.isIn(Tracking.DELETIONS) && !leaf.is("commentReference")) {
            Node deletion = tracking.wrapper("del", change);
            // As in Word. LibreOffice would show the insertion and the deletion of one author as plain text.
            if (leaf.content == null && leaf.path.stream()
                    .anyMatch(other -> other.is("ins") && other.get("author").equals(deletion.get("author")))) {
                leaf.clear();
            } else {
                leaf.wrap(deletion);
            }
        }
    }

    void strikeMark(Node paragraph, @Nullable Change change) {
        Node properties = editable(paragraph).ensure("pPr").ensure("rPr");
        if (!properties.has("del") && !properties.has("moveFrom")) {
            properties.put(tracking.element("del", change));
        }
    }

    /** Tracks the deletion of the extra paragraphs after one that is joined to the next. */
    void strikeExtra(Node paragraph, @Nullable Change change) {
        if (!extra.isEmpty()) {
            paragraph.parent().children().stream().filter(next -> next.is("p") && next.index > paragraph.index)
                    .takeWhile(next -> extra.contains(next) && !next.child("pPr").has("sectPr"))
                    .forEach(next -> strikeMark(next, change));
        }
    }

    /** Tracks the deletion of what the text does not show of a deleted paragraph, such as hidden words. */
    void strikeRest(Node paragraph, @Nullable Change change) {
        Line line = line(paragraph);
        for (Leaf leaf : line.after(line.start)) {
            Node node = leaf.content;
            if (leaf.isIn(Tracking.DELETIONS) || leaf.path.stream().anyMatch(wrapper -> wrapper.index < 0)) {
                continue;
            }
            if (node != null && OBJECTS.contains(node.name)) {
                content.omit("object", "stays although its paragraph is deleted");
            } else if (node == null || !(LABELS.contains(node.name) || (node.is("br") && !node.get("type").isEmpty())
                    || !fields.around(node).stream().limit(1).allMatch(Field::isIndivisible))) {
                strike(leaf, change);
            }
        }
    }

    /** Tracks the deletion of a whole note, table or row. */
    void strikeAll(Node node, @Nullable Change outer) {
        Change change = replacedElements.getOrDefault(node, outer);
        if (node.is("p")) {
            Line line = line(node);
            node.all("fldSimple").stream().filter(field -> paragraph(field).equals(node)).forEach(line::expand);
            line.after(line.start).forEach(leaf -> strike(leaf, change));
            strikeMark(node, change);
            return;
        } else if (node.is("tr") && !node.child("trPr").has("del")) {
            node.ensure("trPr").put(tracking.element("del", change));
        }
        node.children().forEach(child -> strikeAll(child, change));
    }

    /** Takes care of the content controls around a place whose words change. */
    void editing(Node place) {
        for (Node control = place.closest("sdt"); control != null; control = control.parent().closest("sdt")) {
            Node properties = control.child("sdtPr").without("showingPlcHdr");
            if (properties.has("dataBinding")) {
                content.omit("field", "Word can fill a changed content control with its old value again: "
                        + properties.child("alias").get("val"));
            }
        }
    }

    boolean hasDecided() {
        return lines.values().stream().anyMatch(line -> line.decided);
    }

    void finish() {
        // A line must end before the one that continues it.
        lines.values().stream().sorted(Comparator.comparingInt(line -> line.host.index)).forEach(Line::finish);
    }
}

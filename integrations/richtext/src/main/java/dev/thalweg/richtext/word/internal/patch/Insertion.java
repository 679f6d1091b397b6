package dev.thalweg.richtext.word.internal.patch;

import dev.thalweg.json.JsonObject;
import dev.thalweg.richtext.word.internal.patch.Content.Model;
import dev.thalweg.richtext.word.internal.patch.Line.Leaf;
import dev.thalweg.richtext.word.internal.patch.Unit.Change;
import dev.thalweg.richtext.word.internal.patch.Unit.Kind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Adds consecutive new units at a place. */
final class Insertion {
    private final Edits edits;
    private final Formats formats;
    private final Node container;
    private final @Nullable Change inherited;
    /** The leaf after which the next one is added. */
    Leaf cursor = new Leaf(List.of(), null, null, ' ');
    /* The elements around the place that new words can be in, and the address of the link among them. */
    private List<Node> path = List.of();
    private String link = "";

    Insertion(Edits edits, Formats formats, Node container, @Nullable Change inherited) {
        this.edits = edits;
        this.formats = formats;
        this.container = container;
        this.inherited = inherited;
    }

    /** @param replaces whether the previous unit is deleted, so that new words belong into its content control */
    void moveTo(Leaf leaf, @Nullable Unit previous, boolean replaces) {
        cursor = leaf;
        link = previous == null ? "" : previous.traits.link();
        path = previous == null ? List.of()
                : leaf.path.stream().filter(wrapper -> replaces || leaf.next.path.contains(wrapper))
                        .filter(wrapper -> !wrapper.is("fldSimple")
                                && !List.of(Tracking.WRAPPERS).contains(wrapper.name))
                        .toList();
        path.forEach(edits::editing);
    }

    private @Nullable Change change(Unit unit) {
        return unit.isInserted() ? unit.traits.changes().insertion() : inherited;
    }

    /**
     * Adds characters and objects. Struck ones are left out, because neither decision of the other side would keep them.
     *
     * @param models the units of the base whose runs they may look like, best first
     */
    void words(List<Unit> units, List<Unit> models) {
        List<Unit> wanted = units.stream().filter(unit -> !unit.isDeleted()).toList();
        for (int from = 0, to = 1; from < wanted.size(); from = to++) {
            Unit first = wanted.get(from);
            while (to < wanted.size() && wanted.get(to).traits.equals(first.traits)) {
                to++;
            }
            List<Unit> characters = models.stream().filter(model -> model.is(Kind.CHARACTER)).toList();
            Node run = Stream.concat(
                    characters.stream().filter(model -> model.traits.format().equals(first.traits.format())),
                    characters.stream()).findFirst().map(model -> Edits.node(model).closest("r")).orElse(null);
            add(wanted.subList(from, to), run);
        }
    }

    private void add(List<Unit> units, @Nullable Node run) {
        Unit first = units.getFirst();
        String address = first.traits.link();
        List<Node> around = new ArrayList<>(
                path.stream().takeWhile(wrapper -> !wrapper.is("hyperlink") || address.equals(link)).toList());
        // Unlike the element for a link, a field can be tracked.
        boolean field = !address.isEmpty() && around.stream().noneMatch(wrapper -> wrapper.is("hyperlink"));
        around.add(edits.tracking.wrapper("ins", change(first)));
        String title = first.is(Kind.CHARACTER) ? first.traits.key().replaceAll("[\"\\\\]", "'") : "";
        if (field) {
            Fields.start(" HYPERLINK \"" + address + (title.isEmpty() ? "" : "\" \\o \"" + title) + "\" ")
                    .forEach(code -> append(around, Node.of("r"), code, ' '));
        }
        for (Unit unit : units) {
            List<Leaf> leaves = new ArrayList<>(1);
            if (unit.is(Kind.OBJECT)) {
                edits.content.object(unit, container).forEach(child -> leaves.add(append(around, run, child, ' ')));
            } else {
                leaves.add(append(around, run, element(unit.character), unit.character));
            }
            edits.inserted.put(unit, leaves);
            formats.add(unit);
            if (unit.node != null) {
                new Story(edits, List.of(), unit.children(), unit.node, unit.node, change(unit)).write();
            }
        }
        if (field) {
            append(around, Node.of("r"), Fields.end(), ' ');
        }
    }

    private static @Nullable Node element(char character) {
        return switch (character) {
            case '\t' -> Node.of("tab");
            case '\u2028' -> Node.of("br");
            case '\u2011' -> Node.of("noBreakHyphen");
            case '\u00AD' -> Node.of("softHyphen");
            default -> null;
        };
    }

    private Leaf append(List<Node> around, @Nullable Node run, @Nullable Node content, char character) {
        cursor = cursor.append(new Leaf(around, run, content, character));
        return cursor;
    }

    /**
     * Adds a paragraph mark.
     *
     * @param divided the paragraph of the file that it splits, or null if it ends a new one
     * @param has     the format of that paragraph
     */
    void mark(Unit unit, @Nullable Node divided, JsonObject has, String words, Node near) {
        Node paragraph = Node.of("p");
        Node properties;
        if (divided == null) {
            Model model = edits.content.model(unit.traits.format(), words, near);
            Node given = model.paragraph().child("pPr");
            properties = edits.content.paragraph(given, model.format(), unit.traits.format(), near)
                    .without("pageBreakBefore").put(given.child("rPr").copy());
            formats.model(model.paragraph().all("r").stream().max(Comparator.comparingInt(
                    run -> run.child("t").text().length())).orElse(properties));
        } else {
            properties = edits.properties(divided).copy().without("sectPr");
            if (properties.has("pageBreakBefore")) {
                edits.tracking.change(edits.editable(divided), properties.copy().without("pageBreakBefore"),
                        change(unit));
            }
        }
        properties.ensure("rPr").without(Tracking.WRAPPERS).without("vanish", "specVanish", "rPrChange")
                .put(edits.tracking.element("ins", change(unit)));
        if (unit.traits.format().has(Content.HIDDEN)) {
            properties.child("rPr").put(Node.of("vanish"));
        }
        edits.inserted.put(unit, List.of(append(List.of(), null, paragraph.add(properties), ' ')));
        formats.end(paragraph, divided == null ? unit.traits.format() : has, unit, true);
        path = List.of();
    }

    /** @param replaced the deleted table that it follows */
    void table(Unit table, @Nullable Unit replaced) {
        Node element = (replaced == null ? edits.content.table()
                : Node.of("tbl").add(Edits.node(replaced).child("tblPr").copy().without("tblPrChange", "tblLayout")));
        append(List.of(), null, element, ' ');
        // Until the end, the table must know the part that it is in.
        element.placeIn(container);
        new Tables(edits).fill(element, table, replaced, inherited);
    }

    /**
     * Adds an empty paragraph, without which Word would join two tables.
     *
     * @param temporary whether one of the tables vanishes with either decision, and so can the paragraph
     * @param table     the new one
     */
    void separator(boolean temporary, Unit table) {
        Change change = edits.replacements.getOrDefault(table, inherited);
        Node paragraph = Node.of("p");
        paragraph.ensure("pPr").ensure("rPr").put(edits.tracking.element("ins", change));
        if (temporary) {
            edits.strikeMark(paragraph, change);
        }
        append(List.of(), null, paragraph, ' ');
    }
}

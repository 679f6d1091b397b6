package dev.thalweg.richtext.word.internal.patch;

import dev.thalweg.json.JsonObject;
import dev.thalweg.richtext.word.internal.patch.Line.Leaf;
import dev.thalweg.richtext.word.internal.patch.Unit.Change;
import dev.thalweg.richtext.word.internal.patch.Unit.Changes;
import dev.thalweg.richtext.word.internal.patch.Unit.Kind;
import dev.thalweg.richtext.word.internal.read.Owner;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Gives paragraphs their formats, and then their runs, whose properties depend on the style of the paragraph. */
final class Formats {
    private final Edits edits;
    /* The characters and objects of the present text since the last paragraph mark of the file. */
    private final List<Unit> units = new ArrayList<>();
    /* The changed copies of runs, which adjacent characters share. */
    private final Map<List<?>, Node> runs = new HashMap<>();
    /* The run that new words look like if they have no neighbour. */
    private Node model = Node.of("r");
    /* A struck mark. Word gives joined paragraphs the format of the last one, and the text that of the first. */
    private @Nullable Unit joined;
    /* Whether a hidden mark has already got the format of the present paragraph. */
    private boolean begun;

    Formats(Edits edits) {
        this.edits = edits;
    }

    void add(Unit unit) {
        units.add(unit);
    }

    /** Returns whether the present paragraph has nothing so far that stays. */
    boolean isEmpty() {
        return !begun && units.stream().allMatch(Unit::isDeleted);
    }

    boolean isJoined() {
        return joined != null;
    }

    void join(Unit mark) {
        joined = joined != null || isEmpty() ? joined : mark;
    }

    void model(Node run) {
        model = run;
    }

    /**
     * Ends a paragraph of the file.
     *
     * @param mark    that of the present paragraph
     * @param visible false if the present paragraph continues after a hidden mark
     */
    void end(Node paragraph, JsonObject has, Unit mark, boolean visible) {
        boolean joins = joined != null && !mark.isDeleted();
        Unit wanted = joins ? Objects.requireNonNull(joined) : mark;
        JsonObject format = wanted.traits.format();
        // What continues a line must have no number or heading of its own.
        JsonObject own = begun ? JsonObject.EMPTY : format;
        if (!edits.content.isSame(Kind.MARK, has, own)) {
            Changes changes = wanted.traits.changes();
            Node properties = edits.content.paragraph(edits.properties(paragraph), has, own, place(paragraph));
            Change ofJoin = wanted.partner != null && wanted.partner.isDeletedBy(Owner.THEIRS) ? null
                    : changes.deletion();
            edits.tracking.change(edits.editable(paragraph), properties, joins ? ofJoin : author(wanted));
        }
        if (paragraph.index >= 0) {
            model = paragraph.child("pPr");
        }
        runs(paragraph, format);
        joined = joins ? null : joined;
        begun = !visible || (begun && joined != null);
    }

    /* If the base already has their new paragraph or their format, a difference from it is a direct edit. */
    private @Nullable Change author(Unit mark) {
        Unit base = mark.partner;
        Change format = mark.traits.changes().format();
        if (format == null) {
            return base == null || base.isInsertedBy(Owner.OURS) ? mark.traits.changes().insertion() : null;
        }
        Change known = base == null ? null : base.traits.changes().format();
        return known != null && edits.tracking.isTheirs(known) && known.author().equals(format.author())
                && (known.time() == 0 || known.time() == format.time()) ? null : format;
    }

    /* A new paragraph is not yet in the file, but its words can be. */
    private Node place(Node paragraph) {
        return paragraph.index >= 0 ? paragraph
                : units.stream().filter(unit -> Story.isKept(unit.partner))
                        .map(unit -> Edits.node(Objects.requireNonNull(unit.partner))).findFirst().orElse(paragraph);
    }

    void runs(Node paragraph, JsonObject format) {
        Node properties = edits.properties(paragraph);
        Map<Node, Boolean> restyled = new HashMap<>();
        for (Unit unit : units) {
            List<Leaf> leaves = edits.inserted.get(unit);
            UnaryOperator<Node> wanted = run -> edits.content.run(run.child("rPr"), unit, properties, format);
            if (leaves != null) {
                for (Leaf leaf : leaves) {
                    Node run = copy(leaf.run == null ? model : leaf.run, unit,
                            old -> Node.of("r").put(wanted.apply(old)));
                    leaf.run = unit.is(Kind.OBJECT) ? run.copy() : run;
                }
            } else if (!unit.isDeleted()) {
                Unit base = Objects.requireNonNull(unit.partner);
                Change change = unit.traits.changes().format();
                Node own = base.node == null || !base.is(Kind.CHARACTER) ? null : base.node.closest("p");
                if (!edits.content.isSame(Kind.CHARACTER, base.traits.format(), unit.traits.format()) || (own != null
                        && restyled.computeIfAbsent(own, key -> !style(key.child("pPr")).equals(style(properties))))) {
                    change(base, unit, run -> {
                        Node changed = run.shell();
                        edits.tracking.change(changed, wanted.apply(run), change);
                        return changed;
                    });
                } else if (change == null && edits.tracking.isTheirs(base.traits.changes().format())) {
                    change(base, unit, run -> run.shell().put(run.child("rPr").copy().without("rPrChange")));
                }
            }
        }
        units.clear();
        runs.clear();
    }

    private static String style(Node properties) {
        return properties.child("pStyle").get("val");
    }

    private void change(Unit base, Unit unit, UnaryOperator<Node> change) {
        for (Leaf leaf : edits.leaves(base)) {
            leaf.run = leaf.run == null || leaf.isIn(Tracking.DELETIONS) ? leaf.run : copy(leaf.run, unit, change);
        }
    }

    private Node copy(Node run, Unit unit, UnaryOperator<Node> change) {
        return runs.computeIfAbsent(List.of(run, unit.traits, edits.inserted.containsKey(unit)),
                key -> change.apply(run));
    }
}

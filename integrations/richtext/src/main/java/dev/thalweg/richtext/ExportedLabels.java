package dev.thalweg.richtext;

import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.richtext.BlockMatch.Link;
import dev.thalweg.richtext.internal.Attributes;
import dev.thalweg.richtext.internal.Block;
import dev.thalweg.richtext.internal.Clause;
import dev.thalweg.richtext.internal.ClauseCounters;
import dev.thalweg.richtext.internal.ComputedLabels;
import dev.thalweg.richtext.internal.Container;
import dev.thalweg.richtext.internal.PlannedBlock;
import dev.thalweg.richtext.internal.Run;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Takes the computed labels out of the versions that a {@link Revision} merges, so that they never become text.
 *
 * <p>In HTML and Markdown, the label of a block is the start of its words. It is one if the corresponding block of the
 * text or of the original has one, whatever its numbers are now. In a new block, it is one if it fits a list before it.
 */
final class ExportedLabels {
    /** The attribute of a block in the tree. */
    static final String LABEL = "thalwegLabel";

    /* These bound the work for each block. */
    private static final int MAX_PATTERNS = 200;
    private static final int RECENT_LISTS = 4;

    /** What the start of a block stands for. */
    private record Label(int length, @Nullable Clause clause) {
        /** The length of a label such as "1." that Markdown has read as the marker of a list item. */
        static final int LIST_MARKER = -1;
        static final Label NONE = new Label(0, null);
    }

    final List<Block> original;
    final List<Block> revised;
    private final Format format;
    private final LabelPatterns patterns = new LabelPatterns();
    private final List<Pattern> anyLabel;
    private final Set<String> ids = new HashSet<>();

    ExportedLabels(Format format, List<Block> before, List<Block> after, List<Block> stored) {
        this.format = format;
        List<Clause> clauses = stored.stream().map(block -> Clause.of(block.marker)).filter(Objects::nonNull).toList();
        anyLabel = Stream.concat(Stream.of(LabelPatterns.NOTE),
                clauses.stream().distinct().limit(MAX_PATTERNS).map(patterns::of)).toList();
        for (Block block : stored) {
            Stream.of(Clause.ID, ComputedLabels.NOTE_ID).map(key -> Attributes.string(block.marker, key))
                    .filter(Objects::nonNull).forEach(ids::add);
            block.runs.stream().map(ExportedLabels::named).filter(Objects::nonNull).forEach(ids::add);
        }
        List<Block> first = before.stream().map(this::withPlainEmbeds).toList();
        List<Block> second = after.stream().map(this::withPlainEmbeds).toList();
        if (format == Format.JSON || stored.stream().allMatch(block -> block.label().isEmpty())) {
            original = first;
            revised = second;
            return;
        }
        List<Block> shown = format.expressible(stored);
        List<Label> storedLabels = shown.stream().map(block -> new Label(block.prefix().length(),
                block.label().isEmpty() || block.isInNote() ? null : Clause.of(block.marker))).toList();
        List<Block> exported = shown.stream().map(Block::withLabelAsText).toList();
        List<Label> firstLabels = labels(first, exported, storedLabels, clauses);
        original = without(first, firstLabels);
        revised = without(second, labels(second, first, firstLabels, clauses));
    }

    /* Returns the id that a reference or a note has. */
    private static @Nullable String named(Run run) {
        return !ComputedLabels.isLabelled(run.embed()) ? null : Attributes.string(run.attributes(),
                run.embed().equals(ComputedLabels.NOTE) ? ComputedLabels.ID : ComputedLabels.TARGET);
    }

    /* HTML and Markdown have no ids of blocks, so what refers to another text can only keep its label, as words. */
    private Block withPlainEmbeds(Block block) {
        Block plain = new Block(block.schema, Attributes.without(block.marker, "$." + LABEL), block.path);
        for (Run run : block.runs) {
            String id = named(run);
            plain.runs.add(id == null && !run.embed().equals(ComputedLabels.NOTE) ? run
                    : id == null || format == Format.JSON || ids.contains(id)
                            ? new Run(run.text(), Attributes.without(run.attributes(), ComputedLabels.LABEL))
                            : new Run(run.label(), run.marks()));
        }
        plain.runs.removeIf(run -> run.text().isEmpty());
        return plain;
    }

    private static List<Block> without(List<Block> blocks, List<Label> labels) {
        List<Block> result = new ArrayList<>();
        for (int i = 0; i < blocks.size(); i++) {
            Label label = labels.get(i);
            Block rest = LabelPatterns.without(blocks.get(i), Math.max(0, label.length));
            Block block = new Block(rest.schema,
                    label.clause == null ? rest.marker : rest.marker.with(Clause.NUMBER, label.clause.toJson()),
                    label.length == Label.LIST_MARKER ? List.of() : rest.path);
            block.runs.addAll(rest.runs);
            result.add(block);
        }
        return result;
    }

    private List<Label> labels(List<Block> blocks, List<Block> earlier, List<Label> earlierLabels,
            List<Clause> stored) {
        Map<Integer, Integer> partners = partners(blocks, earlier);
        Lists lists = new Lists(stored);
        List<Label> labels = new ArrayList<>();
        for (int i = 0; i < blocks.size(); i++) {
            Integer partner = partners.get(i);
            Block block = blocks.get(i);
            Label label = !Clause.TYPES.contains(block.type) ? Label.NONE
                    : partner == null ? lists.guess(LabelPatterns.start(block))
                            : label(block, earlier.get(partner), earlierLabels.get(partner), lists);
            if (label.clause != null) {
                lists.add(label.clause);
            }
            labels.add(label);
        }
        return labels;
    }

    private Label label(Block block, Block partner, Label known, Lists lists) {
        String start = LabelPatterns.start(block);
        String other = LabelPatterns.start(partner);
        Clause clause = known.clause;
        if (known.length <= 0) {
            // Numbers that were typed stay text.
            return anyLength(other) > 0 ? Label.NONE : lists.guess(start);
        } else if (clause == null) {
            return new Label(LabelPatterns.length(LabelPatterns.NOTE, start), null);
        }
        String earlier = other.substring(0, Math.min(known.length, other.length())).stripTrailing();
        int length = LabelPatterns.length(earlier, clause.format().tight(), start);
        length = length > 0 ? length : patterns.length(clause, start);
        if (length > 0) {
            return new Label(length, clause);
        } else if (partner.path.isEmpty() && block.path.size() == 2
                && block.path.getFirst().type().equals("orderedList") && patterns.length(clause, "1. ") > 0) {
            return new Label(Label.LIST_MARKER, clause);
        }
        lists.prefer(clause);
        return lists.guess(start);
    }

    private int anyLength(String start) {
        return anyLabel.stream().mapToInt(pattern -> LabelPatterns.length(pattern, start)).max().orElse(0);
    }

    /* Returns the indexes of the corresponding blocks. They are compared without all that looks like a label. */
    private Map<Integer, Integer> partners(List<Block> blocks, List<Block> earlier) {
        List<Block> own = blocks.stream().map(this::bare).toList();
        List<Block> others = earlier.stream().map(this::bare).toList();
        Map<Integer, Integer> partners = new HashMap<>();
        for (Link link : BlockMatch.links(others, own, format)) {
            partners.put(link.otherFrom(), link.from());
        }
        Set<Integer> linked = new HashSet<>(partners.values());
        Map<String, Integer> left = new HashMap<>();
        IntStream.range(0, others.size()).filter(i -> !linked.contains(i))
                .forEach(i -> left.put(BlockMatch.text(others.get(i), format), i));
        // What remains with the same words was moved.
        IntStream.range(0, own.size())
                .forEach(i -> partners.computeIfAbsent(i, absent -> left.remove(BlockMatch.text(own.get(i), format))));
        return partners;
    }

    private Block bare(Block block) {
        return LabelPatterns.without(block, anyLength(LabelPatterns.start(block)));
    }

    /** The lists of the clauses so far, to which a new label can belong. */
    private final class Lists {
        private final ClauseCounters counters = new ClauseCounters();
        private final SequencedMap<String, Clause> last = new LinkedHashMap<>();

        Lists(List<Clause> stored) {
            stored.stream().limit(1).forEach(this::prefer);
        }

        void add(Clause clause) {
            counters.next(clause);
            prefer(clause);
        }

        void prefer(Clause clause) {
            last.putFirst(clause.list(), clause);
        }

        /* The next label of a level tells "(i)" after "(h)" from "(i)" after "(a)". Otherwise the nearest level counts. */
        Label guess(String start) {
            List<Clause> candidates = last.values().stream().limit(RECENT_LISTS).flatMap(this::levels).toList();
            for (Clause clause : candidates) {
                int length = LabelPatterns.length(counters.peek(clause).label(), clause.format().tight(), start);
                if (length > 0 && !continuesSentence(start, length)) {
                    return new Label(length, clause);
                }
            }
            for (Clause clause : candidates) {
                int length = patterns.length(clause, start);
                if (length > 0 && !continuesSentence(start, length)) {
                    return new Label(length, clause);
                }
            }
            return Label.NONE;
        }

        private Stream<Clause> levels(Clause clause) {
            int own = clause.level();
            return Stream.of(IntStream.of(own, own + 1), IntStream.range(0, own).map(i -> own - 1 - i),
                    IntStream.range(own + 2, Clause.LEVELS)).flatMap(IntStream::boxed)
                    .filter(level -> level < clause.formats().size()).map(level -> clause.at(level, false));
        }
    }

    /* As in "1.5 million" and "First of all". */
    private static boolean continuesSentence(String start, int length) {
        String label = start.substring(0, length).stripTrailing();
        String rest = start.substring(length).stripLeading();
        return !label.isEmpty() && Character.isLetterOrDigit(label.charAt(label.length() - 1)) && !rest.isEmpty()
                && (Character.isLowerCase(rest.charAt(0)) || rest.charAt(0) == ',');
    }

    /** Gives new clauses their ids. A new block between those of notes belongs to the note before it. */
    static List<PlannedBlock> completed(List<PlannedBlock> plan) {
        List<PlannedBlock> result = new ArrayList<>();
        for (int i = 0, next = 0; i < plan.size(); i++) {
            PlannedBlock planned = plan.get(i);
            while (next < plan.size() && (next <= i || plan.get(next).source == null)) {
                next++;
            }
            JsonObject marker = planned.marker;
            String note = i == 0 ? null : ComputedLabels.noteOf(result.getLast().marker);
            if (planned.source == null && note != null && !marker.has(ComputedLabels.NOTE_ID) && next < plan.size()
                    && plan.get(next).marker.has(ComputedLabels.NOTE_ID)) {
                marker = marker.with(ComputedLabels.NOTE_ID, JsonValue.of(note));
            }
            if (marker.has(Clause.NUMBER) && !marker.has(Clause.ID)
                    && (planned.source == null || !planned.source.marker.has(Clause.NUMBER))) {
                marker = marker.with(Clause.ID, JsonValue.of(Container.newId()));
            }
            result.add(planned.with(marker));
        }
        return result;
    }
}

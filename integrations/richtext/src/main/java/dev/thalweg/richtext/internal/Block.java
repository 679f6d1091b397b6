package dev.thalweg.richtext.internal;

import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.richtext.internal.Container.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** A paragraph, heading, image or other block with its containers. A document is a list of these. */
public final class Block {
    public static final JsonObject PARAGRAPH = JsonObject.of(Schema.BLOCK, JsonValue.of("paragraph"));
    public static final JsonObject SUMMARY = JsonObject.of(Schema.BLOCK, JsonValue.of(Schema.SUMMARY));

    private static final Pattern LINE_ENDS = Pattern.compile("[\\n\\r\\u2028\\uFFFC]");

    /** An unknown entry of {@code $in}, inside {@code depth} known containers. */
    public record Unknown(int depth, JsonObject entry) {}

    public final Schema schema;
    /** The attributes of the start marker. */
    public final JsonObject marker;
    /** The type that is shown. */
    public final String type;
    /** The containers, outermost first. */
    public final List<Container> path;
    /** The content, including what is hidden. */
    public final List<Run> runs = new ArrayList<>();
    /** The stored entries for {@link #path}; none if the marker is not stored. */
    public List<JsonObject> entries = List.of();
    public List<Unknown> unknown = List.of();
    public int markerAt = Run.NOT_STORED;
    public int newlineAt = Run.NOT_STORED;
    /** The block that it follows in the stored text, if {@link MergedCells} shows it elsewhere. */
    public @Nullable Block storedAfter;
    /** Whether it is shown before a block that is stored earlier, as a part of one of the {@link DividedRows}. */
    public boolean displaced;
    /** Whether it lacks a delimiter, and {@link CellKeys} has placed it. */
    public boolean inferred;
    /** The labels of the text that the block was read from. */
    public ComputedLabels labels = ComputedLabels.NONE;

    public Block(Schema schema, JsonObject marker, List<Container> path) {
        this.schema = schema;
        this.marker = marker;
        this.path = new ArrayList<>(path);
        String stored = Attributes.string(marker, Schema.BLOCK, "");
        boolean shown = stored.equals(Schema.SUMMARY)
                ? !path.isEmpty() && (path.getLast().kind == Kind.DETAILS || path.getLast().kind == Kind.OTHER)
                : Schema.TEXT_BLOCKS.contains(stored) || Schema.ATOMS.contains(stored) || schema.showsOwn(stored);
        type = shown ? stored : "paragraph";
    }

    public JsonObject attributes() {
        return schema.attributes(type, marker, "$.");
    }

    /** Returns the containers of content that follows a block without a marker of its own. */
    public static List<Container> pathAfter(List<Container> path) {
        return !path.isEmpty() && path.getLast().kind == Kind.DETAILS ? path.subList(0, path.size() - 1) : path;
    }

    /** Returns the position of the first stored character. A block that only a repair has added has none. */
    public int start() {
        return markerAt != Run.NOT_STORED ? markerAt : runs.isEmpty() ? newlineAt : runs.getFirst().at();
    }

    /** Returns the position after the last stored character. */
    public int end() {
        return newlineAt != Run.NOT_STORED ? newlineAt + 1
                : runs.isEmpty() ? markerAt + 1 : runs.getLast().at() + runs.getLast().text().length();
    }

    public boolean isCode() {
        return type.equals("codeBlock");
    }

    /** Returns whether the type has no content. */
    public boolean isAtom() {
        return Schema.ATOMS.contains(type);
    }

    public boolean isInNote() {
        return ComputedLabels.noteOf(marker) != null;
    }

    /** Returns whether this is part of a note that the text no longer refers to. */
    public boolean isOrphan() {
        String note = ComputedLabels.noteOf(marker);
        return note != null && markerAt != Run.NOT_STORED && !labels.hasNote(note);
    }

    /** Returns the number of the clause or the note that this begins, as exports show it, or the empty string. */
    public String label() {
        String label = Clause.TYPES.contains(type) ? oneLine(labels.at(markerAt)) : "";
        return isInNote() && !label.isEmpty() ? "[" + label + "]" : label;
    }

    /** Returns the label with the space that separates it from the content. */
    public String prefix() {
        String label = label();
        Clause clause = label.isEmpty() || isInNote() ? null : Clause.of(marker);
        return label.isEmpty() || runs.isEmpty() || isSpace(runs.getFirst().text().charAt(0))
                && !runs.getFirst().isLineBreak() || clause != null && clause.format().tight() ? label : label + " ";
    }

    /** Returns a block whose content begins with the label of this one. */
    public Block withLabelAsText() {
        if (label().isEmpty()) {
            return this;
        }
        Block block = new Block(schema, marker, path);
        block.labels = labels;
        block.runs.add(new Run(prefix(), JsonObject.EMPTY));
        block.runs.addAll(runs);
        return block;
    }

    public boolean shows(Run run) {
        return !run.isMarker() || !isCode() && !type.equals(Schema.SUMMARY) && schema.showsEmbed(run);
    }

    /** Returns the content that is shown, with only valid marks and attributes. */
    public List<Run> shownRuns() {
        return runs.stream().filter(this::shows).map(this::shown).toList();
    }

    public Run shown(Run run) {
        JsonObject marks = schema.marks(run.attributes());
        if (!run.isMarker()) {
            return new Run(run.text(), marks, run.at());
        }
        JsonObject embed = schema.marker(Schema.EMBED, run.embed(), run.embedAttributes());
        if (ComputedLabels.isLabelled(run.embed()) && run.at() != Run.NOT_STORED) {
            embed = embed.with(ComputedLabels.LABEL, JsonValue.of(oneLine(labels.at(run.at()))));
        }
        return new Run(run.text(), Attributes.builder(Attributes.merge(JsonObject.EMPTY, embed, marks))
                .putIfPresent(Schema.TEXT, schema.open() ? Attributes.string(run.attributes(), Schema.TEXT) : null)
                .build(), run.at());
    }

    /** Returns whether this is a paragraph that shows at most white space. */
    public boolean isBlank() {
        return type.equals("paragraph") && label().isEmpty()
                && runs.stream().allMatch(run -> !shows(run) || run.text().chars().allMatch(Block::isSpace));
    }

    public boolean hasUnknownContent() {
        return !type.equals(Attributes.string(marker, Schema.BLOCK)) || !runs.stream().allMatch(this::shows);
    }

    public static boolean isSpace(int character) {
        return Character.isWhitespace(character) || Character.isSpaceChar(character);
    }

    public String plainText() {
        StringBuilder text = new StringBuilder(isAtom() ? label(type, attributes()) : prefix());
        JsonObject previous = JsonObject.EMPTY;
        for (Run run : shownRuns()) {
            // Raised or lowered digits must not become part of the number before them.
            if (!isCode() && !text.isEmpty() && Character.isDigit(text.charAt(text.length() - 1))
                    && (Character.isDigit(run.text().charAt(0)) || "+-\u2212".indexOf(run.text().charAt(0)) >= 0)) {
                text.append(begins("superscript", previous, run) ? "^" : begins("subscript", previous, run) ? "_" : "");
            }
            previous = run.attributes();
            text.append(run.isMarker() ? run.label() : run.isLineBreak() ? "\n" : run.text());
        }
        return text.toString();
    }

    private static boolean begins(String mark, JsonObject previous, Run run) {
        return run.attributes().has(mark) && !previous.has(mark);
    }

    /** Returns the text that stands for an embed, or for a block without content. */
    public static String label(String type, JsonObject values) {
        if (type.equals("image")) {
            return Attributes.string(values, "alt", "");
        }
        String label = switch (type) {
            case "mention" -> Attributes.string(values, "mentionSuggestionChar", "@")
                    + Attributes.string(values, "label", Attributes.string(values, "id", ""));
            case ComputedLabels.REFERENCE -> Attributes.string(values, "label", "");
            case ComputedLabels.NOTE -> Attributes.string(values, "label", "").replaceFirst("(?s).+", "[$0]");
            case "emoji" -> ":" + Attributes.string(values, "name", "") + ":";
            case "inlineMath", "blockMath" -> Attributes.string(values, "latex", "");
            default -> Attributes.string(values, "value", Attributes.string(values, "src", ""));
        };
        return label.isBlank() && type.equals("mention") ? "@" : oneLine(label);
    }

    private static String oneLine(String label) {
        return label.isEmpty() ? label : LINE_ENDS.matcher(InputLimits.wellFormed(label)).replaceAll(" ");
    }

    /**
     * Divides the blocks of a container at some depth by its children. A part is one block whose path has that length,
     * or all blocks of an inner container.
     */
    public static List<List<Block>> children(List<Block> blocks, int depth) {
        List<List<Block>> children = new ArrayList<>();
        int from = 0;
        for (int to = 1; to <= blocks.size(); to++) {
            List<Container> path = blocks.get(from).path;
            if (to == blocks.size() || path.size() == depth || blocks.get(to).path.size() == depth
                    || !path.get(depth).equals(blocks.get(to).path.get(depth))) {
                children.add(blocks.subList(from, to));
                from = to;
            }
        }
        return children;
    }
}

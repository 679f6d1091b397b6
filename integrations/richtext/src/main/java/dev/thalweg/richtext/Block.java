package dev.thalweg.richtext;

import dev.thalweg.json.JsonObject;
import java.util.ArrayList;
import java.util.List;

/** A paragraph, heading, code block, rule or image with its containers. A document is a list of these. */
final class Block {
    static final JsonObject PARAGRAPH = Schema.marker(Schema.BLOCK, "paragraph", JsonObject.EMPTY);

    /** An unknown entry of {@code $in}, inside {@code depth} known containers. */
    record Unknown(int depth, JsonObject entry) {}

    /** The attributes of the start marker. */
    final JsonObject marker;
    /** The type that is shown. */
    final String type;
    /** The containers, outermost first. */
    final List<Container> path;
    /** The content, including what is hidden. */
    final List<Run> runs = new ArrayList<>();
    /** The stored entries for {@link #path}; none if the marker is not stored. */
    List<JsonObject> entries = List.of();
    List<Unknown> unknown = List.of();
    int markerAt = Run.NOT_STORED;
    int newlineAt = Run.NOT_STORED;

    Block(JsonObject marker, List<Container> path) {
        this.marker = marker;
        this.path = new ArrayList<>(path);
        String stored = Attributes.string(marker, Schema.BLOCK, "");
        type = Schema.BLOCKS.contains(stored) ? stored : "paragraph";
    }

    JsonObject attributes() {
        return Schema.attributes(type, marker, "$.");
    }

    /** Returns the position of the first stored character. A block that only a repair has added has none. */
    int start() {
        return markerAt != Run.NOT_STORED ? markerAt : runs.isEmpty() ? newlineAt : runs.getFirst().at();
    }

    boolean isCode() {
        return type.equals("codeBlock");
    }

    /** Returns whether the type has no content. */
    boolean isAtom() {
        return type.equals("horizontalRule") || type.equals("image");
    }

    boolean shows(Run run) {
        return !run.isMarker() || !isCode() && Schema.EMBEDS.contains(run.embed());
    }

    List<Run> shownRuns() {
        return runs.stream().filter(this::shows).toList();
    }

    /** Returns whether this is a paragraph that shows at most white space. */
    boolean isBlank() {
        return type.equals("paragraph")
                && runs.stream().allMatch(run -> !shows(run) || run.text().chars().allMatch(Block::isSpace));
    }

    boolean hasUnknownContent() {
        return !type.equals(Attributes.string(marker, Schema.BLOCK)) || !runs.stream().allMatch(this::shows);
    }

    static boolean isSpace(int character) {
        return Character.isWhitespace(character) || Character.isSpaceChar(character);
    }

    String plainText() {
        StringBuilder text = new StringBuilder(Attributes.string(attributes(), "alt", ""));
        for (Run run : shownRuns()) {
            text.append(switch (run.embed()) {
                case "mention" -> run.label();
                case "image" -> Attributes.string(run.embedAttributes(), "alt", "");
                default -> run.isLineBreak() ? "\n" : run.text();
            });
        }
        return text.toString();
    }

    /**
     * Divides the blocks of a container at some depth by its children. A part is one block whose path has that length,
     * or all blocks of an inner container.
     */
    static List<List<Block>> children(List<Block> blocks, int depth) {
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

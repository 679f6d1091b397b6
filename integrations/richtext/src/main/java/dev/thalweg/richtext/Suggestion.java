package dev.thalweg.richtext;

import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.Author;
import java.time.Instant;
import java.util.List;
import java.util.stream.Collectors;

/** A pending suggestion, as it was when {@link Suggestions#list} was called. Instances are immutable. */
public final class Suggestion {
    /**
     * Text with the same marks, an embed, or the start of a block. Its author has chosen the values, also unsafe URLs.
     *
     * @param type       for example {@code text}, {@code mention}, {@code image} or {@code paragraph}
     * @param text       empty unless the type is {@code text}
     * @param attributes for example {@code label} of a mention, or {@code level} of a heading
     * @param marks      the formatting by name, as in {@link RichTextNode}
     * @param containers the types of the lists, quotes, tables and their parts around a block, outermost first
     */
    public record Node(String type, String text, JsonObject attributes, JsonObject marks, List<String> containers) {
        /** Copies the list. */
        public Node {
            containers = List.copyOf(containers);
        }
    }

    /**
     * A change of one attribute of adjacent characters, or of one block.
     *
     * @param key    as in {@link Suggestion#formatted}
     * @param before the old value, or JSON's null if there was none
     * @param after  the same for the new one
     * @param text   the words, or the first 100 characters of the block
     */
    public record FormatChange(String key, JsonValue before, JsonValue after, String text) {}

    private final String id;
    private final Author author;
    private final Instant time;
    private final int from;
    private final int to;
    private final List<Node> inserted;
    private final List<Node> deleted;
    private final List<FormatChange> formats;
    private final List<String> formatted;

    Suggestion(String id, Author author, Instant time, int from, int to, List<Node> inserted, List<Node> deleted,
            List<FormatChange> formats, List<String> formatted) {
        this.id = id;
        this.author = author;
        this.time = time;
        this.from = from;
        this.to = to;
        this.inserted = List.copyOf(inserted);
        this.deleted = List.copyOf(deleted);
        this.formats = List.copyOf(formats);
        this.formatted = List.copyOf(formatted);
    }

    /** Returns the id with which it is accepted or declined. */
    public String id() {
        return id;
    }

    /** Returns who has made it. The service verifies this only for tokens that may only suggest. */
    public Author author() {
        return author;
    }

    /** Returns when it was made, by the clock of the author's device. */
    public Instant time() {
        return time;
    }

    /** Returns the position of its first character in the string. */
    public int from() {
        return from;
    }

    /** Returns the position after its last character. Other text may lie between its characters. */
    public int to() {
        return to;
    }

    /** Returns the text that it inserts, with {@code \n} for the ends of blocks and lines, and without embeds. */
    public String inserted() {
        return text(inserted);
    }

    /** Returns the text that it deletes, in the form of {@link #inserted}. */
    public String deleted() {
        return text(deleted);
    }

    private static String text(List<Node> nodes) {
        return nodes.stream().map(Node::text).collect(Collectors.joining());
    }

    /** Returns all that it inserts, in the order of the text. */
    public List<Node> insertedNodes() {
        return inserted;
    }

    /** Returns all that it deletes, in the order of the text. */
    public List<Node> deletedNodes() {
        return deleted;
    }

    /** Returns its changes of attributes, in the order of the text. */
    public List<FormatChange> formats() {
        return formats;
    }

    /**
     * Returns the sorted names of the attributes that it changes: marks such as {@code bold}, {@code $block} for the
     * type of a block, {@code $.level} and the like for its attributes, and {@code $in} for its list, quote or table.
     */
    public List<String> formatted() {
        return formatted;
    }

    /** Returns the id, the author and the range. It leaves out the text, which may be private. */
    @Override
    public String toString() {
        return "Suggestion " + id + " by " + author.id() + " from " + from + " to " + to;
    }
}

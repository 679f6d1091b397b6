package dev.thalweg.richtext;

import dev.thalweg.jvm.Author;
import java.time.Instant;
import java.util.List;

/** A pending suggestion, as it was when {@link Suggestions#list} was called. Instances are immutable. */
public final class Suggestion {
    private final String id;
    private final Author author;
    private final Instant time;
    private final int from;
    private final int to;
    private final String inserted;
    private final String deleted;
    private final List<String> formatted;

    Suggestion(String id, Author author, Instant time, int from, int to, String inserted, String deleted,
            List<String> formatted) {
        this.id = id;
        this.author = author;
        this.time = time;
        this.from = from;
        this.to = to;
        this.inserted = inserted;
        this.deleted = deleted;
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
        return inserted;
    }

    /** Returns the text that it deletes, in the form of {@link #inserted}. */
    public String deleted() {
        return deleted;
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

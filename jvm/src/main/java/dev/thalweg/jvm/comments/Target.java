package dev.thalweg.jvm.comments;

import dev.thalweg.bytes.internal.Percent;
import dev.thalweg.dds.Handle;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** What a thread is about in place of words: a field, a row or the whole document. Immutable. */
public final class Target {
    /** The whole document. */
    public static final Target DOCUMENT = new Target("", "", "");

    private static final String PREFIX = "/_target/";

    private final String part;
    private final String node;
    private final String field;

    private Target(String part, String node, String field) {
        this.part = part;
        this.node = Objects.requireNonNull(node, "node");
        this.field = Objects.requireNonNull(field, "field");
    }

    /**
     * Returns a target in a part of the document, such as {@code Target.of("order", item.id(), "price")}.
     *
     * @param node  in a tree, the identifier of the nearest node that has one; otherwise empty
     * @param field the stored keys below that node or the part, with points between them; empty for all of it
     * @throws IllegalArgumentException if the part is empty
     */
    public static Target of(String part, String node, String field) {
        if (part.isEmpty()) {
            throw new IllegalArgumentException("the part of a target must not be empty; use Target.DOCUMENT");
        }
        return new Target(part, node, field);
    }

    /** Returns the key of the part, or an empty string for the whole document. */
    public String part() {
        return part;
    }

    /** Returns the identifier of the row or other node, or an empty string. */
    public String node() {
        return node;
    }

    /** Returns the keys below the node or the part with points between them, or an empty string. */
    public String field() {
        return field;
    }

    /** Returns the target for which the member {@code text} of a comment stands, or null. */
    static @Nullable Target read(Handle text) {
        String[] segments = text.path().split("/", -1);
        if (!text.path().startsWith(PREFIX) || segments.length != 5) {
            return null;
        }
        String part = Percent.decode(segments[2]);
        String node = Percent.decode(segments[3]);
        String field = Percent.decode(segments[4]);
        return part == null || node == null || field == null ? null : new Target(part, node, field);
    }

    Handle handle() {
        return new Handle(PREFIX + Percent.encode(part) + "/" + Percent.encode(node) + "/" + Percent.encode(field));
    }

    /** Returns whether another target is this one or one of its fields. */
    boolean includes(@Nullable Target other) {
        return other != null && part.equals(other.part) && node.equals(other.node)
                && (field.isEmpty() || (other.field + ".").startsWith(field + "."));
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Target target && includes(target) && field.equals(target.field);
    }

    @Override
    public int hashCode() {
        return Objects.hash(part, node, field);
    }

    @Override
    public String toString() {
        return equals(DOCUMENT) ? "the document" : (field.isEmpty() ? "" : "the field " + field + " of ")
                + (node.isEmpty() ? "" : "the node " + node + " in ") + "the part " + part;
    }
}

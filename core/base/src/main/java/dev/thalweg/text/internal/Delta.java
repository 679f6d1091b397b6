package dev.thalweg.text.internal;

import dev.thalweg.json.JsonNull;
import dev.thalweg.json.JsonObject;
import dev.thalweg.text.TextEdit;
import java.util.ArrayList;
import java.util.List;

/**
 * Builds a list of edits in its shortest form: without empty edits, with equal neighbours joined, with insertions
 * before deletions, and without a plain retain at the end.
 */
public final class Delta {
    private final List<TextEdit> edits = new ArrayList<>();
    /* The insertion and the deletion that follow the edits. */
    private final StringBuilder inserted = new StringBuilder();
    private JsonObject attributes = JsonObject.EMPTY;
    private int deleted;

    /** Appends an edit. */
    public Delta add(TextEdit edit) {
        if (length(edit) == 0) {
            return this;
        }
        switch (edit) {
            case TextEdit.Retain retain -> {
                endReplacement();
                int last = edits.size() - 1;
                if (last >= 0 && edits.get(last) instanceof TextEdit.Retain before
                        && same(before.attributes(), retain.attributes())) {
                    edits.set(last, new TextEdit.Retain(before.length() + retain.length(), before.attributes()));
                } else {
                    edits.add(retain);
                }
            }
            case TextEdit.Insert insert -> {
                if (!same(attributes, insert.attributes())) {
                    endInsertion();
                    attributes = insert.attributes();
                }
                inserted.append(insert.text());
            }
            case TextEdit.Delete delete -> deleted += delete.length();
        }
        return this;
    }

    /** Returns the edits. */
    public List<TextEdit> build() {
        endReplacement();
        int last = edits.size() - 1;
        if (last >= 0 && edits.get(last) instanceof TextEdit.Retain retain && retain.attributes().size() == 0) {
            edits.remove(last);
        }
        return List.copyOf(edits);
    }

    private void endInsertion() {
        if (inserted.length() > 0) {
            edits.add(new TextEdit.Insert(inserted.toString(), attributes));
            inserted.setLength(0);
        }
    }

    private void endReplacement() {
        endInsertion();
        if (deleted > 0) {
            edits.add(new TextEdit.Delete(deleted));
            deleted = 0;
        }
    }

    /** Returns one change with the effect of several consecutive ones, of which there must be at least one. */
    public static List<TextEdit> compose(List<List<TextEdit>> changes) {
        // In halves, so that the time is not quadratic in their number.
        int half = changes.size() / 2;
        return half == 0 ? changes.get(0)
                : compose(compose(changes.subList(0, half)), compose(changes.subList(half, changes.size())));
    }

    private static List<TextEdit> compose(List<TextEdit> earlier, List<TextEdit> later) {
        Delta both = new Delta();
        Reader first = new Reader(earlier);
        Reader second = new Reader(later);
        while (first.hasMore() || second.hasMore()) {
            if (second.peek() instanceof TextEdit.Insert) {
                both.add(second.take(second.left()));
            } else if (first.peek() instanceof TextEdit.Delete) {
                both.add(first.take(first.left()));
            } else {
                int length = Math.min(first.left(), second.left());
                TextEdit one = first.take(length);
                TextEdit other = second.take(length);
                if (other instanceof TextEdit.Retain kept && one instanceof TextEdit.Insert insert) {
                    both.add(new TextEdit.Insert(insert.text(),
                            withoutNulls(merge(insert.attributes(), kept.attributes()))));
                } else if (other instanceof TextEdit.Retain kept && one instanceof TextEdit.Retain retain) {
                    both.add(new TextEdit.Retain(length, merge(retain.attributes(), kept.attributes())));
                } else if (one instanceof TextEdit.Retain) {
                    both.add(other);
                }
            }
        }
        return both.build();
    }

    /** Reads edits in parts. An endless retain follows the last one. */
    private static final class Reader {
        private static final TextEdit REST = new TextEdit.Retain(Integer.MAX_VALUE);

        private final List<TextEdit> edits;
        private int index;
        private int offset;

        Reader(List<TextEdit> edits) {
            this.edits = edits;
        }

        boolean hasMore() {
            return index < edits.size();
        }

        TextEdit peek() {
            return hasMore() ? edits.get(index) : REST;
        }

        int left() {
            return length(peek()) - offset;
        }

        TextEdit take(int length) {
            TextEdit part = switch (peek()) {
                case TextEdit.Retain retain -> new TextEdit.Retain(length, retain.attributes());
                case TextEdit.Insert insert ->
                        new TextEdit.Insert(insert.text().substring(offset, offset + length), insert.attributes());
                case TextEdit.Delete ignored -> new TextEdit.Delete(length);
            };
            if (length == left()) {
                index++;
                offset = 0;
            } else if (hasMore()) {
                offset += length;
            }
            return part;
        }
    }

    static int length(TextEdit edit) {
        return switch (edit) {
            case TextEdit.Retain retain -> retain.length();
            case TextEdit.Insert insert -> insert.text().length();
            case TextEdit.Delete delete -> delete.length();
        };
    }

    static JsonObject withoutNulls(JsonObject attributes) {
        if (attributes.size() == 0) {
            return attributes;
        }
        JsonObject.Builder kept = JsonObject.builder();
        for (int i = 0; i < attributes.size(); i++) {
            if (!(attributes.value(i) instanceof JsonNull)) {
                kept.put(attributes.name(i), attributes.value(i));
            }
        }
        return kept.build();
    }

    private static JsonObject merge(JsonObject earlier, JsonObject later) {
        JsonObject both = earlier;
        for (int i = 0; i < later.size(); i++) {
            both = both.with(later.name(i), later.value(i));
        }
        return both;
    }

    /* The order of attributes does not matter. */
    private static boolean same(JsonObject one, JsonObject other) {
        boolean same = one.size() == other.size();
        for (int i = 0; same && i < one.size(); i++) {
            same = one.value(i).equals(other.get(one.name(i)));
        }
        return same;
    }
}

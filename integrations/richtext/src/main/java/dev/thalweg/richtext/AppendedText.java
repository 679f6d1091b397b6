package dev.thalweg.richtext;

import dev.thalweg.json.JsonObject;
import dev.thalweg.platform.Subscription;
import dev.thalweg.richtext.Ownership.Kind;
import dev.thalweg.richtext.Ownership.Stretch;
import dev.thalweg.richtext.internal.Attributes;
import dev.thalweg.richtext.internal.Diff;
import dev.thalweg.richtext.internal.Parts;
import dev.thalweg.richtext.internal.Run;
import dev.thalweg.richtext.internal.Schema;
import dev.thalweg.text.CollaborativeText;
import dev.thalweg.text.TextEdit;
import dev.thalweg.text.internal.Delta;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The blocks that one writer has added to a text. It follows them through all changes, and revises only them. */
final class AppendedText {
    private final CollaborativeText text;
    private final Editing editing;
    private final Subscription subscription;
    /* What the writer has written, as if nobody else had edited it: one run for each UTF-16 code unit. */
    private final List<Run> written = new ArrayList<>();
    private List<Stretch> stretches;
    /* Records the change that is being applied. */
    private @Nullable Runnable unrecorded;

    AppendedText(CollaborativeText text, int position, Editing editing) {
        if (position < 0 || position > text.length()) {
            throw new IllegalArgumentException("position must be from 0 to " + text.length() + ", was " + position);
        } else if (text.readOnly()) {
            throw new IllegalStateException("the text is read-only");
        }
        this.text = text;
        this.editing = editing;
        stretches = Ownership.at(position, text.length());
        subscription = text.subscribe(this::changed);
    }

    private void changed(CollaborativeText.Changed change) {
        if (equals(change.origin())) {
            // Other listeners may edit the text or throw before apply returns.
            record();
        } else {
            stretches = Ownership.after(stretches, change.edits());
        }
    }

    private void record() {
        Runnable pending = unrecorded;
        unrecorded = null;
        if (pending != null) {
            pending.run();
        }
    }

    void close() {
        subscription.cancel();
    }

    /**
     * Replaces the written characters from an index on, by writing only the differences.
     *
     * @param applied is run if the text has accepted the change
     */
    void replaceFrom(int index, List<Run> revised, Runnable applied) {
        // This delivers the changes that the running transaction has made in other ways.
        text.apply(List.of(), this);
        if (Ownership.length(stretches) != text.length()) {
            throw new IllegalStateException("Markdown cannot be appended from a listener of the text");
        }
        if (written.isEmpty() && !revised.isEmpty()) {
            moveToBoundary();
        }
        List<Run> old = written.subList(index, written.size());
        Change change = new Change();
        // The character that stands for the writer's position comes first.
        change.pass(1 + index, JsonObject.EMPTY, JsonObject.EMPTY);
        int[] matching = match(old, revised);
        int next = 0;
        for (int i = 0; i < old.size(); i++) {
            if (matching[i] == Diff.NONE) {
                change.delete();
            } else {
                revised.subList(next, matching[i]).forEach(change::insert);
                next = matching[i] + 1;
                change.pass(1, old.get(i).attributes(), revised.get(matching[i]).attributes());
            }
        }
        revised.subList(next, revised.size()).forEach(change::insert);
        unrecorded = () -> {
            stretches = change.ownership.result();
            old.clear();
            written.addAll(revised);
            applied.run();
        };
        try {
            text.apply(change.edits.build(), this);
            record();
        } finally {
            unrecorded = null;
        }
    }

    private void moveToBoundary() {
        int position = Ownership.length(stretches.stream().takeWhile(each -> each.kind() == Kind.FOREIGN).toList());
        int boundary = BlockBoundary.atOrAfter(text, position, editing);
        String newline = BlockBoundary.isOpen(text, boundary, editing) ? "\n" : "";
        Delta edits = new Delta().add(new TextEdit.Retain(boundary)).add(editing.insert(newline, JsonObject.EMPTY));
        List<TextEdit> separation = BlockBoundary.separation(text, boundary, editing);
        separation.forEach(edits::add);
        int length = text.length() + newline.length()
                + (int) separation.stream().filter(TextEdit.Insert.class::isInstance).count()
                - (int) separation.stream().filter(TextEdit.Delete.class::isInstance).count();
        stretches = Ownership.at(boundary + newline.length(), length);
        text.apply(edits.build(), this);
    }

    private static int[] match(List<Run> old, List<Run> revised) {
        int[] matching = Diff.unmatched(old.size());
        int[] starts = blockStarts(old);
        int[] revisedStarts = blockStarts(revised);
        // Links that a late definition completes may be in many blocks, which are then compared one by one.
        for (int i = 0; starts.length == revisedStarts.length && i < starts.length; i++) {
            matching[starts[i]] = revisedStarts[i];
        }
        List<String> keys = keys(old);
        List<String> revisedKeys = keys(revised);
        Diff.matchEnds(keys, revisedKeys, matching);
        Diff.matchEqual(keys, revisedKeys, matching);
        Diff.matchEnds(keys, revisedKeys, matching);
        return matching;
    }

    private static int[] blockStarts(List<Run> characters) {
        return IntStream.range(0, characters.size()).filter(i -> characters.get(i).startsBlock()).toArray();
    }

    /* The key of half a surrogate pair includes the other half, so that only whole pairs match. */
    private static List<String> keys(List<Run> characters) {
        return IntStream.range(0, characters.size()).mapToObj(i -> {
            String unit = characters.get(i).text();
            if (Character.isSurrogate(unit.charAt(0))) {
                return unit + characters.get(Character.isHighSurrogate(unit.charAt(0)) ? i + 1 : i - 1).text();
            }
            return characters.get(i).startsBlock() ? Schema.BLOCK : unit;
        }).toList();
    }

    /** Translates steps through the written characters into edits of the text, which also has those of others. */
    private final class Change {
        final Ownership ownership = new Ownership(stretches);
        final Delta edits = new Delta();
        private int position;

        /* It directly follows the previous written character, so what a user types at the end stays at the end. */
        void insert(Run character) {
            edits.add(editing.insert(character.text(), character.attributes()));
            ownership.add(Kind.OWN, 1);
        }

        void delete() {
            if (takeWritten(1).kind() == Kind.OWN) {
                TextEdit deletion = editing.delete(1, stored());
                edits.add(deletion);
                // A character that an editor has accepted meanwhile is only suggested for deletion.
                ownership.add(Kind.FOREIGN, deletion instanceof TextEdit.Retain ? 1 : 0);
                position++;
            }
        }

        /* Attributes can differ only for a single character. Those that users have changed stay. */
        void pass(int count, JsonObject before, JsonObject after) {
            for (int left = count; left > 0;) {
                Stretch next = takeWritten(left);
                if (next.kind() == Kind.OWN) {
                    edits.add(new TextEdit.Retain(next.length(), changes(before, after)));
                    position += next.length();
                }
                ownership.add(next.kind(), next.length());
                left -= next.length();
            }
        }

        private JsonObject changes(JsonObject before, JsonObject after) {
            if (before.equals(after)) {
                return JsonObject.EMPTY;
            }
            JsonObject shown = Objects.requireNonNullElse(editing.shown(stored()), JsonObject.EMPTY);
            JsonObject changes = Parts.changes(shown, Attributes.merge(before, after, Parts.combine(shown)));
            return Objects.requireNonNullElse(editing.format(stored(), changes), JsonObject.EMPTY);
        }

        private JsonObject stored() {
            return ((TextEdit.Insert) text.contents(position, position + 1).getFirst()).attributes();
        }

        private Stretch takeWritten(int limit) {
            if (ownership.nextKind() == Kind.FOREIGN) {
                int length = ownership.take(Integer.MAX_VALUE).length();
                ownership.add(Kind.FOREIGN, length);
                edits.add(new TextEdit.Retain(length));
                position += length;
            }
            return ownership.take(limit);
        }
    }
}

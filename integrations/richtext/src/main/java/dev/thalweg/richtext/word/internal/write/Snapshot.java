package dev.thalweg.richtext.word.internal.write;

import dev.thalweg.jvm.comments.Comment;
import dev.thalweg.jvm.comments.CommentThread;
import dev.thalweg.richtext.word.internal.ooxml.Origin;
import dev.thalweg.richtext.word.internal.read.FlatText;
import dev.thalweg.text.TextEdit;
import dev.thalweg.text.internal.SuggestionKeys;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A text at one point, and the part of it that an export has. */
public final class Snapshot {
    public final FlatText stored;
    /** What is exported, with positions of {@link #stored} as its sources. */
    public final FlatText shown;
    /** The exported threads, with positions of {@link #shown}. */
    public final List<CommentThread> threads = new ArrayList<>();
    /** The threads whose words are not exported. */
    public final List<CommentThread> unplaced = new ArrayList<>();
    /**
     * Its hash covers all that a review can quote, so only a sender who knows that can name this point. It leaves out
     * users, because they can be replaced in the history.
     */
    public final Origin origin;

    /** @param comments null if they are not exported */
    public Snapshot(String document, int point, List<TextEdit> contents, boolean suggestions,
            @Nullable List<CommentThread> comments) {
        stored = FlatText.of(contents);
        shown = stored.filter(at -> suggestions || !SuggestionKeys.isInserted(stored.attributes(at)));
        for (int at = 0; !suggestions && at < shown.length(); at++) {
            shown.setAttributes(at, SuggestionKeys.baseAttributes(shown.attributes(at)));
        }
        int[] sources = IntStream.range(0, comments == null ? 0 : shown.length()).map(shown::source).toArray();
        for (CommentThread thread : comments == null ? List.<CommentThread>of() : comments) {
            int from = position(sources, thread.from());
            int to = position(sources, thread.to());
            (IntStream.range(from, to).allMatch(shown::isBoundary) ? unplaced : threads)
                    .add(new CommentThread(thread.id(),
                            thread.text(), thread.quote(), from, to, thread.resolved(), thread.comments()));
        }
        Stream<String> bodies = threads.stream().flatMap(thread -> thread.comments().stream()).map(Comment::body)
                .map(Snapshot::quotable).sorted();
        origin = new Origin(document, point, suggestions, comments != null, Origin
                .hashOf(Stream.concat(Stream.of(document, point, shown.substring(0, shown.length())), bodies)
                        .toArray()));
    }

    private Snapshot(Snapshot other, Origin origin) {
        stored = other.stored;
        shown = other.shown;
        threads.addAll(other.threads);
        unplaced.addAll(other.unplaced);
        this.origin = origin;
    }

    /** Returns this snapshot for a redline, whose hash names the stored file. */
    public Snapshot withHash(String hash) {
        return new Snapshot(this,
                new Origin(origin.document(), origin.point(), origin.suggestions(), origin.comments(), hash));
    }

    /** Returns a comment up to its first mention, whose name changes when that user is replaced. */
    public static String quotable(String body) {
        return body.contains("@") ? body.substring(0, body.indexOf('@') + 1) + "…" : body;
    }

    private static int position(int[] sources, int source) {
        int found = Arrays.binarySearch(sources, source);
        return found < 0 ? -found - 1 : found;
    }
}

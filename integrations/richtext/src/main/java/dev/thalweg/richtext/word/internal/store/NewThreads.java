package dev.thalweg.richtext.word.internal.store;

import dev.thalweg.jvm.Author;
import dev.thalweg.jvm.comments.Comment;
import dev.thalweg.jvm.comments.internal.ImportedThread;
import dev.thalweg.richtext.internal.Block;
import dev.thalweg.richtext.internal.Diff;
import dev.thalweg.richtext.word.internal.ooxml.Omissions;
import dev.thalweg.richtext.word.internal.ooxml.Xml;
import dev.thalweg.richtext.word.internal.read.FileComment;
import dev.thalweg.richtext.word.internal.read.FlatText;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Function;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;

/** Collects the comments of a file as threads and replies. */
public final class NewThreads {
    private static final int MAX_BODY = 10_000;
    private static final int MAX_DISTANCE = 10_000;
    private static final int MAX_WORD = 50;

    private final FlatText text;
    private final IntUnaryOperator positions;
    private final Function<String, Author> authors;
    private final Omissions omissions;
    private final Map<String, ImportedThread> threads = new LinkedHashMap<>();

    /** @param positions returns where a character of the file is in the text, or {@link Diff#NONE} */
    public NewThreads(FlatText text, IntUnaryOperator positions, Function<String, Author> authors,
            Omissions omissions) {
        this.text = text;
        this.positions = positions;
        this.authors = authors;
        this.omissions = omissions;
    }

    /** Adds a comment to a thread, which begins with it unless it exists. */
    public void add(String thread, String id, FileComment comment, boolean resolved) {
        if (comment.body().isBlank() || comment.body().length() > MAX_BODY) {
            omissions.add("comment", comment.body());
        }
        if (comment.body().isBlank()) {
            return;
        }
        int last = comment.to() - 1;
        while (last >= 0 && positions.applyAsInt(last) == Diff.NONE) {
            last--;
        }
        int to = last < 0 ? 0 : positions.applyAsInt(last) + 1;
        int from = IntStream.rangeClosed(comment.from(), last).map(positions).filter(at -> at != Diff.NONE).findFirst()
                .orElse(to);
        add(thread, Math.min(from, to), to, resolved, new Comment(id, authors.apply(comment.name()),
                Xml.cut(comment.body(), MAX_BODY),
                comment.time() == 0 ? Instant.now() : Instant.ofEpochMilli(comment.time()), null));
    }

    public void add(String thread, int from, int to, boolean resolved, Comment comment) {
        threads.computeIfAbsent(thread, id -> {
            int start = IntStream.range(from, to).anyMatch(this::isInWord) ? from : nearestWord(to);
            int end = start == from ? to : start;
            if (start != from || from == to) {
                while (isInWord(start - 1)
                        && (end - start < MAX_WORD || Character.isLowSurrogate(text.charAt(start)))) {
                    start--;
                }
                while (isInWord(end) && (end - start < 2 * MAX_WORD || Character.isLowSurrogate(text.charAt(end)))) {
                    end++;
                }
            }
            return new ImportedThread(id, start, end, resolved, new ArrayList<>());
        }).comments().add(comment);
    }

    private boolean isInWord(int at) {
        return at >= 0 && at < text.length() && !text.isBoundary(at) && !Block.isSpace(text.charAt(at));
    }

    private int nearestWord(int position) {
        for (int distance = 0; distance < MAX_DISTANCE; distance++) {
            if (isInWord(position - distance - 1)) {
                return position - distance - 1;
            } else if (isInWord(position + distance)) {
                return position + distance;
            }
        }
        return position;
    }

    public int comments() {
        return threads.values().stream().mapToInt(thread -> thread.comments().size()).sum();
    }

    ImportedThread[] toArray() {
        return threads.values().toArray(ImportedThread[]::new);
    }
}

package dev.thalweg.richtext.word.internal.review;

import dev.thalweg.jvm.comments.CommentThread;
import dev.thalweg.richtext.word.internal.ooxml.Omissions;
import dev.thalweg.richtext.word.internal.ooxml.Origin;
import dev.thalweg.richtext.word.internal.read.FileComment;
import dev.thalweg.richtext.word.internal.store.ConflictNotes;
import dev.thalweg.richtext.word.internal.write.Snapshot;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Tells the new comments of a returned file from the exported ones, by author, words and place. */
public final class ReturnedComments {
    /** @param first whether it begins its thread */
    public record Added(String thread, String id, FileComment comment, boolean first) {}

    private record Exported(@Nullable CommentThread thread, FileComment comment) {
        /* A stored file can have a comment whose thread is gone. Replies to it form a new one. */
        String id() {
            return thread == null ? Origin.hashOf(comment.name(), comment.body()) : thread.id();
        }
    }

    private ReturnedComments() {}

    /**
     * Also reports the exported comments that the reviewer has deleted, resolved or opened again.
     *
     * @param verified whether the file proves that the sent comments were exported. Otherwise they can be private
     */
    static List<Added> find(Comparison comparison, SentFile sent, List<FileComment> returned, boolean verified,
            Omissions omissions) {
        Map<String, List<Exported>> missing = new LinkedHashMap<>();
        FileComment.read(sent.content())
                .forEach(comment -> missing.computeIfAbsent(words(comment.body()), key -> new ArrayList<>())
                        .add(new Exported(sent.threads().apply(comment), comment)));
        // The place in the export for each position in the returned text.
        int[] places = new int[comparison.returned.length() + 1];
        for (int at = 1; at < places.length; at++) {
            places[at] = Math.max(places[at - 1], comparison.returnedToSent[at - 1] + 1);
        }
        Map<String, String> threads = new HashMap<>();
        Map<List<Integer>, String> ranges = new HashMap<>();
        // Word can remove the names from a file, so the second pass asks for the same place instead.
        for (boolean named : List.of(true, false)) {
            for (FileComment comment : returned) {
                List<Exported> candidates = missing.getOrDefault(words(comment.body()), new ArrayList<>());
                Exported match = threads.containsKey(comment.id()) ? null : candidates.stream()
                        .filter(each -> named ? each.comment.name().equals(comment.name())
                                : each.comment.to() == places[comment.to()])
                        .min(Comparator.comparingInt(each -> Math.abs(each.comment.to() - places[comment.to()])))
                        .orElse(null);
                if (match != null) {
                    candidates.remove(match);
                    threads.put(comment.id(), match.id());
                    ranges.put(List.of(comment.from(), comment.to()), match.id());
                    ranges.put(List.of(comment.to(), comment.to()), match.id());
                    if (match.comment.parent().isEmpty() && match.comment.done() != comment.done()) {
                        omissions.add("decision", (comment.done() ? "resolved: " : "reopened: ") + comment.body());
                    }
                }
            }
        }
        for (Exported gone : missing.values().stream().flatMap(List::stream).toList()) {
            if (verified) {
                omissions.add("decision", "deleted the comment: " + Snapshot.quotable(gone.comment.body()));
            } else if (!threads.isEmpty() && gone.thread != null
                    && !ConflictNotes.without(List.of(gone.thread)).isEmpty()) {
                omissions.add("decision", "deleted a comment");
            }
        }
        // Earlier versions of LibreOffice do not save which comment a reply answers, but put it at the same place.
        if (returned.stream().anyMatch(comment -> !comment.parent().isEmpty())) {
            ranges.clear();
        }
        List<Added> added = new ArrayList<>();
        Map<String, Integer> repetitions = new HashMap<>();
        for (FileComment comment : returned.stream().filter(each -> !threads.containsKey(each.id())).toList()) {
            String content = Origin.hashOf(comparison.snapshot.origin.hash(), comment.name(), places[comment.to()],
                    words(comment.body()));
            String id = Origin.hashOf(content, repetitions.merge(content, 1, Integer::sum));
            String thread = threads.getOrDefault(comment.parent(),
                    ranges.getOrDefault(List.of(comment.from(), comment.to()), id));
            threads.put(comment.id(), thread);
            added.add(new Added(thread, id, comment, thread.equals(id)));
        }
        return added;
    }

    /** Returns what word processors keep of a body. */
    static String words(String body) {
        return body.replaceAll("[\\s\\u00A0\\u00AD]++", "");
    }
}

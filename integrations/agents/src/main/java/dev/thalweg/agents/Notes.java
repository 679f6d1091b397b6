package dev.thalweg.agents;

import dev.thalweg.agents.WordSearch.Range;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.json.JsonObject;
import dev.thalweg.jvm.comments.CommentThread;
import dev.thalweg.richtext.Suggestion;
import dev.thalweg.text.CollaborativeText;
import dev.thalweg.text.TextEdit;
import dev.thalweg.text.internal.SuggestionKeys;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Describes the suggestions and threads of a text, with enough words to tell their places from all others.
 *
 * <p>If the words of a suggestion do not identify its place, {@code giving} quotes that place with all suggestions
 * accepted, or {@code after} quotes the words before it.
 */
final class Notes {
    /** @param position in the string; the largest integer for a thread whose words are gone */
    record Note(int position, boolean thread, Supplier<String> line) {}

    private static final int CONTEXT = 30;
    private static final int MAX_CONTEXT = 240;
    /* More characters are not repeated with their surroundings. */
    private static final int MAX_REPEATED = 100;

    private final CharacterView base;
    private final CharacterView accepted;
    private final CharacterView undisputed;
    private final Set<String> countered;

    private Notes(SharedString text) {
        base = CharacterView.base(text);
        accepted = CharacterView.accepted(text);
        undisputed = CharacterView.undisputed(text);
        countered = countered(text).keySet();
    }

    static List<Note> of(SharedString text, List<Suggestion> suggestions, List<CommentThread> threads) {
        if (suggestions.isEmpty() && threads.isEmpty()) {
            return List.of();
        }
        Notes notes = new Notes(text);
        return Stream.concat(suggestions.stream().map(each -> new Note(each.from(), false, () -> notes.line(each))),
                threads.stream().map(each -> new Note(each.orphaned() ? Integer.MAX_VALUE : each.from(), true,
                        () -> notes.line(each))))
                .toList();
    }

    /** Returns, by the id of a suggestion, the ids of those that delete some of what it inserts. */
    static Map<String, Set<String>> countered(SharedString text) {
        Map<String, Set<String>> found = new HashMap<>();
        for (TextEdit piece : text.collaborative().contents()) {
            JsonObject stored = ((TextEdit.Insert) piece).attributes();
            CharacterView.tags(stored, SuggestionKeys.INSERTION)
                    .forEach(offer -> CharacterView.tags(stored, SuggestionKeys.DELETION)
                            .forEach(other -> found.computeIfAbsent(offer, key -> new HashSet<>()).add(other)));
        }
        return found;
    }

    private String line(CommentThread thread) {
        boolean ambiguous = !thread.orphaned() && count(base, thread.quote()) > 1;
        return Threads.line(thread, Errors.json(thread.quote()) + (ambiguous ? after(base, thread.from()) : ""));
    }

    private String line(Suggestion suggestion) {
        Range range = accepted.range(suggestion.from(), suggestion.to());
        // An editor stores only the characters that were typed, such as 3 -> 9 for 30 -> 90.
        Range old = base.range(suggestion.from(), suggestion.to());
        CharacterView around = old.from() < old.to() && old.of(base.text).equals(suggestion.deleted()) ? base
                : undisputed;
        Range gap = around.range(suggestion.from(), suggestion.to());
        String left = around.text.substring(Math.max(0, gap.from() - CONTEXT), gap.from());
        String right = around.text.substring(gap.to(), Math.min(around.text.length(), gap.to() + CONTEXT));
        int start = left.length();
        int end = 0;
        boolean isolated = range.of(accepted.text).equals(suggestion.inserted())
                && old.of(base.text).equals(suggestion.deleted());
        for (String words : isolated || countered.contains(suggestion.id())
                ? List.of(suggestion.deleted(), suggestion.inserted()) : List.<String>of()) {
            Range whole = WordSearch.whole(left + words + right,
                    new Range(left.length(), left.length() + words.length()));
            start = Math.min(start, whole.from());
            end = Math.max(end, whole.to() - left.length() - words.length());
        }
        String deleted = left.substring(start) + suggestion.deleted() + right.substring(0, end);
        String inserted = left.substring(start) + suggestion.inserted() + right.substring(0, end);
        String line = "pending, by " + Errors.name(suggestion.author()) + ": " + Errors.json(deleted) + " -> "
                + Errors.json(inserted) + (suggestion.formats().isEmpty() ? ""
                        : ", formatting " + Errors.quote(suggestion.formats().getFirst().text()));
        if (countered.contains(suggestion.id())) {
            return line + after(accepted, suggestion.from()) + " (countered)";
        }
        boolean distinct = count(base, deleted) == 1 && (inserted.isEmpty() || isUnique(inserted));
        return distinct ? line : line + place(suggestion, range);
    }

    private String place(Suggestion suggestion, Range range) {
        boolean inline = range.to() - range.from() <= MAX_REPEATED
                && range.of(accepted.text).chars().noneMatch(Notes::isBoundary);
        for (int context = CONTEXT; inline && context <= MAX_CONTEXT; context *= 2) {
            int from = range.from();
            int to = range.to();
            while (from > 0 && range.from() - from < context && !isBoundary(accepted.text.charAt(from - 1))) {
                from--;
            }
            while (to < accepted.text.length() && to - range.to() < context && !isBoundary(accepted.text.charAt(to))) {
                to++;
            }
            String words = WordSearch.whole(accepted.text, new Range(from, to)).of(accepted.text).strip();
            if (isUnique(words) && !words.equals(suggestion.inserted().strip())) {
                return ", giving " + Errors.json(words);
            }
        }
        return after(accepted, suggestion.from());
    }

    private static boolean isBoundary(int character) {
        return character == '\n' || character == CollaborativeText.MARKER || character == 0x2028;
    }

    /* A replacement searches the base first. */
    private boolean isUnique(String pendingWords) {
        return count(accepted, pendingWords) == 1 && count(base, pendingWords) == 0;
    }

    /* Counts up to two. */
    private static long count(CharacterView view, String words) {
        return words.isEmpty() ? 0 : WordSearch.indexes(view.text, words).limit(2).count();
    }

    private static String after(CharacterView view, int position) {
        int index = view.index(position);
        int from = WordSearch.whole(view.text, new Range(Math.max(0, index - 2 * CONTEXT), index)).from();
        String words = view.text.substring(from, index).replace("\uFFFC", "");
        return words.isBlank() ? "" : ", after " + Errors.json(words);
    }
}

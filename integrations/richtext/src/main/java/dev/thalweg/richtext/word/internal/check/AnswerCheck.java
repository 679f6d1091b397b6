package dev.thalweg.richtext.word.internal.check;

import dev.thalweg.richtext.internal.Clause;
import dev.thalweg.richtext.internal.Parts;
import dev.thalweg.richtext.internal.Schema;
import dev.thalweg.richtext.word.WordFiles;
import dev.thalweg.richtext.word.internal.ooxml.Omissions;
import dev.thalweg.richtext.word.internal.read.FlatText;
import dev.thalweg.richtext.word.internal.read.Tags;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Reports the words and the levels of clauses that the other side has changed, and of which a merge has told nothing.
 *
 * <p>With their decisions applied and all other suggestions accepted, the merged text should read like their file. It
 * also differs where our users have edited it meanwhile, so only the differences count that they have made. Nothing
 * that the merge says about its own work excuses one.
 */
public final class AnswerCheck {
    /* Two comparisons can place one change so many characters apart if words repeat. */
    private static final int NEAR = 40;

    /**
     * The text after a merge.
     *
     * @param decided  the same with the decisions applied
     * @param fromFile selects the ids of the suggestions that the file has added
     */
    public record Result(FlatText merged, FlatText decided, List<WordFiles.Decision> decisions,
            Predicate<String> fromFile) {}

    /** @param level from 1, or 0 for a paragraph that is no clause */
    private record Level(String words, int level) {}

    private AnswerCheck() {}

    /** @param earlier the received answers to the same file. We may have declined their changes since */
    public static void run(PlainFile sent, PlainFile returned, Stream<PlainFile> earlier, Result result,
            Omissions omissions) {
        Wording answer = Wording.accepted(returned.spans);
        List<Span> merged = PlainText.read(result.merged);
        List<Difference> remaining = Difference.between(
                Wording.accepted(result.decisions.isEmpty() ? merged : PlainText.read(result.decided)), answer);
        // A suggestion is at another place than in their file if we have moved its paragraph.
        Stream<String> elsewhere = remaining.stream().flatMap(each -> each.one().spans(each.from(), each.to()))
                .filter(span -> span.isOfSuggestion(result.fromFile)).map(Span::words);
        // Quotations lack references, so each stands for these, too.
        List<Set<String>> told = Stream.concat(elsewhere, declinedTooLate(result.decisions, merged))
                .map(words -> Set.copyOf(Wording.words(words + Schema.MARKER))).toList();
        List<Difference> missed = new ArrayList<>(Difference.between(Wording.accepted(sent.spans), answer));
        missed.removeIf(change -> {
            Set<String> lost = wordsAmong(change, remaining);
            return lost.isEmpty() || told.stream().anyMatch(words -> words.containsAll(lost));
        });
        List<Level> levels = missedLevels(sent, returned, result.decided);
        if (!missed.isEmpty() || !levels.isEmpty()) {
            earlier.forEach(file -> {
                List<Difference> since = Difference.between(Wording.accepted(file.spans), answer);
                missed.removeIf(change -> wordsAmong(change, since).isEmpty());
                levels.removeAll(levels(file.content.text).keySet());
            });
        }
        if (!levels.isEmpty()) {
            Map<Level, Integer> starts = levels(returned.content.text);
            Names names = new Names(returned.content.text);
            levels.forEach(each -> omissions.add(Difference.KIND, names.clause(starts.getOrDefault(each, 0))
                    + ": their file has " + (each.level == 0 ? "no number" : "the level " + each.level)
                    + " for this paragraph, unlike the text"));
        }
        missed.forEach(change -> omissions.add(Difference.KIND, change.describe("their file")));
        if (!remaining.isEmpty() && !result.decisions.isEmpty()) {
            decisions(remaining, Difference.between(Wording.accepted(merged), answer), omissions);
        }
        references(sent, returned, omissions);
    }

    /* Returns their new levels of the paragraphs that the text has with another one. */
    private static List<Level> missedLevels(PlainFile sent, PlainFile returned, FlatText text) {
        Set<Level> own = levels(text).keySet();
        Set<String> paragraphs = own.stream().map(Level::words).collect(Collectors.toSet());
        List<Level> missed = new ArrayList<>(levels(returned.content.text).keySet());
        missed.removeAll(own);
        missed.removeAll(levels(sent.content.text).keySet());
        missed.removeIf(each -> !paragraphs.contains(each.words));
        return missed;
    }

    /* Returns the starts of the paragraphs with all changes accepted. Word and the text format joined ones differently. */
    private static Map<Level, Integer> levels(FlatText text) {
        Map<Level, Integer> levels = new LinkedHashMap<>();
        for (int start = 0, end; start < text.length(); start = end + 1) {
            end = text.lineEnd(start);
            StringBuilder remaining = new StringBuilder();
            IntStream.range(start + 1, end).filter(at -> Tags.deletion(text.attributes(at)) == null)
                    .forEach(at -> remaining.append(text.charAt(at)));
            String words = Wording.squeezed(remaining.toString());
            if (!words.isEmpty() && Tags.deletion(text.attributes(start)) == null
                    && Tags.deletion(text.attributes(end)) == null) {
                Clause clause = Clause.of(Parts.combine(Tags.without(text.attributes(start))));
                levels.putIfAbsent(new Level(words, clause == null ? 0 : clause.level() + 1), start);
            }
        }
        return levels;
    }

    /** Reports what a later redline has changed since the compared file. They may have rejected it, or never seen it. */
    public static void unanswered(PlainFile later, PlainFile compared, Omissions omissions) {
        Difference.between(Wording.accepted(later.spans), Wording.accepted(compared.spans)).forEach(each -> omissions
                .add(Difference.KIND, each.describe("their file was compared with an earlier download, which")));
    }

    /* Returns the words of a change in which another wording also differs from the answer at that place. */
    private static Set<String> wordsAmong(Difference change, List<Difference> others) {
        Set<String> words = new HashSet<>();
        for (Difference other : others) {
            if (other.otherFrom() <= change.otherTo() + NEAR && change.otherFrom() <= other.otherTo() + NEAR) {
                words.addAll(common(change.before(), other.before()));
                words.addAll(common(change.after(), other.after()));
            }
        }
        return words;
    }

    /*
     * Their decisions must bring the text closer to their file. A suggestion can have more words than the redline has
     * tracked, so declining it can add or remove words in which the two files do not differ.
     */
    private static void decisions(List<Difference> decided, List<Difference> undecided, Omissions omissions) {
        Set<String> extra = words(undecided.stream().map(Difference::before), decided.stream().map(Difference::after));
        Set<String> absent = words(undecided.stream().map(Difference::after), decided.stream().map(Difference::before));
        decided.stream()
                .filter(each -> !extra.containsAll(Wording.words(each.before()))
                        || !absent.containsAll(Wording.words(each.after())))
                .forEach(each -> omissions.add(Difference.KIND, each.describe("their file")));
    }

    private static Set<String> words(Stream<String> anyway, Stream<String> moved) {
        return Stream.concat(anyway, moved).flatMap(each -> Wording.words(each).stream()).collect(Collectors.toSet());
    }

    private static List<String> common(String one, String other) {
        return Wording.words(one).stream().filter(Set.copyOf(Wording.words(other))::contains).toList();
    }

    /* The decisions on pending suggestions are part of the compared text, and must not explain equal words elsewhere. */
    private static Stream<String> declinedTooLate(List<WordFiles.Decision> decisions, List<Span> merged) {
        List<Span> pending = merged.stream().filter(span -> span.isOfSuggestion(id -> true)).toList();
        return decisions.stream()
                .filter(each -> !each.accepted() && each.suggestion() != null
                        && pending.stream().noneMatch(span -> span.isOfSuggestion(id -> id.equals(each.suggestion()))))
                .map(each -> each.before() + " " + each.after());
    }

    /* The text computes its references, so no suggestion can have a number that they have typed into one. */
    private static void references(PlainFile sent, PlainFile returned, Omissions omissions) {
        Set<List<String>> known = sent.references.stream()
                .flatMap(each -> Stream.of(true, false).map(accepted -> List.of(each.target(), each.shown(accepted))))
                .collect(Collectors.toSet());
        returned.references.stream()
                .filter(each -> each.misleads() && !known.contains(List.of(each.target(), each.shown(true))))
                .forEach(each -> omissions.add(Difference.KIND, each.describe()));
    }
}

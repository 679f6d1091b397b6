package dev.thalweg.richtext.word.internal.check;

import dev.thalweg.richtext.internal.Schema;
import dev.thalweg.richtext.word.WordFiles;
import dev.thalweg.richtext.word.internal.ooxml.Omissions;
import dev.thalweg.richtext.word.internal.read.FlatText;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reports the words that the other side has added or removed, and of which a merge has told nothing.
 *
 * <p>With their decisions applied and all other suggestions accepted, the merged text should read like their file. It
 * also differs where our users have edited it meanwhile, so only the differences count that they have made.
 */
public final class AnswerCheck {
    /* Two comparisons can place one change so many characters apart if words repeat. */
    private static final int NEAR = 40;
    private static final String DECLINED = "declined: ";

    private AnswerCheck() {}

    /**
     * @param fromFile selects the ids of the suggestions that the file has added
     * @param earlier  the words of each change that was skipped because an earlier upload had it
     */
    public static void run(PlainFile sent, PlainFile returned, FlatText merged, WordFiles.Response response,
            Predicate<String> fromFile, List<String> earlier, Omissions omissions) {
        Wording answer = Wording.accepted(returned.spans);
        List<Difference> theirs = Difference.between(Wording.accepted(sent.spans), answer);
        List<Span> text = PlainText.read(merged, response.declined());
        List<Difference> remaining = Difference.between(Wording.accepted(text), answer);
        // A suggestion is at another place than in their file if we have moved its paragraph.
        Stream<String> elsewhere = remaining.stream().flatMap(each -> each.one().spans(each.from(), each.to()))
                .filter(span -> span.isOfSuggestion(fromFile)).map(Span::words);
        // Quotations lack references, so each stands for these, too.
        List<Set<String>> told = Stream.concat(Stream.concat(earlier.stream(), elsewhere), quoted(response, merged))
                .map(words -> Set.copyOf(Wording.words(words + Schema.MARKER))).toList();
        for (Difference change : theirs) {
            Set<String> lost = new HashSet<>();
            for (Difference other : remaining) {
                if (other.otherFrom() <= change.otherTo() + NEAR && change.otherFrom() <= other.otherTo() + NEAR) {
                    lost.addAll(common(change.before(), other.before()));
                    lost.addAll(common(change.after(), other.after()));
                }
            }
            if (!lost.isEmpty() && told.stream().noneMatch(words -> words.containsAll(lost))) {
                omissions.add(Difference.KIND, change.describe("their file"));
            }
        }
        if (!remaining.isEmpty() && !response.declined().isEmpty()) {
            decisions(remaining, Difference.between(Wording.accepted(PlainText.read(merged, Set.of())), answer),
                    omissions);
        }
        references(sent, returned, omissions);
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
    private static Stream<String> quoted(WordFiles.Response response, FlatText merged) {
        List<Span> pending = PlainText.read(merged, Set.of()).stream()
                .filter(span -> span.isInserted() || span.isDeleted()).toList();
        List<WordFiles.Decision> declined = response.decisions().stream().filter(each -> !each.accepted()).toList();
        Set<String> whole = declined.stream().map(each -> Wording.squeezed(each.before() + each.after()))
                .collect(Collectors.toSet());
        Stream<String> inPart = response.review().omissions().stream()
                .filter(each -> each.kind().equals("decision") && each.content().startsWith(DECLINED))
                .map(each -> each.content().substring(DECLINED.length()).replace(" → ", " "))
                .filter(words -> !whole.contains(Wording.squeezed(words)));
        Stream<String> settled = declined.stream()
                .filter(each -> each.suggestion() != null
                        && pending.stream().noneMatch(span -> span.isOfSuggestion(id -> id.equals(each.suggestion()))))
                .map(each -> each.before() + " " + each.after());
        return Stream.concat(Stream.concat(inPart, settled),
                response.review().conflicts().stream().map(each -> each.before() + " " + each.after()));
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

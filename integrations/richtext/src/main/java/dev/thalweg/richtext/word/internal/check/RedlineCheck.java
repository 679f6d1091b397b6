package dev.thalweg.richtext.word.internal.check;

import dev.thalweg.json.JsonObject;
import dev.thalweg.jvm.Author;
import dev.thalweg.richtext.RichTextFormat.Omission;
import dev.thalweg.richtext.word.internal.ooxml.Omissions;
import dev.thalweg.richtext.word.internal.read.ChangeKind;
import dev.thalweg.richtext.word.internal.read.Entries;
import dev.thalweg.richtext.word.internal.read.FileContent;
import dev.thalweg.richtext.word.internal.read.FlatText;
import dev.thalweg.richtext.word.internal.read.Owner;
import dev.thalweg.richtext.word.internal.read.Tags;
import dev.thalweg.text.internal.SuggestionKeys;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reports where a file that is about to leave does not have the words or the authors that it should have. */
public final class RedlineCheck {
    private RedlineCheck() {}

    /** Checks that accepting all changes of a file gives a text, with its suggestions accepted. */
    public static void accepted(PlainFile file, FlatText text, Omissions omissions) {
        List<Span> spans = PlainText.read(text);
        joins(file.spans.stream().filter(span -> span.kind() == Span.Kind.WORDS).toList(), spans, text, omissions);
        Difference.between(Wording.accepted(spans), Wording.accepted(file.spans))
                .forEach(each -> omissions.add(Difference.KIND, each.describe("with all changes accepted, the file")));
        references(file, each -> !each.shown(true).equals(each.shown(false)), omissions);
    }

    /*
     * Reports neighbouring insertions that form a number or a word which nobody has proposed. Only the text tells the
     * suggestions of one author apart, and only the file tracks direct edits, so both are searched.
     */
    private static void joins(List<Span> file, List<Span> spans, FlatText text, Omissions omissions) {
        List<List<String>> rivals = spans.stream().filter(Span::isDeleted)
                .map(span -> Tags.deletions(text.attributes(span.position())).stream().map(SuggestionKeys::id).toList())
                .filter(ids -> ids.size() > 1).toList();
        Set<String> reported = new HashSet<>();
        for (boolean inFile : List.of(false, true)) {
            for (Neighbours pair : Neighbours.in(inFile ? file : spans)) {
                String clause = pair.first().clause() + ": ";
                boolean isNumber = pair.meetIn(Character::isDigit);
                if (isNumber && !reported.add(clause + pair.joined())) {
                    continue;
                }
                if (inFile) {
                    if (isNumber || (pair.replace() && pair.meetIn(Character::isLetterOrDigit)
                            && !isSuggested(pair.first(), spans))) {
                        omissions.add(Difference.KIND,
                                clause + "a direct edit and a suggestion join into “" + pair.joined() + "”");
                    }
                } else if (isNumber) {
                    omissions.add(Difference.KIND,
                            clause + "two suggestions join into the number “" + pair.joined() + "”");
                } else if (rivals.stream().anyMatch(ids -> ids.containsAll(pair.ids()))) {
                    omissions.add(Difference.KIND, clause + "two replacements of the same words join into “"
                            + Names.shortened(pair.first().words() + pair.second().words(), Difference.MAX_QUOTE)
                            + "”");
                }
            }
        }
    }

    private static boolean isSuggested(Span inserted, List<Span> text) {
        String author = Objects.requireNonNull(inserted.tracked().insertion()).author();
        return text.stream().filter(span -> {
            Span.By by = span.tracked().insertion();
            return by != null && by.author().equals(author) && span.clause().equals(inserted.clause());
        }).map(Span::words).collect(Collectors.joining()).contains(inserted.words());
    }

    /** Checks the same for a file that is to be signed, and also the references that were wrong without tracking. */
    public static void clean(PlainFile file, FlatText text, Omissions omissions) {
        accepted(file, text, omissions);
        references(file, each -> true, omissions);
    }

    /** Reports the headers, footers, text boxes and hidden words of a base that an earlier file lacks. */
    public static void outsideOfText(FileContent base, FileContent first, Omissions omissions) {
        Function<Omission, String> key = each -> each.kind() + Wording.squeezed(each.content());
        Set<String> known = first.omissions.list().stream().map(key).collect(Collectors.toSet());
        base.omissions.list().stream().filter(
                each -> each.kind().matches("header|footer|text box|hidden text") && !known.contains(key.apply(each)))
                .forEach(each -> omissions.add(each.kind(), "changed since their first file: " + each.content()));
    }

    private static void references(PlainFile file, Predicate<PlainFile.Reference> chosen, Omissions omissions) {
        file.references.stream().filter(each -> each.misleads() && !each.target().isEmpty()).filter(chosen)
                .forEach(each -> omissions.add(Difference.KIND, each.describe()));
    }

    /**
     * Checks that rejecting all changes of a redline gives the same as rejecting those of its base. Only the changes of
     * the other side may have been accepted.
     *
     * @param theirInsertion tells whether the insertion at a position in the text of the base is one of these
     * @param theirDeletion  the same for a deletion
     */
    public static void rejected(PlainFile redline, PlainFile base, IntPredicate theirInsertion,
            IntPredicate theirDeletion, Omissions omissions) {
        // The result of a reference has no position. It follows the change that has renumbered its target.
        Predicate<Span> open = span -> (span.isInserted() || span.isDeleted())
                && (span.position() < 0 || (span.isInserted() ? theirInsertion : theirDeletion).test(span.position()));
        Difference
                .between(Wording.rejected(base.spans.stream().flatMap(span -> divided(span, open)).toList(), open),
                        Wording.rejected(redline.spans, span -> false))
                .forEach(each -> omissions.add(Difference.KIND, each.describe("without a tracked change, the file")));
    }

    /**
     * Checks that a redline tracks words in a name of the other side only if their file does, or their suggestions do.
     *
     * @param author     the one of our direct edits
     * @param theirs     selects the tags of their suggestions in the text
     * @param unverified selects the ids of the suggestions to which others may have added words
     */
    public static void authors(PlainFile redline, PlainFile base, FlatText text, Author author,
            Predicate<JsonObject> theirs, Predicate<String> unverified, Omissions omissions) {
        Set<String> names = new HashSet<>();
        Set<String> doubtful = new HashSet<>();
        Set<String> inTables = new HashSet<>();
        ChangeKind.visit(base.content.text,
                (at, kind, tag) -> names.add(Owner.of(tag) == Owner.THEIRS ? Tags.name(tag) : ""));
        ChangeKind.visit(text, (at, kind, tag) -> {
            if (theirs.test(tag)) {
                names.add(Tags.shownName(Tags.name(tag)));
                doubtful.add(unverified.test(SuggestionKeys.id(tag)) ? SuggestionKeys.id(tag) : "");
            }
            if (text.startsBlock(at) && Entries.cellDepth(Entries.of(text.attributes(at))) > 0) {
                inTables.add(Tags.shownName(Tags.name(tag)));
            }
        });
        names.removeAll(List.of("", Tags.shownName(author.name())));
        doubtful.remove("");
        List<Span> suggested = names.isEmpty() ? List.of() : PlainText.read(text);
        for (boolean inserts : List.of(true, false)) {
            Function<Span, Span.@Nullable By> change = span -> inserts ? span.tracked().insertion()
                    : span.tracked().deletion();
            for (String name : new TreeSet<>(names)) {
                Predicate<Span> isOwn = span -> {
                    Span.By by = change.apply(span);
                    return by != null && by.author().equals(name) && !doubtful.contains(by.id());
                };
                // A suggested column replaces its table, and a redline leaves out new words that are struck.
                String known = Stream.of(base.spans.stream().filter(isOwn.or(span -> inTables.contains(name))),
                        suggested.stream().filter(isOwn),
                        suggested.stream().filter(isOwn.and(span -> !span.isDeleted())))
                        .flatMap(spans -> spans).map(Span::words).collect(Collectors.joining());
                redline.spans.stream().filter(isOwn)
                        .filter(span -> span.kind() == Span.Kind.WORDS && !known.contains(span.words())
                                && !Wording.words(span.words()).stream().allMatch(known::contains))
                        .forEach(span -> omissions.add(Difference.KIND, span.clause() + ": the file "
                                + (inserts ? "inserts “" : "deletes “")
                                + Names.shortened(span.words(), Difference.MAX_QUOTE) + "” in the name of " + name
                                + ", but their last file does not"));
            }
        }
    }

    /* Once the names are removed, one run can have changes of both sides. */
    private static Stream<Span> divided(Span span, Predicate<Span> open) {
        if (span.position() < 0 || !(span.isInserted() || span.isDeleted())) {
            return Stream.of(span);
        }
        List<Span> letters = IntStream.range(0, span.words().length()).mapToObj(at -> new Span(span.kind(),
                span.words().substring(at, at + 1), span.clause(), span.position() + at, span.tracked())).toList();
        return letters.stream().allMatch(letter -> open.test(letter) == open.test(span)) ? Stream.of(span)
                : letters.stream();
    }
}

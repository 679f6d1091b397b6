package dev.thalweg.richtext.word.internal.review;

import dev.thalweg.richtext.RichTextFormat.Omission;
import dev.thalweg.richtext.internal.Attributes;
import dev.thalweg.richtext.internal.Clause;
import dev.thalweg.richtext.internal.ComputedLabels;
import dev.thalweg.richtext.internal.Schema;
import dev.thalweg.richtext.word.internal.ooxml.Omissions;
import dev.thalweg.richtext.word.internal.read.FileContent;
import dev.thalweg.richtext.word.internal.read.FlatText;
import dev.thalweg.richtext.word.internal.store.LayoutDifferences;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Tells what a word processor changes by itself when it saves another program's file from what a reviewer changes. */
final class Rewriting {
    private Rewriting() {}

    /** Returns whether an untracked change has only empty paragraphs, indentation, or formats of spaces and embeds. */
    static boolean isNoise(Proposal proposal, Comparison comparison) {
        FlatText stored = comparison.snapshot.stored;
        return proposal.tag == null && proposal.steps.stream().allMatch(step -> switch (step) {
            case Proposal.Insert insert -> isEmpty(comparison.returned, insert.returnedFrom(), insert.returnedTo());
            case Proposal.Delete delete -> isEmpty(stored, delete.from(), delete.to());
            case Proposal.Format format -> stored.startsBlock(format.from())
                    ? isEmpty(stored, format.from(), format.to()) || Attributes.without(format.before(), "$.indent")
                            .equals(Attributes.without(format.after(), "$.indent"))
                    : stored.words(format.from(), format.to()).isBlank();
        });
    }

    /* A range that begins with the end of a paragraph can stand for the empty one after it. */
    private static boolean isEmpty(FlatText text, int from, int to) {
        return IntStream.range(from, to).allMatch(at -> startsEmpty(text, at) || (text.charAt(at) == '\n'
                && (startsEmpty(text, at - 1) || startsEmpty(text, at + 1))));
    }

    /** Returns the attributes of a character whose untracked changes are noise, or null if it has none. */
    static @Nullable Predicate<String> layoutAttributes(FlatText text, int at) {
        if (startsEmpty(text, at)) {
            return key -> key.equals(Schema.BLOCK)
                    || (key.startsWith("$.") && !key.equals(Clause.ID) && !key.equals(ComputedLabels.NOTE_ID));
        } else if (text.startsBlock(at)) {
            return "$.indent"::equals;
        }
        return text.charAt(at) != '\n' && text.words(at, at + 1).isBlank()
                ? key -> !key.startsWith("$") : null;
    }

    /** Returns whether a paragraph shows nothing. One with only a number counts, and can be the target of references. */
    static boolean startsEmpty(FlatText text, int at) {
        return text.startsBlock(at) && at + 1 < text.length() && text.charAt(at + 1) == '\n'
                && LayoutDifferences.contentOf(text.attributes(at)).size() == 0;
    }

    /** Returns whether an omission only describes words that are compared anyway. Programs divide these differently. */
    static boolean isNoise(Omission omission) {
        return omission.kind().equals("capitals") || omission.kind().equals("field");
    }

    /** Reports objects that the returned file lacks. Programs drop headers that no page shows, so only the last counts. */
    static void reportRemoved(FileContent sent, FileContent returned, Omissions omissions) {
        for (String kind : List.of("header", "footer", "text box", "chart", "formula")) {
            long expected = kind.equals("header") || kind.equals("footer") ? Math.min(1, count(sent, kind))
                    : count(sent, kind);
            if (count(returned, kind) < expected) {
                omissions.add("change", "removed a " + kind);
            }
        }
    }

    private static long count(FileContent file, String kind) {
        return file.omissions.list().stream().filter(each -> each.kind().equals(kind)).count();
    }
}

package dev.thalweg.richtext.word.internal.check;

import com.github.difflib.algorithm.Change;
import com.github.difflib.algorithm.DiffAlgorithmListener;
import com.github.difflib.algorithm.myers.MyersDiff;
import com.github.difflib.patch.DeltaType;
import dev.thalweg.richtext.word.internal.check.Wording.Token;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A range of one wording, and the other words that a second one has in its place. */
record Difference(Wording one, int from, int to, Wording other, int otherFrom, int otherTo) {
    /** The kind of the omissions that the checks report. */
    static final String KIND = "difference";
    static final int MAX_QUOTE = 2_000;
    /* Beyond so many edits, two lists count as replaced. The time of Myers' algorithm grows with its square. */
    private static final int MAX_EDITS = 2_000;

    /** Returns all differences that the first wording does not permit, in their order. */
    static List<Difference> between(Wording one, Wording other) {
        if (one.permits(0, one.length(), other.substring(0, other.length()))) {
            return List.of();
        }
        List<List<Token>> lines = one.lines();
        List<List<Token>> otherLines = other.lines();
        List<Difference> found = new ArrayList<>();
        for (Change block : edits(lines, otherLines,
                line -> line.stream().map(Token::text).collect(Collectors.joining()))) {
            List<Token> own = bounded(lines, block.startOriginal, block.endOriginal, one.length());
            List<Token> others = bounded(otherLines, block.startRevised, block.endRevised, other.length());
            for (Change words : edits(own.subList(1, own.size() - 1), others.subList(1, others.size() - 1),
                    Token::text)) {
                found.add(new Difference(one, own.get(words.startOriginal).to(), own.get(words.endOriginal + 1).from(),
                        other,
                        others.get(words.startRevised).to(), others.get(words.endRevised + 1).from()));
            }
        }
        return found.stream().filter(each -> !one.permits(each.from, each.to, each.after())).toList();
    }

    /* Returns the tokens of some lines, and one more at each end. */
    private static List<Token> bounded(List<List<Token>> lines, int from, int to, int length) {
        List<Token> tokens = new ArrayList<>();
        tokens.add(from == 0 ? new Token("", 0) : lines.get(from - 1).getLast());
        lines.subList(from, to).forEach(tokens::addAll);
        tokens.add(to == lines.size() ? new Token("", length) : lines.get(to).getFirst());
        return tokens;
    }

    private static <E> List<Change> edits(List<E> one, List<E> other, Function<E, String> key) {
        try {
            return new MyersDiff<String>()
                    .computeDiff(one.stream().map(key).toList(), other.stream().map(key).toList(), new Bound())
                    .stream().sorted(Comparator.comparingInt(change -> change.startOriginal)).toList();
        } catch (CancellationException e) {
            return List.of(new Change(DeltaType.CHANGE, 0, one.size(), 0, other.size()));
        }
    }

    private static final class Bound implements DiffAlgorithmListener {
        @Override
        public void diffStart() {}

        @Override
        public void diffStep(int edits, int max) {
            if (edits > MAX_EDITS) {
                throw new CancellationException();
            }
        }

        @Override
        public void diffEnd() {}
    }

    String before() {
        return one.substring(from, to);
    }

    String after() {
        return other.substring(otherFrom, otherTo);
    }

    /** Returns the clause, and a sentence about the second wording that begins with a subject. */
    String describe(String subject) {
        String expected = Names.shortened(one.quote(from, to), MAX_QUOTE);
        String actual = Names.shortened(other.quote(otherFrom, otherTo), MAX_QUOTE);
        return Stream.concat(other.spans(otherFrom, otherTo), one.spans(from, to)).map(Span::clause).findFirst()
                .orElse("")
                + ": " + subject + (actual.isEmpty() ? " lacks “" + expected
                        : expected.isEmpty() ? " also has “" + actual : " has “" + actual + "” instead of “" + expected)
                + "”";
    }
}

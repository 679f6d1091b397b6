package dev.thalweg.richtext.word.internal.write;

import dev.thalweg.richtext.internal.Block;
import dev.thalweg.richtext.internal.Run;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Recognizes texts whose clauses have their numbers as words, as imported contracts do. */
final class TypedNumbers {
    private static final String CLAUSE = "\\d{1,3}(?:\\.\\d{1,3})+\\.?";
    private static final String NUMBER = CLAUSE + "|\\d{1,3}|[IVXLC]{1,7}";
    private static final Pattern PARAGRAPH = Pattern
            .compile("(?:\\p{L}{1,12} |§ ?)?(?:" + CLAUSE + ")\\s+[^\\p{Ll}\\s]");
    /* For example "4.", "4.1", "(a)", "B." and "Article IV". */
    private static final Pattern HEADING = Pattern.compile("(?:(?:\\p{L}{1,12}\\.?\\h|§\\h?)?(?:" + NUMBER
            + ")[.:)]?|\\(?\\w{1,4}\\)|\\p{L}\\.)(?:\\s|$)");

    private TypedNumbers() {}

    /** Returns whether there is such a number for at least every second heading. A single one can be a mere word. */
    static boolean areIn(List<Block> blocks) {
        long headings = blocks.stream().filter(TypedNumbers::isHeading).count();
        return 2 * blocks.stream().filter(block -> (isHeading(block) ? HEADING : PARAGRAPH)
                .matcher(block.runs.stream().limit(4).map(Run::text).collect(Collectors.joining())).lookingAt())
                .count() >= headings;
    }

    private static boolean isHeading(Block block) {
        return block.type.equals("heading");
    }
}

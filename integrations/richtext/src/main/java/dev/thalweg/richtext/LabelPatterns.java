package dev.thalweg.richtext;

import dev.thalweg.richtext.internal.Block;
import dev.thalweg.richtext.internal.Clause;
import dev.thalweg.richtext.internal.CountedClause;
import dev.thalweg.richtext.internal.NumberStyles;
import dev.thalweg.richtext.internal.Run;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Finds labels with any numbers at the start of blocks. Lengths include the space after the label. */
final class LabelPatterns {
    static final Pattern NOTE = Pattern.compile("\\[[^\\]]{1,60}+\\] ?");

    private static final int MAX_LENGTH = 1_000;
    private static final int MAX_WORDS = 199;

    private final Map<Clause, Pattern> patterns = new HashMap<>();

    /** Returns the first characters of a block. */
    static String start(Block block) {
        StringBuilder start = new StringBuilder();
        for (int i = 0; i < block.runs.size() && start.length() < MAX_LENGTH; i++) {
            String text = block.runs.get(i).text();
            start.append(text, 0, Math.min(text.length(), MAX_LENGTH));
        }
        return start.toString();
    }

    /** Returns a block without its first characters. */
    static Block without(Block block, int length) {
        Block rest = new Block(block.schema, block.marker, block.path);
        int left = length;
        for (Run run : block.runs) {
            if (left < run.text().length()) {
                rest.runs.add(new Run(run.text().substring(left), run.attributes()));
            }
            left = Math.max(0, left - run.text().length());
        }
        return rest;
    }

    /** Returns the length of a match at the start, or 0. */
    static int length(Pattern pattern, String start) {
        Matcher matcher = pattern.matcher(start);
        return matcher.lookingAt() ? matcher.end() : 0;
    }

    /** Returns the length of a given label at the start, or 0. */
    static int length(String label, boolean tight, String start) {
        return label.isEmpty() || !start.startsWith(label) ? 0
                : length(Pattern.compile(Pattern.quote(label) + end(tight)), start);
    }

    /** Returns the length of a label in the format of a clause at the start, or 0. */
    int length(Clause clause, String start) {
        return length(of(clause), start);
    }

    Pattern of(Clause clause) {
        return patterns.computeIfAbsent(clause, LabelPatterns::compile);
    }

    private static Pattern compile(Clause clause) {
        Clause.Format format = clause.format();
        String text = format.isBullet() ? "•" : format.text().replaceAll("^[\\s\\p{Z}]+|[\\s\\p{Z}]+$", "");
        StringBuilder pattern = new StringBuilder();
        Matcher placeholder = CountedClause.PLACEHOLDER.matcher(text);
        int from = 0;
        for (; placeholder.find(); from = placeholder.end()) {
            int level = placeholder.group(1).charAt(0) - '1';
            pattern.append(Pattern.quote(text.substring(from, placeholder.start()))).append(
                    level > clause.level() ? "" : number(format.legal() ? "decimal" : clause.format(level).style()));
        }
        return Pattern.compile(pattern + Pattern.quote(text.substring(from)) + "(?<=.)" + end(format.tight()));
    }

    private static String end(boolean tight) {
        return tight ? "" : "(?: |(?=[\\s\\p{Z}])|\\z)";
    }

    private static String number(String style) {
        return switch (style) {
            case "none", "bullet" -> "";
            case "lowerLetter" -> "[a-z]{1,2}+";
            case "upperLetter" -> "[A-Z]{1,2}+";
            case "lowerRoman" -> "[ivxlcdm]++";
            case "upperRoman" -> "[IVXLCDM]++";
            case "chicago" -> "[*†‡§]++";
            case "ordinal" -> "\\d++[a-z]{2}";
            case "cardinalText", "ordinalText" -> IntStream.rangeClosed(1, MAX_WORDS)
                    .mapToObj(number -> NumberStyles.format(number, style))
                    .sorted(Comparator.comparingInt(String::length).reversed())
                    .collect(Collectors.joining("|", "(?>", ")"));
            default -> "\\d++";
        };
    }
}

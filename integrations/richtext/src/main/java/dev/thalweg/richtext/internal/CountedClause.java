package dev.thalweg.richtext.internal;

import dev.thalweg.richtext.internal.Clause.Format;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A clause at its place in a text.
 *
 * @param counters those of the levels up to its own
 * @param skipped  has a bit for each of these levels that no clause stands for
 */
public record CountedClause(Clause clause, List<Integer> counters, int skipped) {
    public static final Pattern PLACEHOLDER = Pattern.compile("%([1-9])");

    private static final Pattern WORDS = Pattern.compile("[\\p{L}\\p{Z}\\s]");
    private static final Pattern LAST_PERIODS = Pattern.compile("\\.+$");

    public String label() {
        return clause.hidden() ? "" : clause.format().isBullet() ? "•" : part(clause.level(), false);
    }

    /**
     * Returns the label of a reference to this clause.
     *
     * @param context the clause that the reference is in or follows
     */
    String reference(String form, boolean numeric, @Nullable CountedClause context) {
        String label = "";
        int level = clause.level();
        do {
            boolean exists = (skipped & (1 << level)) == 0;
            String part = exists ? part(level, numeric) : "";
            boolean separates = !label.isEmpty() && Character.isLetterOrDigit(label.codePointAt(0));
            label = (separates ? part : LAST_PERIODS.matcher(part).replaceFirst("")) + label;
            level = PLACEHOLDER.matcher(exists ? clause.format(level).text() : "").results()
                    .mapToInt(found -> found.group(1).charAt(0) - '1').reduce(level, Math::min) - 1;
        } while (level >= 0 && !form.equals("own") && !(form.equals("relative") && shares(context, level)));
        return label;
    }

    private boolean shares(@Nullable CountedClause other, int level) {
        return other != null && other.clause.list().equals(clause.list()) && other.clause.level() >= level
                && other.counters.subList(0, level + 1).equals(counters.subList(0, level + 1));
    }

    private String part(int level, boolean numeric) {
        Format format = clause.format(level);
        String text = format.isBullet() ? "" : numeric ? WORDS.matcher(format.text()).replaceAll("") : format.text();
        String label = PLACEHOLDER.matcher(text).replaceAll(found -> {
            int other = found.group(1).charAt(0) - '1';
            String style = clause.format(other).style();
            return other > level ? ""
                    : Matcher.quoteReplacement(NumberStyles.format(counters.get(other),
                            format.legal() && !style.equals("decimalZero") ? "decimal" : style));
        });
        int from = 0;
        int to = Math.min(label.length(), Clause.MAX_TEXT);
        while (from < to && Block.isSpace(label.charAt(from))) {
            from++;
        }
        while (from < to && Block.isSpace(label.charAt(to - 1))) {
            to--;
        }
        return label.substring(from, to);
    }
}

package dev.thalweg.richtext.internal.markup;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Counts the template tags of a column that were written as new text. Editors show them like the real ones. */
final class EscapedTags {
    private static final Pattern NEEDS_ESCAPING = Pattern.compile("[<>\"]|&(?!(?:lt|gt|quot|amp);)");
    private static final Pattern ATTRIBUTE_VALUE = Pattern.compile("=\"([^\"<>]*+)\"[ >]");
    private static final Pattern SPACE = Pattern.compile("\\s++");

    private final Map<String, Long> written;
    private final Map<String, Long> shown;
    private final List<String> attributeValues;

    private EscapedTags(String html) {
        written = counts(html);
        shown = counts(unescape(html));
        attributeValues = ATTRIBUTE_VALUE.matcher(html).results().map(value -> value.group(1)).toList();
    }

    /** Returns the tags of a column that would have another source as new text. */
    static Set<String> fragile(String column) {
        return tags(TemplateSyntax.of(column), column).filter(NEEDS_ESCAPING.asPredicate()).collect(Collectors.toSet());
    }

    /** Returns one of some {@link #fragile} tags that a new version of a column has more often as text, or null. */
    static @Nullable String added(Set<String> fragile, String column, String revised) {
        if (fragile.isEmpty()) {
            return null;
        }
        EscapedTags before = new EscapedTags(column);
        EscapedTags after = new EscapedTags(revised);
        return fragile.stream().sorted().filter(tag -> after.count(tag) > before.count(tag)).findFirst().orElse(null);
    }

    /* An address such as "{{page key="a"}}" ends at its inner quote for editors. */
    private long count(String tag) {
        int quote = tag.indexOf('"');
        return shown.getOrDefault(unescape(tag), 0L) - written.getOrDefault(tag, 0L) + (quote < 0 ? 0
                : attributeValues.stream().filter(value -> value.endsWith(tag.substring(0, quote))).count());
    }

    private static Stream<String> tags(Pattern syntax, String html) {
        return syntax.matcher(html).results().map(MatchResult::group).map(tag -> SPACE.matcher(tag).replaceAll(" "));
    }

    private static Map<String, Long> counts(String html) {
        return tags(TemplateSyntax.ALL, html)
                .collect(Collectors.groupingBy(Function.identity(), Collectors.counting()));
    }

    private static String unescape(String html) {
        return html.replace("&lt;", "<").replace("&gt;", ">").replace("&quot;", "\"").replace("&amp;", "&");
    }
}

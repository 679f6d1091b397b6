package dev.thalweg.richtext.internal.markup;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Pairs the tags of FreeMarker. An HTML parser takes {@code <#if a>} for text and {@code </#if>} for a comment, so editors
 * show only the beginning of a section.
 */
final class TemplateSections {
    /* A tag that has lost its ">" does not end with that of the next element. */
    private static final Pattern TAG = Pattern
            .compile("<(/?)([#@][\\w.]*+)(?:\"[^\"]{0,1000}+\"|[^<>\"]{1,1000}+|<(?![/a-zA-Z#@])|\"){0,100}+>");
    /* By the tags that divide a section, those that can begin it. */
    private static final Map<String, Set<String>> DIVIDING = Map.of("#else", Set.of("#if", "#list"), "#elseif",
            Set.of("#if"), "#sep", Set.of("#list"), "#items", Set.of("#list"), "#case", Set.of("#switch"), "#on",
            Set.of("#switch"), "#default", Set.of("#switch"), "#recover", Set.of("#attempt"));

    /** The first leaf of a start tag, and the comment that is its end tag. */
    record Section(Leaf first, Leaf end) {}

    private record Pair(int start, int endTag) {}

    private final List<Pair> pairs = new ArrayList<>();
    private final List<String> unpaired = new ArrayList<>();

    private TemplateSections(String html) {
        List<MatchResult> open = new ArrayList<>();
        TAG.matcher(html).results().forEach(tag -> {
            String name = tag.group(2);
            if (!tag.group(1).isEmpty()) {
                close(tag, open);
                return;
            }
            Set<String> around = DIVIDING.get(name);
            if (around != null && open.stream().noneMatch(each -> around.contains(each.group(2)))) {
                unpaired.add(tag.group());
            }
            if (!tag.group().endsWith("/>")) {
                open.add(tag);
            }
        });
    }

    /* Directives without an end tag, such as "assign", end with the section around them. "</@>" ends any macro. */
    private void close(MatchResult tag, List<MatchResult> open) {
        String name = tag.group(2);
        for (int i = open.size() - 1; i >= 0; i--) {
            String opened = open.get(i).group(2);
            if (opened.equals(name) || name.equals("@") && opened.startsWith("@")) {
                pairs.add(new Pair(open.get(i).start(), tag.start()));
                open.subList(i, open.size()).clear();
                return;
            }
        }
        unpaired.add(tag.group());
    }

    /** Returns a tag that has its start tag in a column but not in a later version, or null. */
    static @Nullable String unpaired(String column, String revised) {
        List<String> unpaired = new TemplateSections(revised).unpaired;
        List<String> earlier = unpaired.isEmpty() ? List.of() : new TemplateSections(column).unpaired;
        return unpaired.size() > earlier.size()
                ? unpaired.stream().filter(tag -> !earlier.contains(tag)).findFirst().orElse(unpaired.getFirst())
                : null;
    }

    /** Returns the sections that editors show the beginning of. Each comes before those that it contains. */
    static List<Section> of(ParsedHtml column) {
        List<Pair> pairs = new TemplateSections(column.source.html).pairs;
        if (pairs.isEmpty()) {
            return new ArrayList<>();
        }
        Map<Integer, Leaf> leaves = column.leaves.stream().filter(leaf -> leaf.token.isLocated())
                .collect(Collectors.toMap(leaf -> leaf.token.start(), leaf -> leaf, (one, other) -> one));
        List<Section> sections = new ArrayList<>();
        for (Pair pair : pairs.reversed()) {
            Leaf first = leaves.get(pair.start);
            Leaf end = leaves.get(pair.endTag);
            if (first != null && first.shown && end != null && !end.shown) {
                sections.add(new Section(first, end));
            }
        }
        return sections;
    }

    /** Returns a column without the end tags of the sections of which an edit has kept nothing, or null if there are none. */
    static @Nullable ParsedHtml withoutEndsOfDeleted(ParsedHtml column, Matching matching) {
        List<Section> sections = of(column);
        if (sections.isEmpty()) {
            return null;
        }
        List<Integer> kept = new ArrayList<>();
        matching.export.forEach(block -> block.units.forEach(unit -> {
            if (!unit.isSpace() && unit.kept != null && unit.kept.leaf != null) {
                kept.add(unit.kept.leaf.token.start());
            }
        }));
        Set<Token> ends = new HashSet<>();
        for (Section section : sections) {
            if (kept.stream().noneMatch(at -> section.first.token.start() <= at && at < section.end.token.start())) {
                ends.add(section.end.token);
            }
        }
        return ends.isEmpty() ? null
                : column.with(column.tokens.stream().filter(each -> !ends.contains(each)).toList());
    }
}

package dev.thalweg.richtext.internal.markup;

import dev.thalweg.richtext.internal.markup.LocatedBlock.Unit;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.jsoup.nodes.Attribute;
import org.jsoup.nodes.Element;
import org.jsoup.nodes.TextNode;
import org.jspecify.annotations.Nullable;

/**
 * Finds a tag of a template language that an edit has changed or displaced, although its user has not touched it. An
 * HTML parser takes such tags for text, comments or attributes, so two values can have the same DOM and other tags.
 */
final class TemplateTags {
    private static final Pattern OPENING = Pattern.compile("\\{[{%#$]|[$#*]\\{|<[%?#@]");
    private static final Pattern TABLE_TAG = Pattern
            .compile(
                    "(?i)<(?:(table|t(?:head|body|foot|r)|/t(?:head|body|foot|r|d|h)|/caption)|/table|t[dh]|caption)[\\s>]");
    private static final Pattern SPACE = Pattern.compile("\\s++");

    private final Pattern syntax;
    private final ParsedHtml column;
    private final List<Token> written;
    private final Set<Token> unchanged;
    /* By their positions in the column. */
    private final NavigableMap<Integer, Token> tokens = new TreeMap<>();
    private final Map<Token, Leaf> leaves = new HashMap<>();
    private final Map<Leaf, Unit> units = new HashMap<>();
    /* By the units of the column. */
    private final Map<Unit, Unit> heirs = new HashMap<>();
    private final Set<LocatedBlock> keptBlocks = new HashSet<>();

    private TemplateTags(Pattern syntax, ParsedHtml column, Matching matching, List<Token> written) {
        this.syntax = syntax;
        this.column = column;
        this.written = written;
        unchanged = new HashSet<>(written);
        column.tokens.stream().filter(Token::isLocated).forEach(token -> tokens.put(token.start(), token));
        column.leaves.forEach(leaf -> leaves.put(leaf.token, leaf));
        column.blocks.forEach(block -> block.units.forEach(unit -> units.put(unit.leaf, unit)));
        matching.export.stream().flatMap(block -> block.units.stream()).forEach(unit -> heirs.put(unit.kept, unit));
        matching.export.forEach(block -> keptBlocks.add(matching.source(block)));
    }

    /**
     * Returns the source of such a tag, or null.
     *
     * @param written the tokens that the result consists of
     */
    static @Nullable String broken(Pattern syntax, ParsedHtml column, Matching matching, List<Token> written,
            String result) {
        String html = column.source.html;
        List<MatchResult> tags = result.equals(html) ? List.of() : syntax.matcher(html).results().toList();
        if (tags.isEmpty()) {
            return null;
        }
        TemplateTags check = new TemplateTags(syntax, column, matching, written);
        List<MatchResult> untouched = tags.stream().filter(check::isUntouched).toList();
        String broken = missing(untouched, html, result);
        broken = broken == null ? check.passedByText(untouched) : broken;
        return broken == null ? check.inRewrittenAttribute() : broken;
    }

    /** Returns the indexes of the units that are in a tag, except for the first one of each. */
    static BitSet continuations(List<Unit> units) {
        StringBuilder text = new StringBuilder();
        units.forEach(unit -> text.append(unit.key.charAt(0)));
        BitSet indexes = new BitSet();
        TemplateSyntax.ALL.matcher(text).results().forEach(tag -> indexes.set(tag.start() + 1, tag.end()));
        return indexes;
    }

    private List<Token> tokensOf(MatchResult tag) {
        Integer first = tokens.floorKey(tag.start());
        return tokens.subMap(first == null ? 0 : first, tag.end()).values().stream()
                .filter(token -> token.end() > tag.start()).toList();
    }

    private boolean isUntouched(MatchResult tag) {
        List<Token> own = tokensOf(tag);
        List<Unit> shown = new ArrayList<>();
        for (Token token : own) {
            Leaf leaf = leaves.get(token);
            if (leaf != null && leaf.node instanceof TextNode) {
                if (units.containsKey(leaf)) {
                    shown.add(units.get(leaf));
                }
            } else if (!unchanged.contains(token)
                    || leaf != null && leaf.block != null && !keptBlocks.contains(leaf.block)) {
                return false;
            }
        }
        return !own.isEmpty() && (shown.isEmpty() || staysWhole(shown));
    }

    /* A user who formats only some of its characters has touched it. */
    private boolean staysWhole(List<Unit> shown) {
        Unit first = heirs.get(shown.getFirst());
        if (first == null || !shown.getFirst().block.equals(shown.getLast().block)) {
            return false;
        }
        int start = first.block.units.indexOf(first);
        List<Unit> now = first.block.units.subList(start, Math.min(start + shown.size(), first.block.units.size()));
        return now.stream().map(unit -> unit.key).toList().equals(shown.stream().map(unit -> unit.key).toList())
                && (now.stream().allMatch(unit -> unit.marks.equals(first.marks))
                        || now.stream().map(unit -> unit.marks).toList()
                                .equals(shown.stream().map(unit -> unit.marks).toList()));
    }

    /* Returns the first tag that the result lacks in its order, or has inside a cell and not between cells, or vice versa. */
    private static @Nullable String missing(List<MatchResult> tags, String html, String result) {
        String spaced = SPACE.matcher(result).replaceAll(" ");
        NavigableMap<Integer, Boolean> before = betweenCells(html);
        NavigableMap<Integer, Boolean> after = betweenCells(spaced);
        int from = 0;
        for (MatchResult tag : tags) {
            String source = SPACE.matcher(tag.group()).replaceAll(" ");
            int at = spaced.indexOf(source, from);
            while (at >= 0 && !after.floorEntry(at).getValue().equals(before.floorEntry(tag.start()).getValue())) {
                at = spaced.indexOf(source, at + 1);
            }
            if (at < 0) {
                return source;
            }
            from = at + source.length();
        }
        return null;
    }

    /* Tells from each position on whether it is in a table, but in none of its cells. */
    private static NavigableMap<Integer, Boolean> betweenCells(String html) {
        NavigableMap<Integer, Boolean> places = new TreeMap<>(Map.of(0, false));
        TABLE_TAG.matcher(html).results().forEach(tag -> places.put(tag.start(), tag.group(1) != null));
        return places;
    }

    /* Returns a tag that editors do not show, and that is now behind words which followed it, as after a join. */
    private @Nullable String passedByText(List<MatchResult> tags) {
        Map<Token, String> unshown = new HashMap<>();
        tags.forEach(tag -> tokensOf(tag).stream().filter(token -> token.node() != null)
                .forEach(token -> unshown.put(token, tag.group())));
        Set<Token> strays = Strays.of(column.tokens);
        int lastText = Token.UNKNOWN;
        for (Token token : written) {
            Leaf leaf = leaves.get(token);
            if (unshown.containsKey(token) && token.start() < lastText) {
                return unshown.get(token);
            } else if (leaf != null && leaf.shown && !strays.contains(token)) {
                lastText = Math.max(lastText, token.start());
            }
        }
        return null;
    }

    /* A start tag that is changed or repeated is written from its attributes, which can have only pieces of a tag. */
    private @Nullable String inRewrittenAttribute() {
        List<String> rewritten = written.stream().filter(token -> !token.isLocated()).map(Token::canonical)
                .filter(OPENING.asPredicate().or(html -> html.contains("&lt;"))).toList();
        for (Element element : rewritten.isEmpty() ? List.<Element>of()
                : column.source.document.body().getAllElements()) {
            String source = column.source.spelling(column.source.startTag(element));
            for (Attribute attribute : element.attributes()) {
                String html = " " + attribute.getKey() + "=\"" + Token.escape(attribute.getValue()) + "\"";
                if (!canBeRewritten(attribute, source) && rewritten.stream().anyMatch(each -> each.contains(html))) {
                    return syntax.matcher(source).results().map(MatchResult::group).findFirst().orElse(null);
                }
            }
        }
        return null;
    }

    private boolean canBeRewritten(Attribute attribute, String startTag) {
        String value = attribute.getValue();
        return !OPENING.matcher(attribute.getKey()).find()
                && !OPENING.matcher(syntax.matcher(value).replaceAll("")).find()
                && syntax.matcher(value).results().allMatch(tag -> startTag.contains(Token.escape(tag.group())));
    }
}

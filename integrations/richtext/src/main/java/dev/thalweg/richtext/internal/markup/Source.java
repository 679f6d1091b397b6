package dev.thalweg.richtext.internal.markup;

import static java.util.function.Predicate.not;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Document;
import org.jsoup.nodes.Element;
import org.jsoup.nodes.Node;
import org.jsoup.nodes.Range;
import org.jsoup.nodes.TextNode;
import org.jsoup.parser.Parser;
import org.jspecify.annotations.Nullable;

/** The characters of some HTML, and where its nodes are among them. */
final class Source {
    private static final Pattern PAGE = Pattern.compile("(?i)\\s*+<(?:!doctype|\\?xml|html|head|body)\\b");
    private static final Pattern ENTITY = Pattern.compile("&#?\\w{1,32};");
    private static final Pattern CONTINUATION = Pattern.compile("(?s)<.?|&[#\\w]*+;?");
    private static final String BODY = "<body>";

    final String html;
    final Document document;
    /* A fragment is parsed behind this many characters, so that none of its nodes gets into the head. */
    private final int offset;

    Source(String html) {
        this.html = html;
        offset = PAGE.matcher(html).lookingAt() ? 0 : BODY.length();
        document = Jsoup.parse(BODY.substring(0, offset) + html, "", Parser.htmlParser().setTrackPosition(true));
        document.outputSettings().prettyPrint(false);
    }

    /** Returns the rules of all style sheets. */
    String sheets() {
        return document.getElementsByTag("style").stream().map(Element::data).collect(Collectors.joining("}"));
    }

    private static boolean isWritten(Range range) {
        return range.isTracked() && range.endPos() > range.startPos();
    }

    private Token located(Token token, Range first, Range last) {
        return isWritten(first) && isWritten(last) && offset <= first.startPos() && first.startPos() < last.endPos()
                && last.endPos() <= offset + html.length()
                        ? new Token(token.canonical(), token.node(), first.startPos() - offset, last.endPos() - offset)
                        : token;
    }

    /** Returns the characters of a token. */
    String spelling(Token token) {
        return token.isLocated() ? html.substring(token.start(), token.end()) : token.html();
    }

    Token startTag(Element element) {
        return located(Token.of(Token.startTag(element)), element.sourceRange(), element.sourceRange());
    }

    Token endTag(Element element) {
        return located(Token.of(Token.endTag(element)), element.endSourceRange(), element.endSourceRange());
    }

    Token whole(Node node) {
        return located(new Token(Token.canonical(node), node, Token.UNKNOWN, Token.UNKNOWN), node.sourceRange(),
                node instanceof Element element && !element.tag().isEmpty() ? element.endSourceRange()
                        : node.sourceRange());
    }

    /** Returns a token for each of the pieces that a text consists of. */
    List<Token> pieces(TextNode text, List<String> pieces) {
        Token range = located(Token.of(""), text.sourceRange(), text.sourceRange());
        int at = range.start();
        // The parser drops a line feed at the start of this element.
        if (range.isLocated() && text.parentNameIs("pre") && text.siblingIndex() == 0
                && html.startsWith(">\n", at - 1)) {
            at++;
        }
        Matcher entity = ENTITY.matcher(html);
        List<Token> tokens = new ArrayList<>();
        for (String piece : pieces) {
            int end = Token.UNKNOWN;
            boolean escaped = at != Token.UNKNOWN && html.startsWith("&", at)
                    && entity.region(at, html.length()).lookingAt()
                    && Parser.unescapeEntities(entity.group(), false).equals(piece);
            if (escaped || at != Token.UNKNOWN && html.startsWith(piece, at)) {
                end = escaped ? entity.end() : at + piece.length();
            }
            tokens.add(end == Token.UNKNOWN ? Token.of(Token.escape(piece))
                    : new Token(Token.escape(piece), null, at, end));
            at = end;
        }
        return tokens;
    }

    /** Returns this HTML with other tokens. It keeps the characters before the first change, and after the last. */
    String replace(List<Token> old, List<Token> wanted) {
        return replace(old, wanted, List.of());
    }

    /** Does the same, and leaves the {@link Strays} in their tables. Returns null if there are none. */
    @Nullable
    String replaceAroundStrays(List<Token> old, List<Token> wanted) {
        Set<Token> strays = Strays.of(old);
        if (strays.isEmpty()) {
            return null;
        }
        List<Token> kept = wanted.stream().filter(strays::contains).sorted(Comparator.comparingInt(Token::start))
                .toList();
        List<Token> others = wanted.stream().filter(not(strays::contains)).toList();
        List<Token> oldOthers = old.stream().filter(not(strays::contains)).toList();
        return kept.size() == strays.size() ? replace(oldOthers, others, kept) : write(oldOthers, 0, 0, others, kept);
    }

    private String replace(List<Token> old, List<Token> wanted, List<Token> strays) {
        int most = Math.min(old.size(), wanted.size());
        int head = 0;
        while (head < most && old.get(head).canonical().equals(wanted.get(head).canonical())) {
            head++;
        }
        if (head == old.size() && head == wanted.size()) {
            return html;
        }
        int tail = 0;
        while (head + tail < most
                && old.reversed().get(tail).canonical().equals(wanted.reversed().get(tail).canonical())) {
            tail++;
        }
        while (head > 0 && (!old.get(head - 1).isLocated() || isUnescaped(old.get(head - 1)))) {
            head--;
        }
        while (tail > 0 && !old.reversed().get(tail - 1).isLocated()) {
            tail--;
        }
        return write(old, head, tail, wanted, strays);
    }

    /** Returns this HTML with other tokens, without the characters between them that the parser has ignored. */
    String replaceAll(List<Token> old, List<Token> wanted) {
        return write(old, 0, 0, wanted, List.of());
    }

    /* Keeps the characters of some tokens at the start and at the end. */
    private String write(List<Token> old, int head, int tail, List<Token> wanted, List<Token> strays) {
        // A page keeps what is around its body.
        List<Token> body = offset > 0 ? List.of() : old.stream().filter(Token::isLocated).toList();
        int from = head > 0 ? old.get(head - 1).end()
                : offset > 0 ? 0 : body.isEmpty() ? html.length() : body.getFirst().start();
        int to = tail > 0 ? old.reversed().get(tail - 1).start()
                : body.isEmpty() ? html.length() : body.getLast().end();
        List<Token> changed = Strays.merge(wanted.subList(head, wanted.size() - tail),
                strays.stream().filter(stray -> from <= stray.start() && stray.end() <= to).toList());
        StringBuilder result = new StringBuilder().append(html, 0, from);
        NavigableMap<Integer, Token> unescaped = new TreeMap<>();
        for (Token token : changed) {
            if (isUnescaped(token)) {
                unescaped.put(result.length(), token);
            }
            append(spelling(token), result);
        }
        result.append(html, to, html.length());
        unescaped.descendingMap().forEach((at, token) -> {
            if (!continuation(result, at).equals(continuation(html, token.start()))) {
                result.replace(at, at + 1, token.canonical());
            }
        });
        return result.toString();
    }

    /* Such a character could become markup if other characters follow it than before. */
    private boolean isUnescaped(Token token) {
        return token.isLocated() && token.end() == token.start() + 1 && "<&".indexOf(html.charAt(token.start())) >= 0;
    }

    /* Returns the characters that decide whether a "<" or an "&" is text. */
    private static String continuation(CharSequence html, int at) {
        Matcher matcher = CONTINUATION.matcher(html).region(at, html.length());
        return matcher.lookingAt() ? matcher.group() : "";
    }

    /** Returns tokens without the spelling of this HTML, which is of no use if its tags are nested wrongly. */
    String respell(List<Token> tokens) {
        StringBuilder result = new StringBuilder();
        tokens.forEach(token -> append(token.html(), result));
        if (offset > 0) {
            return result.toString();
        }
        Token body = startTag(document.body());
        return body.isLocated() ? html.substring(0, body.end()) + result + "</body></html>" : html;
    }

    private static void append(String token, StringBuilder html) {
        if (token.startsWith("\n") && !html.isEmpty() && html.charAt(html.length() - 1) == '>'
                && html.substring(Math.max(html.lastIndexOf("<"), 0)).matches("(?is)<pre\\b.*")) {
            html.append('\n');
        }
        html.append(token);
    }

    /** Returns whether the parser has made exactly these tokens of the body. */
    boolean consistsOf(List<Token> tokens) {
        return document.body().childNodes().stream().map(Token::canonical).collect(Collectors.joining())
                .equals(tokens.stream().map(Token::canonical).collect(Collectors.joining()));
    }
}

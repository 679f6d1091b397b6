package dev.thalweg.richtext.internal.markup;

import java.util.ArrayList;
import java.util.List;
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

/** The characters of some HTML, and where its nodes are among them. */
final class Source {
    private static final Pattern PAGE = Pattern.compile("(?i)\\s*+<(?:!doctype|\\?xml|html|head|body)\\b");
    private static final Pattern ENTITY = Pattern.compile("&#?\\w{1,32};");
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

    private static boolean isWritten(Range range) {
        return range.isTracked() && range.endPos() > range.startPos();
    }

    private Token located(Token token, Range first, Range last) {
        return isWritten(first) && isWritten(last) && offset <= first.startPos() && first.startPos() < last.endPos()
                && last.endPos() <= offset + html.length()
                        ? new Token(token.canonical(), token.node(), first.startPos() - offset, last.endPos() - offset)
                        : token;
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
            // These characters would become markup together with the ones that are typed after them.
            boolean reusable = end != Token.UNKNOWN && (escaped || !piece.equals("<") && !piece.equals("&"));
            tokens.add(reusable ? new Token(Token.escape(piece), null, at, end) : Token.of(Token.escape(piece)));
            at = end;
        }
        return tokens;
    }

    /** Returns this HTML with other tokens. It keeps the characters before the first change, and after the last. */
    String replace(List<Token> old, List<Token> wanted) {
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
        while (head > 0 && !old.get(head - 1).isLocated()) {
            head--;
        }
        while (tail > 0 && !old.reversed().get(tail - 1).isLocated()) {
            tail--;
        }
        // A page keeps what is around its body.
        List<Token> body = offset > 0 ? List.of() : old.stream().filter(Token::isLocated).toList();
        int from = head > 0 ? old.get(head - 1).end()
                : offset > 0 ? 0 : body.isEmpty() ? html.length() : body.getFirst().start();
        int to = tail > 0 ? old.reversed().get(tail - 1).start()
                : body.isEmpty() ? html.length() : body.getLast().end();
        StringBuilder result = new StringBuilder().append(html, 0, from);
        for (Token token : wanted.subList(head, wanted.size() - tail)) {
            append(token.isLocated() ? html.substring(token.start(), token.end()) : token.html(), result);
        }
        return result.append(html, to, html.length()).toString();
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

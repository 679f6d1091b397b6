package dev.thalweg.richtext;

import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jsoup.nodes.Comment;
import org.jsoup.nodes.Document;
import org.jsoup.nodes.Element;

/**
 * Removes and reports the margin comments and tracked deletions of Word, LibreOffice and Google Docs, reports their
 * separate images, and takes links out of Google's redirects.
 */
final class OfficeHtml {
    private static final String OFFICE = "html[xmlns:o], [class^=Mso], body.doc-content, "
            + "meta[name=generator][content~=(?i)word|office]";
    private static final String COMMENT_ANCHORS = "a.msocomanchor, a.msocomoff, a.comment-indicator, "
            + "a[href~=^#(_msocom_|_msoanchor_|cmnt|cmnt_ref)\\d+$], [style~=(?i)mso-special-character:\\s*comment]";
    private static final String COMMENTS = "[style~=(?i)mso-element:\\s*comment\\s*(;|$)], .msocomtxt, .MsoCommentText, "
            + "a.comment-indicator + comment, div:has(> p > a[href~=^#cmnt_ref\\d+$])";
    private static final Pattern OWN_SOURCE = Pattern.compile("(?i)[a-z][a-z0-9+.-]*+:|/");
    private static final Pattern DRAWING = Pattern.compile("<v:imagedata\\s++src=\"([^\"]*+)\"");
    private static final Pattern REDIRECT = Pattern
            .compile("https?://www\\.google\\.com/url\\?(?:[^#]*?&)??q=([^&#]++)");

    private OfficeHtml() {}

    static void convert(Document document, Input input) {
        if (document.selectFirst(OFFICE) != null) {
            images(document, input);
        }
        acceptChanges(document, input);
        if (!input.exact) {
            document.select("a[href*=google.com/url]").forEach(OfficeHtml::removeRedirect);
        }
        var comments = document.select(COMMENTS);
        if (!input.exact || !comments.isEmpty()) {
            document.select(COMMENT_ANCHORS).remove();
        }
        for (Element comment : comments) {
            // One inside another was removed with that.
            if (comment.ownerDocument() != null) {
                input.omit("comment", comment.text(), true);
                comment.remove();
            }
        }
        document.select("[style~=(?i)mso-element:\\s*comment-list], hr.msocomoff").remove();
        // Google Docs sets the direction of every paragraph.
        document.select("[id^=docs-internal-guid] [dir=ltr]").removeAttr("dir");
    }

    /* A del without an author or a time is how Markdown and many editors write a strikethrough. */
    private static void acceptChanges(Document document, Input input) {
        for (Element deleted : document.select(".msoDel, del[cite], del[datetime]")) {
            if (deleted.ownerDocument() != null) {
                if (deleted.hasText()) {
                    input.omit("deletion", deleted.text());
                }
                deleted.select("img").forEach(image -> input.omitUrl("image", image.attr("src")));
                Element block = deleted.closest("p, h1, h2, h3, h4, h5, h6, li");
                deleted.remove();
                if (block != null && !block.hasText() && block.selectFirst("img") == null) {
                    block.remove();
                }
            }
        }
        // Word's style sheet underlines and colours this class.
        document.select(".msoIns").removeClass("msoIns");
        document.select("ins[cite], ins[datetime]").unwrap();
    }

    private static void removeRedirect(Element link) {
        Matcher redirect = REDIRECT.matcher(link.attr("href"));
        if (redirect.lookingAt()) {
            String encoded = redirect.group(1).replaceAll("%(?!\\p{XDigit}{2})", "%25").replace("+", "%2B");
            link.attr("href", URLDecoder.decode(encoded, StandardCharsets.UTF_8));
        }
    }

    /* These programs save images as files beside the page, which the readers of the text cannot load. */
    private static void images(Document document, Input input) {
        for (Element image : document.select("img[src]")) {
            if (!OWN_SOURCE.matcher(image.attr("src")).lookingAt()) {
                input.omitUrl("image", image.attr("src"));
            }
        }
        // Word describes each image in a comment, too. With some settings, it writes only that.
        if (document.selectFirst("img") == null) {
            document.nodeStream(Comment.class).flatMap(comment -> DRAWING.matcher(comment.getData()).results())
                    .forEach(drawing -> input.omitUrl("image", drawing.group(1)));
            document.getElementsByTag("v:imagedata").forEach(drawing -> input.omitUrl("image", drawing.attr("src")));
        }
    }
}

package dev.thalweg.spring.internal.rows;

import dev.thalweg.dds.string.SharedString;
import dev.thalweg.richtext.RichTextFormat;
import dev.thalweg.richtext.internal.HtmlLosses;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.springframework.util.ClassUtils;

/** Rich text as HTML that a page can render. Only this class needs {@code thalweg-richtext}. */
public final class HtmlText implements TextFormat {
    /* An export escapes quotes and angle brackets in texts and values, so these patterns match only its own markup. */
    private static final Pattern LINK = Pattern.compile("<a href=[^>]*>");
    /* An export turns all of these attributes into data. These values give the other page no access. */
    private static final Pattern HARMLESS = Pattern.compile(" data-(target=\"_(?:blank|self)\""
            + "|rel=\"(?: ?(?:noopener|noreferrer|nofollow|ugc|sponsored|external)){1,6}\")");
    private static final Pattern BLANK_LINE = Pattern.compile("(<p(?: [^>]*)?>)</p>\n");
    private static final Pattern EMPTY = Pattern.compile("(?:<p(?: [^>]*)?></p>\n?)*+");

    private final RichTextFormat format;

    /** @throws IllegalStateException if the library is missing */
    public HtmlText() {
        if (!ClassUtils.isPresent("dev.thalweg.richtext.RichTextFormat", HtmlText.class.getClassLoader())) {
            throw new IllegalStateException("a link with HTML needs the dependency dev.thalweg:thalweg-richtext");
        }
        format = RichTextFormat.HTML.withoutSizeLimits();
    }

    @Override
    public String export(SharedString text) {
        String html = format.export(text.collaborative()).stripTrailing();
        if (EMPTY.matcher(html).matches()) {
            return "";
        }
        // Outside an editor, a paragraph without content has no height.
        return LINK.matcher(BLANK_LINE.matcher(html).replaceAll("$1<br></p>\n"))
                .replaceAll(link -> Matcher.quoteReplacement(HARMLESS.matcher(link.group()).replaceAll(" $1")));
    }

    @Override
    public void set(SharedString text, String value) {
        // The edits that would lose these are rejected.
        var unusedOmissions = format.set(text.collaborative(), value);
    }

    @Override
    public String normalize(String value) {
        SharedString text = emptyText();
        set(text, value);
        return export(text);
    }

    @Override
    public List<String> losses(String value) {
        SharedString text = emptyText();
        List<RichTextFormat.Omission> omissions = format.set(text.collaborative(), value);
        List<String> lost = HtmlLosses.between(value, export(text));
        return lost.isEmpty() ? omissions.stream().map(each -> each.kind() + " " + each.content()).toList() : lost;
    }

    @Override
    public boolean hasAttachments(String export) {
        return export.contains("<img src=\"/_blobs/");
    }

    private static SharedString emptyText() {
        return SharedString.TYPE.create("text", "link");
    }
}

package dev.thalweg.richtext;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jsoup.nodes.Document;
import org.jsoup.nodes.Element;

/** Turns the lists of Microsoft Word, which are paragraphs with a level and a bullet as text, into HTML lists. */
final class WordLists {
    private static final Pattern LEVEL = Pattern.compile("(l\\d+) +level([1-9])\\b");
    private static final Pattern NUMBER = Pattern.compile("\\(?(?:(\\d{1,9})|[\\w.]+)[.)]");

    private record Open(Element list, String id, int level) {}

    private WordLists() {}

    static void convert(Document document, Styles styles) {
        List<Open> open = new ArrayList<>();
        List<Element> added = new ArrayList<>();
        for (Element paragraph : document.select("p[style*=mso-list]")) {
            Matcher level = LEVEL.matcher(styles.of(paragraph).getOrDefault("mso-list", ""));
            if (!level.find()) {
                continue;
            }
            String bullet = paragraph.select("span[style*=Ignore]").text().replace('\u00A0', ' ').strip();
            Matcher number = NUMBER.matcher(bullet);
            String tag = number.matches() ? "ol" : "ul";
            int depth = Integer.parseInt(level.group(2));
            if (added.isEmpty() || !added.getLast().equals(paragraph.previousElementSibling())) {
                open.clear();
            }
            while (!open.isEmpty() && (open.getLast().level() > depth || open.getLast().level() == depth
                    && !(open.getLast().id().equals(level.group(1)) && open.getLast().list().nameIs(tag)))) {
                open.removeLast();
            }
            if (open.isEmpty() || open.getLast().level() < depth) {
                Element list = new Element(tag);
                if (tag.equals("ol") && number.group(1) != null) {
                    list.attr("start", number.group(1));
                }
                if (open.isEmpty()) {
                    paragraph.before(list);
                    added.add(list);
                } else {
                    open.getLast().list().appendChild(list);
                }
                open.add(new Open(list, level.group(1), depth));
            }
            open.getLast().list().appendElement("li").appendChild(paragraph);
        }
    }
}

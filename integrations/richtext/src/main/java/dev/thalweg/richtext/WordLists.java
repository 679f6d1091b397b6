package dev.thalweg.richtext;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jsoup.nodes.Document;
import org.jsoup.nodes.Element;

/** Turns the lists of Microsoft Word, which are paragraphs with a level and a bullet as text, into HTML lists. */
final class WordLists {
    private static final Pattern LEVEL = Pattern.compile("(l\\d+) +level([1-9])\\b");
    private static final Pattern NUMBER = Pattern.compile("\\(?(?:(\\d{1,9})|([a-zA-Z]{1,5}))[.)]|(\\d{1,9})");
    /* Such as "4.1" or "Article IV", which no list can show, and to which the text may refer. */
    private static final Pattern LABEL = Pattern.compile("[\\p{L}\\p{N}].*[\\p{L}\\p{N}.)]|\\p{N}");
    private static final String BULLET = "span[style~=(?i)mso-list:\\s*ignore]";

    private static final List<String> ROMAN = List
            .of("i ii iii iv v vi vii viii ix x xi xii xiii xiv xv xvi xvii xviii xix xx".split(" ", -1));

    private record Open(Element list, String id, int level) {}

    private WordLists() {}

    static void convert(Document document, Styles styles) {
        FilteredLists.restoreLevels(document);
        List<Open> open = new ArrayList<>();
        List<Element> added = new ArrayList<>();
        for (Element paragraph : document.select("p[style*=mso-list]")) {
            Matcher level = LEVEL.matcher(styles.of(paragraph).getOrDefault("mso-list", ""));
            if (!level.find()) {
                continue;
            }
            String bullet = text(paragraph.select(BULLET).text());
            Matcher number = NUMBER.matcher(bullet);
            if (!number.matches() && LABEL.matcher(bullet).find()) {
                continue;
            }
            paragraph.select(BULLET).remove();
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
                if (tag.equals("ol")) {
                    setNumbering(list, number);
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
        // The numbers of headings and of other paragraphs stay text.
        document.select(BULLET).forEach(bullet -> bullet.text(text(bullet.text()) + " "));
    }

    private static String text(String bullet) {
        return bullet.replace('\u00A0', ' ').strip();
    }

    private static void setNumbering(Element list, Matcher first) {
        String letters = first.group(2);
        if (letters == null) {
            list.attr("start", first.group(first.group(1) == null ? 3 : 1));
            return;
        }
        String lower = letters.toLowerCase(Locale.ROOT);
        boolean roman = lower.equals("i") || lower.length() > 1 && ROMAN.contains(lower);
        String type = roman ? "i" : "a";
        list.attr("type", lower.equals(letters) ? type : type.toUpperCase(Locale.ROOT));
        list.attr("start", Integer.toString(1 + (roman ? ROMAN.indexOf(lower) : lower.charAt(0) - 'a')));
    }
}

package dev.thalweg.richtext;

import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jsoup.nodes.Document;
import org.jsoup.nodes.Element;
import org.jsoup.nodes.TextNode;

/**
 * Gives the lists of Word's "Web Page, Filtered" the styles that {@link WordLists} reads. In such a page, an item is a
 * paragraph whose label is followed by spaces in a font of seven points, and only its margin tells its level.
 */
final class FilteredLists {
    private static final String SPACES = "span[style~=(?i)font:\\s*7(\\.0)?pt]";
    private static final Pattern MARGIN = Pattern.compile("margin-left:\\s*(\\d{0,5}\\.?\\d{1,5})(in|cm|mm|pt)");
    private static final Map<String, Double> POINTS = Map.of("in", 72.0, "cm", 28.35, "mm", 2.835, "pt", 1.0);
    /* The margin of the style "List Paragraph", in points. */
    private static final long DEFAULT_MARGIN = 36;
    private static final int MAX_LABEL = 20;
    private static final int MAX_LEVEL = 9;

    private FilteredLists() {}

    static void restoreLevels(Document document) {
        TreeSet<Long> margins = new TreeSet<>();
        for (Element paragraph : document.select("p[class^=Mso], h1, h2, h3, h4, h5, h6")) {
            if (paragraph.attr("style").contains("mso-list") || !markLabel(paragraph) || !paragraph.nameIs("p")) {
                margins.clear();
                continue;
            }
            Matcher given = MARGIN.matcher(paragraph.attr("style"));
            long margin = given.find()
                    ? Math.round(Double.parseDouble(given.group(1)) * POINTS.getOrDefault(given.group(2), 1.0))
                    : DEFAULT_MARGIN;
            margins.tailSet(margin).clear();
            margins.add(margin);
            paragraph.attr("style",
                    paragraph.attr("style") + ";mso-list:l0 level" + Math.min(margins.size(), MAX_LEVEL));
        }
    }

    /* Returns whether the paragraph has a label. Roman numerals also have such spaces before them. */
    private static boolean markLabel(Element paragraph) {
        List<Element> spaces = paragraph.select(SPACES);
        List<TextNode> texts = spaces.isEmpty() ? List.of() : paragraph.nodeStream(TextNode.class).toList();
        StringBuilder label = new StringBuilder();
        for (int i = 0; i < Math.min(texts.size(), MAX_LABEL) && label.length() <= MAX_LABEL; i++) {
            String text = texts.get(i).text().replace('\u00A0', ' ');
            if (!text.isBlank()) {
                label.append(text);
            } else if (!label.isEmpty() && spaces.contains(texts.get(i).parent())) {
                texts.subList(0, i + 1).forEach(TextNode::remove);
                paragraph.prependElement("span").attr("style", "mso-list:Ignore").text(label.toString());
                return true;
            }
        }
        return false;
    }
}

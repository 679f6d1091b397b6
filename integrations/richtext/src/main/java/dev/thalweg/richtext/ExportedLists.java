package dev.thalweg.richtext;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jsoup.nodes.Document;
import org.jsoup.nodes.Element;
import org.jsoup.nodes.TextNode;
import org.jspecify.annotations.Nullable;

/** Turns the lists and tasks of Notion, Confluence and Google Docs into those that {@link HtmlReader} knows. */
final class ExportedLists {
    private static final String NOTION_LISTS = "ul.bulleted-list, ol.numbered-list, ul.to-do-list";
    private static final Pattern GOOGLE_CLASS = Pattern.compile("\\blst-kix_(\\w+)-(\\d)\\b");

    /** @param level from 0 */
    private record Level(Element list, String id, int level) {}

    private ExportedLists() {}

    static void convert(Document document, Styles styles, Input input) {
        notion(document);
        confluence(document);
        googleDocs(document, styles, input);
    }

    private static void notion(Document document) {
        for (Element box : document.select("ul.to-do-list > li > div.checkbox")) {
            setChecked(box.parent(), box.hasClass("checkbox-on"));
            box.remove();
        }
        // Each item has a list of its own, which may have an element of its own, too.
        for (Element list : document.select(NOTION_LISTS)) {
            Element wrapper = list.parent();
            if (wrapper != null && wrapper.childNodeSize() == 1 && wrapper.attr("style").equals("display:contents")) {
                if (wrapper.hasAttr("dir")) {
                    list.attr("dir", wrapper.attr("dir"));
                }
                wrapper.unwrap();
            }
            Element previous = directlyBefore(list);
            if (previous != null && previous.nameIs(list.normalName()) && previous.is(NOTION_LISTS)
                    && previous.hasClass("to-do-list") == list.hasClass("to-do-list")
                    && !list.attr("start").equals("1")) {
                join(previous, list);
            }
        }
    }

    private static void confluence(Document document) {
        // Exported pages.
        document.select("ul.inline-task-list > li").forEach(item -> setChecked(item, item.hasClass("checked")));
        // The clipboard of the editor.
        document.select("div[data-node-type=actionList]").forEach(list -> list.tagName("ul"));
        document.select("ul[data-node-type=actionList] > div[data-task-state]")
                .forEach(item -> setChecked(item.tagName("li"), item.attr("data-task-state").equals("DONE")));
        // The storage format of the REST API.
        document.select("ac|task-list").forEach(list -> list.tagName("ul"));
        for (Element task : document.select("ac|task")) {
            setChecked(task.tagName("li"), task.children().stream()
                    .anyMatch(child -> child.nameIs("ac:task-status") && child.text().equals("complete")));
        }
        document.select("ac|task-id, ac|task-uuid, ac|task-status").remove();
    }

    /* Its lists follow each other, and tell their level by a class, or in the clipboard by an attribute of the items. */
    private static void googleDocs(Document document, Styles styles, Input input) {
        List<Level> open = new ArrayList<>();
        for (Element list : document.select("ul, ol")) {
            Level next = level(list);
            if (next == null) {
                continue;
            }
            if (list.nameIs("ul") && !next.id().isEmpty()) {
                reportTicks(list, styles, input);
            }
            if (!open.isEmpty() && !open.getFirst().list().equals(directlyBefore(list))) {
                open.clear();
            }
            while (!open.isEmpty() && open.getLast().level() >= next.level() && !continues(open.getLast(), next)) {
                open.removeLast();
            }
            if (!open.isEmpty() && open.getLast().level() == next.level()) {
                join(open.getLast().list(), list);
                continue;
            }
            if (open.size() < next.level()) {
                input.omit("attribute", "the level of a list without items above it: " + list.child(0).text());
            }
            if (!open.isEmpty()) {
                open.getLast().list().appendChild(list);
            }
            open.add(next);
        }
    }

    /* Returns null for a list of another program, and for one that is nested already. */
    private static @Nullable Level level(Element list) {
        Element first = list.firstElementChild();
        Element parent = list.parent();
        if (first == null || parent != null && parent.is("ul, ol, li")) {
            return null;
        }
        Matcher name = GOOGLE_CLASS.matcher(list.className());
        if (name.find()) {
            return new Level(list, name.group(1), Integer.parseInt(name.group(2)));
        }
        String level = first.attr("aria-level");
        return level.matches("[1-9]") ? new Level(list, "", Integer.parseInt(level) - 1) : null;
    }

    private static boolean continues(Level previous, Level next) {
        return previous.level() == next.level() && !next.id().isEmpty() && previous.id().equals(next.id())
                && previous.list().nameIs(next.list().normalName());
    }

    /* A downloaded page has a checklist as bullets. A tick leaves only a line through the item, as users draw it, too. */
    private static void reportTicks(Element list, Styles styles, Input input) {
        for (Element item : list.children()) {
            if (styles.of(item).getOrDefault("text-decoration", "").contains("line-through")) {
                input.omit("attribute", "the tick or strikethrough of an item: " + item.text());
            }
        }
    }

    /* Returns the previous element, unless text is in between. */
    private static @Nullable Element directlyBefore(Element element) {
        var node = element.previousSibling();
        while (node instanceof TextNode text && text.isBlank()) {
            node = node.previousSibling();
        }
        return node instanceof Element previous ? previous : null;
    }

    private static void join(Element first, Element second) {
        Element item = second.firstElementChild();
        // A link to the list is still reported.
        if (second.hasAttr("id") && item != null && !item.hasAttr("id")) {
            item.id(second.id());
        }
        first.appendChildren(second.childNodes());
        second.remove();
    }

    private static void setChecked(@Nullable Element item, boolean checked) {
        if (item != null) {
            item.attr("data-checked", Boolean.toString(checked));
        }
    }
}

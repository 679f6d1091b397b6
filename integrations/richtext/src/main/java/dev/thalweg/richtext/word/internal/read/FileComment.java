package dev.thalweg.richtext.word.internal.read;

import dev.thalweg.json.JsonObject;
import dev.thalweg.richtext.word.internal.ooxml.Element;
import dev.thalweg.richtext.word.internal.ooxml.Limit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * A comment of a file.
 *
 * @param parent the id of the comment that it answers, or the empty string
 * @param from   the start of its range in the text of the file
 */
public record FileComment(String id, String parent, String name, long time, String body, boolean done, int from,
        int to) {
    /** Returns the comments in their order, but replies after all others. */
    public static List<FileComment> read(FileContent content) {
        List<Element> elements = content.file.related("comments").all("comment");
        Limit.COMMENTS.check(elements.size());
        // Replies and resolutions refer to the paragraphs of comments.
        Map<String, String> ids = new HashMap<>();
        elements.forEach(comment -> comment.all("p").forEach(each -> ids.put(each.get("paraId"), comment.get("id"))));
        ids.remove("");
        Map<String, Element> extensions = new HashMap<>();
        content.file.related("commentsExtended").children()
                .forEach(each -> extensions.put(ids.getOrDefault(each.get("paraId"), ""), each));
        // Google Docs and LibreOffice can mark a reply only by its place: the range of the first comment, or its end.
        boolean hasReplies = extensions.values().stream().anyMatch(each -> !each.get("paraIdParent").isEmpty());
        Map<List<Integer>, String> places = new HashMap<>();
        List<FileComment> comments = new ArrayList<>();
        long length = 0;
        for (Element element : elements) {
            String id = element.get("id");
            Element extension = extensions.getOrDefault(id, Element.NONE);
            JsonObject tag = Tags.read(element, "");
            int to = Math.min(content.text.length(),
                    content.commentEnds.getOrDefault(id, content.commentStarts.getOrDefault(id, 0)));
            int from = Math.min(to, content.commentStarts.getOrDefault(id, to));
            String parent = ids.getOrDefault(extension.get("paraIdParent"), "");
            if (!hasReplies && to > 0) {
                parent = extension.exists() ? "" : places.getOrDefault(List.of(from, to), "");
                places.putIfAbsent(List.of(from, to), parent.isEmpty() ? id : parent);
                places.putIfAbsent(List.of(to, to), parent.isEmpty() ? id : parent);
            }
            comments.add(new FileComment(id, parent, Tags.name(tag), Tags.time(tag), element.words(),
                    extension.get("done").matches("1|true|on"), from, to));
            length += comments.getLast().body.length();
            Limit.COMMENT_TEXT.check(length);
            if (element.first("drawing").exists()) {
                content.omissions.add("image", "in a comment by " + Tags.name(tag));
            }
        }
        comments.sort(Comparator.comparing(comment -> !comment.parent.isEmpty()));
        return comments;
    }
}

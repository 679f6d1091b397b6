package dev.thalweg.richtext.word.internal.write;

import dev.thalweg.jvm.comments.Comment;
import dev.thalweg.jvm.comments.CommentThread;
import dev.thalweg.richtext.word.internal.ooxml.PackageWriter;
import dev.thalweg.richtext.word.internal.ooxml.Template;
import dev.thalweg.richtext.word.internal.ooxml.Xml;
import dev.thalweg.richtext.word.internal.read.Tags;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Writes threads, and hands out the bounds of their ranges in the order of the text. Comments are numbered from 0. */
final class CommentWriter {
    /* By twice the position, plus one for a start: what ends at a position precedes what starts there. */
    private final TreeMap<Integer, StringBuilder> bounds = new TreeMap<>();
    private final StringBuilder comments = new StringBuilder();
    private final StringBuilder extensions = new StringBuilder();
    private int count;

    CommentWriter(List<CommentThread> threads, Template template) {
        String properties = Xml.element("w:pPr", Xml.property("w:pStyle", template.style("CommentText")));
        int paragraphs = 0;
        for (CommentThread thread : threads) {
            String first = "";
            for (Comment comment : thread.comments()) {
                StringBuilder body = new StringBuilder();
                String last = "";
                for (String line : comment.body().split("\\R", -1)) {
                    last = "%08X".formatted(++paragraphs);
                    body.append(Xml.element("w:p", properties + (body.isEmpty() ? "<w:r><w:annotationRef/></w:r>" : "")
                            + Xml.optional("w:r", Xml.text("w:t", line)), "w14:paraId", last));
                }
                comments.append(
                        Tags.write("w:comment", count, Tags.of("", comment.author(), comment.created().toEpochMilli()),
                                body));
                int done = thread.resolved() == null ? 0 : 1;
                extensions.append(first.isEmpty() ? Xml.empty("w15:commentEx", "w15:paraId", last, "w15:done", done)
                        : Xml.empty("w15:commentEx", "w15:paraId", last, "w15:paraIdParent", first, "w15:done", done));
                first = first.isEmpty() ? last : first;
                at(2 * thread.from() + 1).append(Xml.empty("w:commentRangeStart", "w:id", count));
                at(2 * thread.to()).append(Xml.empty("w:commentRangeEnd", "w:id", count))
                        .append(Xml.element("w:r", Xml.empty("w:commentReference", "w:id", count)));
                count++;
            }
        }
    }

    private StringBuilder at(int key) {
        return bounds.computeIfAbsent(key, absent -> new StringBuilder());
    }

    int count() {
        return count;
    }

    /** Returns the position of the next bound. */
    int next() {
        return bounds.isEmpty() ? Integer.MAX_VALUE : bounds.firstKey() / 2;
    }

    /** Takes the bounds up to a position, with or without the ranges that start there. */
    String take(int position, boolean starts) {
        Map<Integer, StringBuilder> due = bounds.headMap(2 * position + 1, starts);
        String xml = String.join("", due.values());
        due.clear();
        return xml;
    }

    void write(PackageWriter out) {
        if (count > 0) {
            out.addRelated("comments", Xml.root("w:comments", comments));
            out.add("word/commentsExtended.xml", PackageWriter.WORD_TYPE + "commentsExtended+xml",
                    Xml.root("w15:commentsEx", extensions));
            out.relate(PackageWriter.MAIN, "http://schemas.microsoft.com/office/2011/relationships/commentsExtended",
                    "commentsExtended.xml");
        }
    }
}

package dev.thalweg.richtext.word.internal.redline;

import dev.thalweg.jvm.comments.Comment;
import dev.thalweg.jvm.comments.CommentThread;
import dev.thalweg.richtext.word.internal.ooxml.Omissions;
import dev.thalweg.richtext.word.internal.ooxml.PackageWriter;
import dev.thalweg.richtext.word.internal.ooxml.Xml;
import dev.thalweg.richtext.word.internal.patch.Node;
import dev.thalweg.richtext.word.internal.patch.NodeParser;
import dev.thalweg.richtext.word.internal.patch.Patcher;
import dev.thalweg.richtext.word.internal.patch.Tracking;
import dev.thalweg.richtext.word.internal.patch.Unit;
import dev.thalweg.richtext.word.internal.read.FileComment;
import dev.thalweg.richtext.word.internal.read.FileContent;
import dev.thalweg.richtext.word.internal.read.Tags;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/** Makes the comments of a file those of some threads. What the file already has stays as it is. */
final class RedlineComments {
    private static final String WORD_2010 = "http://schemas.microsoft.com/office/word/2010/wordml";
    private static final String WORD_2012 = "http://schemas.microsoft.com/office/word/2012/wordml";
    private static final int MAX_BODY = 10_000;
    private static final int FIRST_PARAGRAPH = 0x7A00_0000;

    private final PatchedPackage file;
    private final Tracking tracking;
    private final Omissions omissions;
    private final List<FileComment> old;
    private final IdentityHashMap<Comment, FileComment> kept = new IdentityHashMap<>();
    private final Map<String, Node> elements = new HashMap<>();
    private final Map<String, Node> extensions = new HashMap<>();
    /* The ids of the new replies, by that of the comment whose range they share. */
    private final Map<String, List<String>> replies = new HashMap<>();

    RedlineComments(FileContent base, PatchedPackage file, Tracking tracking, Omissions omissions,
            List<CommentThread> threads) {
        this.file = file;
        this.tracking = tracking;
        this.omissions = omissions;
        // An import has no thread for a blank comment, so nobody has deleted that.
        old = FileComment.read(base).stream().filter(comment -> !comment.body().isBlank()).toList();
        file.related("comments").children().forEach(comment -> elements.put(comment.get("id"), comment));
        file.related("commentsExtended").children().forEach(each -> extensions.put(each.get("paraId"), each));
        match(threads, (name, time) -> name + time / 60_000);
        // An application can give the names in a file to other users, and word processors change the zone of a time.
        match(threads, (name, time) -> Long.toString(time / 60_000));
        match(threads, (name, time) -> name);
    }

    private void match(List<CommentThread> threads, BiFunction<String, Long, String> key) {
        Set<FileComment> taken = new HashSet<>(kept.values());
        Map<String, Deque<FileComment>> free = new HashMap<>();
        old.stream().filter(comment -> !taken.contains(comment)).forEach(comment -> free
                .computeIfAbsent(key.apply(comment.name(), comment.time()) + words(comment.body()),
                        absent -> new ArrayDeque<>())
                .add(comment));
        for (Comment comment : threads.stream().flatMap(thread -> thread.comments().stream()).toList()) {
            Deque<FileComment> same = free.get(
                    key.apply(Tags.shownName(comment.author().name()), comment.created().toEpochMilli())
                            + words(comment.body()));
            if (same != null && !same.isEmpty() && !kept.containsKey(comment)) {
                kept.put(comment, same.remove());
            }
        }
    }

    private static String words(String body) {
        return " " + Xml.allowed(Xml.cut(body, MAX_BODY)).replaceAll("\\s|\\R", "");
    }

    /** @param units what the file has of the thread's words */
    void add(CommentThread thread, List<Unit> units, Patcher patcher) {
        List<FileComment> own = thread.comments().stream().map(kept::get).filter(Objects::nonNull).toList();
        boolean done = thread.resolved() != null;
        if (own.isEmpty() && units.isEmpty()) {
            thread.comments().forEach(comment -> omissions.add("comment", comment.body()));
            return;
        } else if (own.size() == thread.comments().size() && own.getFirst().done() == done
                && own.getFirst().parent().isEmpty()) {
            return;
        }
        String anchor = own.isEmpty() ? "" : own.getFirst().id();
        String parent = "";
        for (Comment comment : thread.comments()) {
            FileComment known = kept.get(comment);
            Node element = known == null ? element(comment) : elements.getOrDefault(known.id(), Node.of("comment"));
            String id = element.get("id");
            if (anchor.isEmpty()) {
                anchor = id;
                patcher.add(Node.of("commentRangeStart", "id", id), units.getFirst(), true);
                // Each directly follows the unit, so the last comes first.
                patcher.add(reference(id), units.getLast(), false);
                patcher.add(Node.of("commentRangeEnd", "id", id), units.getLast(), false);
            } else if (known == null) {
                replies.computeIfAbsent(anchor, absent -> new ArrayList<>()).add(id);
            }
            String paragraph = paragraphId(element.all("p").getLast());
            Node extension = extensions.computeIfAbsent(paragraph, this::extension).unset("paraIdParent");
            (parent.isEmpty() ? extension : extension.set("w15:paraIdParent", parent)).set("w15:done",
                    done ? "1" : "0");
            declare(extension.parent(), "w15", WORD_2012);
            parent = parent.isEmpty() ? paragraph : parent;
        }
    }

    private static Node reference(String id) {
        return Node.of("r").add(Node.of("commentReference", "id", id));
    }

    private Node element(Comment comment) {
        StringBuilder body = new StringBuilder();
        for (String line : comment.body().split("\\R", -1)) {
            body.append(Xml.element("w:p", (body.isEmpty() ? "<w:r><w:annotationRef/></w:r>" : "")
                    + Xml.optional("w:r", Xml.text("w:t", line))));
        }
        Node element = NodeParser.fragment(Tags.write("w:comment", Integer.parseInt(tracking.newId()),
                Tags.of("", comment.author(), comment.created().toEpochMilli()), body)).getFirst();
        file.ensure("comments").add(element);
        return element;
    }

    private String paragraphId(Node paragraph) {
        while (paragraph.get("paraId").isEmpty()) {
            String id = "%08X".formatted(FIRST_PARAGRAPH + Integer.parseInt(tracking.newId()));
            if (file.usedIds.add(id)) {
                declare(file.related("comments"), "w14", WORD_2010);
                paragraph.set("w14:paraId", id);
            }
        }
        return paragraph.get("paraId");
    }

    private static void declare(Node root, String prefix, String namespace) {
        if (root.get(prefix).isEmpty()) {
            root.set("xmlns:" + prefix, namespace).set("xmlns:mc", Xml.FORMATS + "markup-compatibility/2006")
                    .set("mc:Ignorable", (root.get("Ignorable") + " " + prefix).strip());
        }
    }

    private Node extension(String paragraph) {
        Node all = file.ensure(file.main, "http://schemas.microsoft.com/office/2011/relationships/commentsExtended",
                "commentsExtended", PackageWriter.WORD_TYPE + "commentsExtended+xml", Xml.root("w15:commentsEx", ""));
        Node extension = all.sibling("commentEx").set("w15:paraId", paragraph);
        all.add(extension);
        return extension;
    }

    /** Gives the replies their ranges, and removes the comments without a thread. The paragraphs must be finished. */
    void finish(boolean reportRemoved) {
        Set<FileComment> staying = new HashSet<>(kept.values());
        Set<String> removed = new HashSet<>();
        Set<String> removedParagraphs = new HashSet<>();
        for (FileComment comment : old) {
            Node element = elements.get(comment.id());
            if (!staying.contains(comment) && element != null && removed.add(comment.id())) {
                element.all("p").forEach(paragraph -> removedParagraphs.add(paragraph.get("paraId")));
                element.replaceWith(List.of());
                omissions.addUnlessBlank("comment", reportRemoved ? comment.body() : "");
            }
        }
        // Word keeps more about a comment in three parts, of which the last refers to the second.
        for (String kind : removed.isEmpty() ? List.<String>of()
                : List.of("commentsExtended", "commentsIds", "commentsExtensible")) {
            for (Node entry : file.related(kind).children()) {
                String key = entry.get(kind.equals("commentsExtensible") ? "durableId" : "paraId");
                if (!key.isEmpty() && removedParagraphs.contains(key)) {
                    removedParagraphs.add(entry.get("durableId"));
                    entry.replaceWith(List.of());
                }
            }
        }
        if (!removed.isEmpty() || !replies.isEmpty()) {
            file.stories().forEach(root -> root.visit(node -> {
                if (node.name.matches("comment(RangeStart|RangeEnd|Reference)")) {
                    update(node, removed.contains(node.get("id")));
                }
            }));
        }
    }

    private void update(Node bound, boolean removed) {
        boolean reference = bound.is("commentReference");
        Node run = bound.parent();
        Node place = reference ? run : bound;
        place.replaceWith(Stream.concat(Stream.of(place), replies.getOrDefault(bound.get("id"), List.of()).stream()
                .map(id -> reference ? reference(id) : Node.of(bound.name, "id", id))).toList());
        if (removed) {
            (reference && run.children().size() == (run.has("rPr") ? 2 : 1) ? run : bound).replaceWith(List.of());
        }
    }
}
